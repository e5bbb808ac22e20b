import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { bare, bareFilesOf, usualBare } from './bare';
import { contradictions } from './one-judge';
import { filesOf, nearLimit, type Realistic, realistic, usual } from './realistic';

const rare: Readonly<Record<string, Partial<Realistic>>> = {
  'one disk is twice as large': { zones: [3, 3], fill: 0.65, largeMachine: 0 },
  'two stores share a disk': {
    zones: [3, 3],
    storesPerMachine: 2,
    fill: 0.2,
    dump: { other: 0.2, last: 'Up' },
  },
  'the replicas of a lost store go to the other store on its disk': {
    zones: [2, 2, 1, 1],
    storesPerMachine: 2,
    replicas: 5,
    fill: 0.2,
    largeMachine: 0,
    dump: { other: 0.2, last: 'Up' },
    tidb: [0, 1],
    tiflash: [0, 1],
    tiproxy: [0, 1],
    pick: 817556611,
  },
  'the dump is more even than the rules': { zones: [3, 1, 1], dump: { other: 0.05, last: 'Down' } },
  'isolation-level forbids the stores that are also full': {
    isolation: true,
    largeMachine: 0,
    dump: { other: 0.2, last: 'Up' },
  },
  'the second store of a machine is down': {
    zones: [3, 3],
    storesPerMachine: 2,
    replicas: 5,
    isolation: true,
    fill: 0.3,
    dump: { other: 0.01, last: 'Down' },
    objective: 'host',
    pick: 73959948,
  },
  'one of two stores on a machine is full': {
    zones: [3, 3],
    storesPerMachine: 2,
    setting: 'replica-schedule-limit: 0',
    fill: 0.73,
    dump: { other: 0.05, last: 'full' },
    objective: 'host',
    pick: 1279857721,
  },
  'the dump shows more replicas in one zone than PD would leave there': {
    zones: [3, 1, 1],
    storesPerMachine: 2,
    replicas: 5,
    fill: 0.43,
    dump: { other: 0.05, last: 'Up' },
    objective: undefined,
    pick: 2077202977,
  },
  'the dump shows one copy on each machine, and a store is full': {
    zones: [3, 1, 1],
    storesPerMachine: 2,
    replicas: 5,
    setting: 'replica-schedule-limit: 0',
    fill: 0.2,
    dump: { other: 0.01, last: 'full' },
    tidb: [0, 0],
    pick: 2147483623,
  },
  'a full store has fewer replicas than PD would give it': {
    zones: [2, 2, 1, 1],
    replicas: 5,
    fill: 0.4,
    dump: { other: 0.01, last: 'full' },
    tiproxy: [0, 1],
    pick: 1587325201,
  },
  'a full store is among those that fail': {
    replicas: 5,
    fill: 0.45,
    dump: { other: 0.05, last: 'full' },
    tidb: [0, 1],
    pick: 1489404422,
  },
  'two zones share no Region, but do in a small sample': {
    zones: [2, 2, 1, 1],
    storesPerMachine: 2,
    fill: 0.23,
    largeMachine: 2,
    dump: { other: 0.05, last: 'Down' },
    tiflash: [0, 1, 2],
    objective: undefined,
    pick: 1897912780,
  },
  'only PD’s checkers find that there is no room': {
    zones: [4, 3, 2],
    isolation: true,
    fill: 0.37,
    dump: { other: 0.05, last: 'Offline' },
  },
  'isolation-level allows too few replicas, so PD never empties an Offline store': {
    zones: [3, 2, 2],
    replicas: 5,
    isolation: true,
    setting: 'low-space-ratio: 0.9',
    fill: 0.53,
    dump: { other: 0.01, last: 'Offline' },
    tidb: [0, 1, 2],
    tiflash: [0, 1, 2],
    tiproxy: [],
    objective: 'zone',
    pick: 564376733,
  },
};

/** These are also played with an event that changes nothing. */
const rareInScenarios: typeof rare = {
  'an Offline store takes the free space before the repair starts': {
    zones: [4, 4, 4],
    objective: 'host',
    dump: { other: 0.01, last: 'Offline' },
  },
  'a learner pushes a voter into another zone': {
    zones: [3, 3, 3],
    storesPerMachine: 2,
    fill: 0.2,
    placement: 'learner',
  },
  'a learner and three voters need more than three stores': {
    zones: [1, 1, 1],
    fill: 0.21,
    placement: 'learner',
  },
  'a store is Down already, and the disks are nearly full': {
    zones: [3, 3],
    replicas: 5,
    fill: 0.74,
    objective: 'host',
    dump: { other: 0.01, last: 'Down' },
  },
  'the CPU is short only with the assumed size of a policy’s tables': {
    zones: [3, 2, 2],
    fill: 0.25,
    largeMachine: 0,
    cpu: { tidb: 0.5, tikv: 0.62 },
    tidb: [0, 0, 1, 1, 2, 2],
    objective: 'host',
    placement: 'five',
  },
  'a learner and a voter put a whole copy on the smaller disk of their zone': {
    zones: [2, 2, 2],
    fill: 0.62,
    largeMachine: 0,
    placement: 'learner',
  },
  'PD moves voters beside a learner just before the failure': {
    zones: [3, 3],
    fill: 0.62,
    largeMachine: 2,
    cpu: { tidb: 0.75, tikv: 0.2 },
    tidb: [0, 1],
    objective: undefined,
    pick: 2147483625,
    placement: 'learner',
  },
  'isolation-level allows too few replicas in the zones of the Pods': {
    platform: 'kubernetes',
    replicas: 5,
    isolation: true,
    fill: 0.55,
    objective: 'zone',
  },
  'PD may fill a disk further than size does': {
    isolation: true,
    setting: 'low-space-ratio: 0.9',
    fill: 0.43,
    objective: undefined,
  },
};

describe('one judge', () => {
  for (const [name, parts] of Object.entries({ ...rare, ...rareInScenarios }))
    it(`gives the same marks and figures where ${name}`, () => {
      const drawn = { ...usual, ...parts };
      assert.deepEqual(contradictions(filesOf(drawn), drawn, { withIdleEvent: name in rareInScenarios }), []);
    });

  it('check, size, survive, simulate and why give the same marks and figures', () => {
    // Shrinking a cluster takes minutes, and the drawn values say enough.
    fc.assert(
      fc.property(realistic, (drawn) => assert.deepEqual(contradictions(filesOf(drawn), drawn), [])),
      { ...costlyRuns(20, 2), endOnFailure: true, examples: [[nearLimit]] },
    );
  }).timeout(0);

  it('gives the same marks and figures for a topology or a manifest alone', () => {
    fc.assert(
      fc.property(bare, (drawn) => assert.deepEqual(contradictions(bareFilesOf(drawn), drawn), [])),
      { ...costlyRuns(20, 2), endOnFailure: true, examples: [[usualBare]] },
    );
  }).timeout(0);
});
