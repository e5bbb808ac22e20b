/** Each shortcut of the judge gives the answer of the work that it leaves out. */

import { strict as assert } from 'node:assert';
import { mayLoseQuorum } from '#core/answers/judge/after-loss';
import { survivalModels } from '#core/answers/judge/model';
import { timingCrash } from '#core/answers/simulate/crash-times';
import { simulating } from '#core/answers/simulate/simulate';
import { judgingEffects } from '#core/answers/survive/effects';
import { surviving } from '#core/answers/survive/survive';
import { toEnd } from '#core/base/steps';
import { roomAfter } from '#core/model/capacity/room-after';
import { type Description, describeCluster } from '#core/model/description/describe';
import { worstLosses } from '#core/present/summaries/survive';
import type { InputFile } from '#core/workspace/files';
import { openWorkspace } from '#core/workspace/workspace';
import { filesOf, type Realistic, usual } from '../agreement/realistic';

function descriptionOf(files: readonly InputFile[]): Description {
  const { clusters, plans } = openWorkspace(files);
  assert.ok(clusters[0]);
  return describeCluster(clusters[0], plans.get(clusters[0]));
}

/** In a layout, `|` separates the zones, and `b4` is a store in rack b with 4 TB. */
function layoutFiles(layout: string, replicas = 3, usedGb = 500): InputFile[] {
  const stores = layout.split(' | ').flatMap((zone, z) =>
    zone.split(' ').map(([rack, disk], h) => ({
      host: `10.0.${z}.${h + 1}`,
      disk,
      labels: `zone: z${z}, rack: ${rack}, host: h${z}-${h}`,
    })),
  );
  const topology = [
    `server_configs: { pd: { replication: { location-labels: [zone, rack, host], max-replicas: ${replicas} } } }`,
    'tikv_servers:',
    ...stores.map(({ host, labels }) => `  - { host: ${host}, config: { server.labels: { ${labels} } } }`),
  ];
  const plan = [
    `observed: { regions: 90000, storeUsed: ${usedGb} GB }`,
    'hosts:',
    ...stores.map(({ host, disk }) => `  ${host}: { disk: ${disk} TB }`),
  ];
  return [
    { path: 'topology.yaml', text: topology.join('\n') },
    { path: 'topology.plan.yaml', text: plan.join('\n') },
  ];
}

const modelOf = (files: readonly InputFile[]) => survivalModels(descriptionOf(files)).main;

describe('a sample of Regions', () => {
  const rows = [
    // layout, replicas, needs a sample, the loss of the first zone may break a quorum
    ['a4 a4 b4 | a4 b4 | a4 b4', 3, false, false],
    ['a4 a4 b4 | a4 b4 b4 | a4 a4 a4 | a4 b4 c4', 3, false, false],
    // A zone has one copy or two, and its single copies make up for the unequal racks.
    ['a4 a4 b4 | a4 a4 b4 | a4 a4 b4', 5, true, true],
    ['a8 a8 b8 | a1 b4 | a4', 3, true, false],
    ['a8 a8 b8 | a1 | a1 | a2', 3, true, false],
    ['a8 b4 | a4 b4', 3, true, true],
  ] as const;
  for (const [layout, replicas, needsSample, mayLose] of rows)
    it(`is ${needsSample ? '' : 'not '}needed for ${replicas} copies on ${layout}, and has no outage that was ruled out`, () => {
      const model = modelOf(layoutFiles(layout, replicas));
      const domains = model.levels.flatMap((level) => level.domains);
      assert.deepEqual(
        [model.needsSample, mayLoseQuorum(model, domains.slice(0, 1))],
        [needsSample, mayLose],
      );
      const sample = model.regionSample();
      if (sample === undefined) return;
      for (const a of domains)
        for (const b of domains.filter((other) => other !== a && !mayLoseQuorum(model, [a, other])))
          assert.equal(sample.copysets.count([[...new Set([...a.stores, ...b.stores])]]).unavailable, 0);
    });

  it('does not split equivalent losses beside a learner without labels', () => {
    const voters = {
      group_id: 'pd',
      id: 'default',
      role: 'voter',
      count: 3,
      location_labels: ['zone', 'rack', 'host'],
    };
    const rules = [voters, { group_id: 'pd', id: 'reads', role: 'learner', count: 1 }];
    const described = descriptionOf([
      ...layoutFiles('a4 a4 | a4 a4 | a4 a4'),
      { path: 'rules.json', text: JSON.stringify(rules) },
    ]);
    assert.ok(survivalModels(described).main.hasSample);
    const failures = toEnd(judgingEffects(described, 'en'))?.levels.find(
      ({ level }) => level === 'host',
    )?.failures;
    // There are 6 hosts, 12 pairs in two zones, and 3 pairs in one zone.
    assert.deepEqual(
      failures?.map(({ count }) => count),
      [6, 12, 3],
    );
  });

  const nearlyFull = [
    // layout, GB on a mean store, lost stores, the formulas alone give a ✓
    ['a3 a4 a4 | a8 a8 | a4 a3', 1650, [0, 1, 2], true],
    // Two zones are left with 8 TB each. PD has no choice of zone, so the formulas are exact.
    ['a2 a4 a4 a4 | a4 a4 | a3 a1 a4 a4', 1200, [9], false],
  ] as const;
  for (const [layout, usedGb, lost, isMisleading] of nearlyFull)
    it(`finds little room on ${layout}, ${isMisleading ? 'unlike' : 'like'} the formulas`, () => {
      const { described, byRole } = modelOf(layoutFiles(layout, 3, usedGb));
      const nodes = new Set(lost.flatMap((index) => byRole.stores[index] ?? []));
      const isAmple = (needsSample: boolean) =>
        roomAfter({ described, needsSample }, nodes, 'tikv')?.state === 'ample';
      assert.deepEqual([isAmple(false), isAmple(true)], [isMisleading, false]);
    });
});

describe('an answer without the repair', () => {
  const rows: Readonly<Record<string, Partial<Realistic>>> = {
    'full, unequal disks': { largeMachine: 0 },
    'two zones': { zones: [3, 3], fill: 0.3 },
    'a policy and an overload': { placement: 'five', fill: 0.3, cpu: { tidb: 0.75, tikv: 0.2 } },
    'a store that is down': { dump: { other: 0.05, last: 'Down' }, fill: 0.3 },
  };
  for (const [name, changes] of Object.entries(rows))
    it(`has the losses of survive and the times of simulate with ${name}`, () => {
      const described = descriptionOf(filesOf({ ...usual, ...changes }));
      const effects = toEnd(judgingEffects(described, 'en'));
      assert.deepEqual(
        effects && worstLosses(effects, 'en'),
        worstLosses(toEnd(surviving(described, { language: 'en' })), 'en'),
      );
      const timed = toEnd(timingCrash(described, 'zone=z1', 'likely'));
      const whole = toEnd(simulating(described, { fail: 'zone=z1', seed: 1, language: 'en' }));
      assert.ok(timed.ok && whole.ok);
      const { sites: _, slowdown: __, ...times } = whole.result.client;
      assert.deepEqual(timed.result, times);
    });
});
