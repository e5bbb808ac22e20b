import { strict as assert } from 'node:assert';
import { afterLoss, mayLoseQuorum } from '#core/answers/judge/after-loss';
import { refusedRulePart } from '#core/answers/judge/computable';
import { hitOf } from '#core/answers/judge/copies/hit';
import { downInGuessedZones } from '#core/answers/judge/guessed-zones';
import { repairByLocations } from '#core/answers/judge/healing';
import { hasLearnersAmongVoters } from '#core/answers/judge/losses';
import { type SurvivalModel, survivalModels } from '#core/answers/judge/model';
import { haveOneState } from '#core/answers/judge/one-state';
import { judgingSelfRepair } from '#core/answers/judge/self-repair';
import { memberSignatures } from '#core/answers/judge/store-signatures';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import { describedBy, zoned } from '../../cluster-of';
import { describedWithPlan, descriptionOf } from '../../described';
import { filesOf, type Shape } from '../../model/capacity/clusters';

const modelOf = (shape: Shape, plan = '') => survivalModels(descriptionOf(filesOf(shape, plan))).main;
const zonesOf = ({ levels }: SurvivalModel) => levels[0]?.domains ?? [];
const inZones = (...values: string[]) => ({ label_constraints: [{ key: 'zone', op: 'in', values }] });
const six = { tikv: [2, 2, 2] };

describe('the judge’s model', () => {
  for (const [labels, isSymmetric] of [
    [['zone'], true],
    [['host'], false],
  ] as const)
    it(`is ${isSymmetric ? '' : 'not '}symmetric if a second rule spreads only by ${labels}`, () => {
      const rules = [{ count: 3 }, { id: 'more', count: 2, location_labels: labels }];
      assert.equal(modelOf({ ...six, rules }).isSymmetric, isSymmetric);
    });

  for (const [zone, refused] of [['z1'], ['z9', 'default']] as const)
    it(`${refused ? 'refuses' : 'accepts'} a rule for ${zone}`, () =>
      assert.equal(
        refusedRulePart(modelOf({ ...six, rules: [{ count: 1, ...inZones(zone) }] }))?.rule.id,
        refused,
      ));

  for (const [role, zone, isAmong] of [
    ['learner', 'z1', true],
    ['learner', 'z3', false],
    ['voter', 'z1', false],
  ] as const)
    it(`has ${isAmong ? 'a' : 'no'} learner among the voters of z1 and z2, with a ${role} in ${zone}`, () => {
      const rules = [
        { count: 3, ...inZones('z1', 'z2') },
        { id: 'more', role, count: 1, ...inZones(zone) },
      ];
      assert.equal(hasLearnersAmongVoters(descriptionOf(filesOf({ ...six, rules }, ''))), isAmong);
    });

  it('tells TiFlash nodes apart by their disks', () => {
    const described = describedWithPlan(
      `${zoned(3, 1)}tiflash_servers: [{ host: a }, { host: b }, { host: c }]`,
      'hardware: { tiflash: { disk: 1 TB } }\nhosts: { c: { disk: 2 TB } }',
    );
    const { byRole, alreadyFailed } = survivalModels(described).main;
    const [a, b, c] = memberSignatures(byRole, described, alreadyFailed).tiflash;
    assert.deepEqual([a === b, a === c], [true, false]);
  });

  // One store that is down costs no quorum in any zone. With three stores, two cost every quorum.
  for (const [pods, down, expected] of [
    [6, 1, 0],
    [6, 2, 2],
    [3, 2, 0],
  ] as const)
    it(`${expected ? 'needs' : 'does not need'} the zones if ${down} of ${pods} Pods are down`, () => {
      const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: a }
spec:
  version: v8.5.1
  topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }]
  pd: { replicas: 3, config: { replication: { location-labels: [zone, host] } } }
  tikv: { replicas: ${pods} }
${Array.from({ length: down }, (_, at) => `# regionwise: pod=a-tikv-${at} state=Down\n`).join('')}`;
      assert.equal(
        downInGuessedZones(survivalModels(descriptionOf([{ path: 'a.yaml', text: manifest }])).main),
        expected,
      );
    });
});

describe('the loss of a zone', () => {
  it('may cost a quorum if two rules can both use that zone', () => {
    const rules = [{ count: 2 }, { id: 'more', count: 1, ...inZones('z1') }];
    const model = modelOf({ tikv: [3, 2, 1], rules, first: 'disk: 2 TB' });
    const [shared, , ofOneStore] = zonesOf(model).map((zone) => mayLoseQuorum(model, [zone]));
    assert.deepEqual([shared, ofOneStore], [true, false]);
  });

  it('counts lost data as worse than more data that is only offline', () => {
    // z1 has the only replica of a third of one table, and two of three replicas of all of the other.
    const single = modelOf({ ...six, replicas: 1 });
    const crowded = modelOf({
      ...six,
      rules: [
        { count: 2, ...inZones('z1') },
        { id: 'more', count: 1, ...inZones('z2') },
      ],
    });
    for (const models of [
      [single, crowded],
      [crowded, single],
    ] as const)
      assert.equal(afterLoss(models, zonesOf(single).slice(0, 1)).quorums.lost.toFixed(2), '0.33');
  });

  // Without one zone, 3 or 5 disks of 1 TB are left, and each may be filled to 74 %.
  const rows = [
    ['1 TB', true, true],
    ['2.7 TB', true, false],
    ['2.7 TB', false, true],
  ] as const;
  for (const [used, judgesRepair, isSame] of rows)
    it(`leaves ${isSame ? 'the same state' : 'different states'} with ${used}, ${judgesRepair ? 'after' : 'before'} the repair`, () => {
      const model = modelOf(
        { tikv: [3, 1, 1, 1] },
        `workload: { sizeOnDisk: ${used} }\nobjectives: { survive: zone }`,
      );
      assert.equal(
        haveOneState(
          model,
          zonesOf(model).map((zone) => [zone]),
          judgesRepair,
        ),
        isSame,
      );
    });
});

describe('the repair of lost stores', () => {
  const twins = { tikv: [1, 1, 1], storesPerMachine: 2 };
  const rows: readonly (readonly [Shape, lost: number[], outcome: string, why: RegExp])[] = [
    [six, [0], 'full', /as far apart as before/],
    [six, [0, 1], 'isolation-lowered', /2 × zone are left for 3/],
    [{ ...six, isIsolated: true }, [0, 1], 'blocked', /2 of 3 replicas remain/],
    [twins, [0, 1], 'same-machine', /no spare machine/],
    [
      { ...twins, ...six, rules: [{ count: 3, location_labels: ['zone'] }] },
      [0, 1, 2, 3],
      'same-machine',
      /No location label/,
    ],
  ];
  for (const [shape, lost, outcome, why] of rows)
    it(`is ${outcome}: ${why.source}`, () => {
      const model = modelOf(shape);
      const repair = repairByLocations(model, hitOf(model.tree, new Set(lost)));
      assert.equal(repair.outcome, outcome);
      assert.match(render(repair.why, 'en'), why);
    });

  // Three voters and the two replicas of a second rule need five of the six stores. Only voters count as `copies`.
  for (const [more, lost, outcome, copies, why] of [
    [{}, [0], 'full', 3 + 2, /rebuilds/],
    [{}, [0, 2], 'blocked', 6 - 2, /^4 of 5 replicas remain/],
    [{ role: 'learner' }, [0, 2], 'blocked', 3, /^4 of 5 replicas remain/],
    [inZones('z1'), [0], 'blocked', 3 + 1, /^For 2 voters .*zone=z1.*: 1 of 2 replicas remain/],
  ] as const)
    it(`is ${outcome} under two rules, and leaves ${copies} voters: ${why.source}`, () => {
      const model = modelOf({ ...six, rules: [{ count: 3 }, { id: 'more', count: 2, ...more }] });
      const repair = repairByLocations(model, hitOf(model.tree, new Set(lost)));
      assert.deepEqual([repair.outcome, repair.copies], [outcome, copies]);
      assert.match(render(repair.why, 'en'), why);
    });

  for (const [hosts, rebuilding] of [
    [1, 'blocked'],
    [2, 'rebuilds'],
  ] as const)
    it(`is certain with ${hosts} labelled stores in each isolated zone: ${rebuilding}`, () => {
      const described = describedBy(zoned(3, hosts, { 'replication.isolation-level': 'zone' }));
      assert.deepEqual(toEnd(judgingSelfRepair(described)), {
        store: rebuilding,
        machine: rebuilding,
        isProbable: false,
        isCrowded: false,
        apart: { level: 'zone', when: 'always' },
      });
    });
});
