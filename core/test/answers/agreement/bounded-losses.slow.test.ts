import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { nodesLost } from '#core/answers/judge/damage';
import { survivalModels } from '#core/answers/judge/model';
import { haveOneState } from '#core/answers/judge/one-state';
import { checkersLackRoom } from '#core/answers/judge/repair-problem';
import { groupBy } from '#core/base/collections/maps';
import { sum } from '#core/base/collections/sum';
import { openWithFlags, sizeAnswer } from '#core/commands/size';
import { survive } from '#core/index';
import { singleFailures } from '#core/model/capacity/failures';
import { fleetOf } from '#core/model/capacity/fleet';
import { roomAfter } from '#core/model/capacity/room-after';
import type { SurviveResult } from '#core/model/results/results';
import type { InputFile } from '#core/workspace/files';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { describedIn } from '../../generate/reshape/clusters';

const drawn = fc.record({
  /** The machines of each zone. */
  zones: fc.constantFrom([7, 2, 2], [6, 6, 6], [5, 6, 2], [10, 2, 3], [6, 5, 3, 2], [5, 6], [12]),
  racks: fc.constantFrom(0, 2, 3),
  replicas: fc.constantFrom(3, 5),
  storesEach: fc.constantFrom(1, 1, 1, 2),
  /** The used share of all disks together, in percent. A nearly full cluster takes half a minute. */
  fill: fc.constantFrom(15, 35, 45, 52, 58, 64, 70, 78),
  qpsEach: fc.constantFrom(0, 2000, 8000, 12_000, 16_000),
  step: fc.integer({ min: 101, max: 997 }),
  level: fc.constantFrom('host', 'zone'),
});
type Drawn = typeof drawn extends fc.Arbitrary<infer Value> ? Value : never;

/** With `areAllDistinct`, the machines differ by some bytes of memory. No two losses are then of one kind, so all are judged. */
function filesOf(
  { zones, racks, replicas, storesEach, fill, qpsEach, step, level }: Drawn,
  areAllDistinct = false,
): InputFile[] {
  const machines = zones
    .flatMap((count, zone) =>
      Array.from({ length: count }, (_, at) => ({ zone, at, host: `10.${zone}.1.${at + 1}` })),
    )
    .map((machine, index) => ({ ...machine, gigabytes: 1500 + ((index * step) % 2503) }));
  const servers = [0, 1, 2].map((at) => ({
    zone: at % zones.length,
    host: `10.${at % zones.length}.0.${at + 1}`,
  }));
  const topology = [
    'server_configs:',
    `  pd: { replication.max-replicas: ${replicas}, replication.location-labels: [zone, ${racks ? 'rack, ' : ''}host] }`,
    '  tikv: { storage.block-cache.capacity: 16GiB }',
    ...['pd', 'tidb'].map((role) => `${role}_servers: [${servers.map(({ host }) => `{ host: ${host} }`)}]`),
    'tikv_servers:',
    ...machines.flatMap(({ zone, at, host }) =>
      Array.from(
        { length: storesEach },
        (_, store) =>
          `  - { host: ${host}, port: ${20160 + store}, status_port: ${20180 + store}, config: { server.labels: { zone: z${zone}, ${racks ? `rack: r${at % racks}, ` : ''}host: h${zone}-${at} } } }`,
      ),
    ),
  ];
  const sizeOnDisk = Math.round(
    (sum(machines.map(({ gigabytes }) => gigabytes)) * fill * 3) / 100 / replicas,
  );
  const plan = [
    'version: v8.5.0',
    `workload: { sizeOnDisk: ${sizeOnDisk} GB, growth: 10 %/year${qpsEach ? `, qps: ${qpsEach * machines.length}` : ''} }`,
    `objectives: { survive: ${zones.length < 3 ? 'host' : level} }`,
    'hardware: { tikv: { cpu: 8, memory: 128 GiB, disk: 3 TB } }',
    'hosts:',
    ...servers.map(
      ({ zone, host }) => `  ${host}: { cpu: 256, memory: 1024 GiB, disk: 2 TB, labels: { zone: z${zone} } }`,
    ),
    ...machines.map(
      ({ host, gigabytes }, index) =>
        `  ${host}: { disk: ${gigabytes} GB, memory: ${2 ** 37 + (areAllDistinct ? index : 0)} B }`,
    ),
  ];
  return [
    { path: 'topology.yaml', text: topology.join('\n') },
    { path: 'topology.plan.yaml', text: plan.join('\n') },
  ];
}

function survivalOf(files: InputFile[]): SurviveResult {
  const answer = survive(files, { top: 10_000 });
  assert.ok(answer.ok);
  return answer.result;
}

/** Returns how many failures of each level have each set of marks, and their worst figures. */
function tallyOf({ outcome, verdict, levels, cuts }: SurviveResult) {
  const rows = levels.flatMap(({ level, failures }) => failures.map((failure) => ({ level, ...failure })));
  const byMarks = groupBy(rows, ({ level, domains, breaches, service, healing }) =>
    [
      level,
      domains.length,
      service.ok,
      healing.outcome,
      ...breaches.map(({ status, cause }) => `${status} ${cause}`),
    ].join(),
  );
  const tallies = [...byMarks].map(([marks, alike]) => [
    marks,
    [
      sum(alike.map(({ count }) => count)),
      Math.max(...alike.map(({ unavailable }) => unavailable)),
      Math.max(...alike.map(({ lost }) => lost)),
    ].join(),
  ]);
  return { outcome, verdict, cuts: sum(cuts.map(({ count }) => count)), ...Object.fromEntries(tallies) };
}

/** Tries no remedies, each of which would judge all losses again. */
function sizeOf(files: InputFile[]) {
  const options = { language: 'en' } as const;
  const opened = openWithFlags(files, options);
  assert.ok(opened.ok);
  const answer = sizeAnswer(opened.result, options);
  assert.ok(answer.ok);
  const { outcome, needs, curve } = answer.result;
  return {
    headline: outcome.headline,
    marks: outcome.conditions.map(({ what, status }) => `${what} ${status}`),
    counts: needs.map(({ count }) => count.mid),
    month: curve?.month,
  };
}

describe('bounding the losses of unequal disks', () => {
  it('judges fewer losses', () => {
    const calm: Drawn = {
      zones: [6, 6, 6],
      racks: 0,
      replicas: 3,
      storesEach: 1,
      fill: 15,
      qpsEach: 0,
      step: 937,
      level: 'host',
    };
    const pairs =
      survivalOf(filesOf(calm))
        .levels.at(-1)
        ?.failures.filter(({ domains }) => domains.length === 2) ?? [];
    // Three more machines run PD and TiDB.
    assert.equal(sum(pairs.map(({ count }) => count)), (21 * 20) / 2);
    // Three zones give six kinds of pair. Each keeps its four bounds and its worst pair.
    const ofStores = pairs.filter(({ domains }) =>
      domains.every((domain) => /host=h|\.1\.\d+$/.test(domain)),
    );
    assert.ok(ofStores.length > 0 && ofStores.length <= 6 * 5, String(ofStores.length));
    const tried = (areAllDistinct: boolean) =>
      singleFailures(fleetOf(describedIn(filesOf(calm, areAllDistinct)))).filter(({ domain }) =>
        /\.1\.\d+$/.test(domain),
      ).length;
    assert.equal(tried(true), 18);
    assert.ok(tried(false) <= 3 * 4);
  });

  it('keeps pairs apart if PD’s checkers find room for only some of them', () => {
    const tight: Drawn = {
      zones: [6, 6, 6],
      racks: 2,
      replicas: 3,
      storesEach: 2,
      fill: 78,
      qpsEach: 16_000,
      step: 217,
      level: 'zone',
    };
    const model = survivalModels(describedIn(filesOf(tight))).main;
    const hosts = model.levels.find(({ level }) => level === 'host')?.domains ?? [];
    const pairs = [/h2-[45]$/, /h2-[01]$/].map((names) => hosts.filter(({ path }) => names.test(path)));
    const rooms = pairs
      .map((pair) => nodesLost(model, pair).lost)
      .map((lost) => [roomAfter(model, lost, 'tikv')?.state, checkersLackRoom(model.described, lost)]);
    // The load and the formulas see no difference between the two pairs.
    assert.deepEqual(rooms, [
      ['short', true],
      ['short', false],
    ]);
    assert.equal(haveOneState(model, pairs, false), true);
    assert.equal(haveOneState(model, pairs, true), false);
  });

  it('blames no repair in a large zone for the small zones that were full before', () => {
    // With five replicas, two small zones hold three copies of all data on five disks. The large zone is a third full.
    const lopsided: Drawn = {
      zones: [10, 2, 3],
      racks: 2,
      replicas: 5,
      storesEach: 1,
      fill: 52,
      qpsEach: 8000,
      step: 106,
      level: 'zone',
    };
    const inLargeZone = survivalOf(filesOf(lopsided, true))
      .levels.flatMap(({ failures }) => failures)
      .filter(({ domains }) => domains.every((domain) => domain.includes('host=h0-')));
    // Ten hosts fail alone, and in 10 × 9 / 2 pairs.
    assert.equal(sum(inLargeZone.map(({ count }) => count)), 10 + 45);
    assert.deepEqual([...new Set(inLargeZone.map(({ healing }) => healing.outcome))], ['full']);
  }).timeout(0);

  for (const [command, answerOf] of [
    ['survive', (files: InputFile[]) => tallyOf(survivalOf(files))],
    ['size', sizeOf],
  ] as const)
    it(`gives ${command} the marks, the headline and the counts of judging every loss`, () => {
      fc.assert(
        fc.property(drawn, (one) => assert.deepEqual(answerOf(filesOf(one)), answerOf(filesOf(one, true)))),
        // In the example, a zone with two of the eleven stores has a third of the data, so it is about 64 % full.
        {
          ...costlyRuns(10, 2),
          endOnFailure: true,
          examples: [
            [
              {
                zones: [7, 2, 2],
                racks: 0,
                replicas: 3,
                storesEach: 1,
                fill: 35,
                qpsEach: 12_000,
                step: 217,
                level: 'host',
              },
            ],
          ],
        },
      );
    }).timeout(0);
});
