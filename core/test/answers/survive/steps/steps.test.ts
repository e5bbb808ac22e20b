import { strict as assert } from 'node:assert';
import { survive } from '#core/index';
import { type Drawn, estateOf, filesOf } from './estate';
import { followSteps } from './owner';

/** Three zones have one node of each kind, and the owner asks about a host. */
const sound: Drawn = {
  deployer: 'tiup',
  goal: 'host',
  statedIn: 'flag',
  levels: 'zone host',
  tikv: '11 21 31',
  pd: '12 22 32',
  tidb: '13 23 33',
};
const zones = { goal: 'zone', namesZones: true } as const;
const pods = { deployer: 'operator', namesZones: true, followsZones: true } as const;

describe('the first step of survive on the way to a ✓', () => {
  // biome-ignore format: a table
  const rows: readonly (readonly [string, Partial<Drawn>, string])[] = [
    ['two stores', { tikv: '11 21' }, 'Add 1 TiKV, and spread the TiKV over at least 3 hosts.'],
    ['one store with one replica', { tikv: '11', replicas: 1 }, 'Add 2 TiKV, and spread the TiKV over at least 3 hosts. Keep at least 3 replicas of each Region.'],
    ['two TiKV Pods', { deployer: 'operator', levels: '', tikv: '11 21' }, 'Add 1 TiKV.'],
    ['one PD Pod', { deployer: 'operator', levels: '', pd: '12' }, 'Add 2 PD.'],
    ['5 replicas on 4, 1 and 1 stores', { ...zones, statedIn: 'nothing', replicas: 5, tikv: '11 14 15 16 21 31' }, 'Add 1 TiKV outside zone z1.'],
    ['zones that only the plan file names', { ...zones, levels: 'host', tikv: '11 14 21 31' }, 'Give each store a label zone. Add zone to PD’s location-labels, before host.'],
    ['zones that no file names', { goal: 'zone', statedIn: 'plan', levels: '' }, 'Give each store a label zone. Add zone to PD’s location-labels.'],
    ['Pods that may share a Node', { deployer: 'operator', levels: '' }, 'Save the lists of the Pods and of the Nodes, which show where the Pods run. Then ask again with both files.'],
    ['three PD beside a store with a type', { levels: 'zone host type', pd: '11 11 11', tikv: '11 14 15' }, '3 of 3 PD members are on 10.0.0.41.'],
  ];
  for (const [name, differences, step] of rows)
    it(`for ${name}: ${step}`, () => {
      const [[first = ''] = []] = followSteps({ ...sound, ...differences });
      assert.equal(first.slice(0, step.length), step);
    });
});

describe('a label below `host`', () => {
  const answerFor = (differences: Partial<Drawn>, options = {}, policy = '') => {
    const files = filesOf(estateOf({ ...sound, statedIn: 'nothing', ...differences }));
    const answer = survive(policy ? [...files, { path: 'policies.sql', text: policy }] : files, options);
    assert.ok(answer.ok);
    return answer.result;
  };

  // biome-ignore format: a table
  for (const [name, differences, levels] of [
    ['is no level if each host has one value', { ...zones, levels: 'zone host type' }, 'zone host'],
    ['is a level if it divides a host', { ...zones, levels: 'zone host disk', tikv: '11 11 21 31' }, 'zone host disk store'],
    ['is not asked of Pods', { ...pods, levels: 'zone host type' }, 'zone host'],
  ] as const)
    it(name, () => {
      const result = answerFor(differences);
      assert.deepEqual(
        [result.outcome.status, result.errors, result.next, result.levels.map(({ level }) => level).join(' ')],
        ['ok', undefined, [], levels],
      );
    });

  it('can be required, and then means the host', () => {
    const safetyOf = (tikv: string) =>
      answerFor({ levels: 'zone host type', tikv }, { require: 'type' }).safety;
    assert.deepEqual([safetyOf('11 21 31')?.answer, safetyOf('11 11 21')?.answer], ['safe', 'unsafe']);
  });

  it('keeps the ✓ from Pods if a policy chooses stores by it', () => {
    const policy =
      'CREATE PLACEMENT POLICY p CONSTRAINTS="[+type=batch]"; ALTER TABLE a.b PLACEMENT POLICY=p;';
    assert.equal(answerFor({ ...pods, levels: 'zone host type' }, {}, policy).outcome.status, 'unknown');
  });
});
