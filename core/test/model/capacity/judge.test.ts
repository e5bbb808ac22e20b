import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { ordersOf } from '#core/answers/size/verdict/accepted-orders';
import { sum } from '#core/base/collections/sum';
import { render } from '#core/base/messages/message';
import { simulate } from '#core/commands/simulate';
import { placedFleetOf } from '#core/model/capacity/assumed-domains';
import { usagesAllUp } from '#core/model/capacity/judge';
import { crowdedCopies, proportionalCopies } from '#core/model/capacity/placed-copies';
import { describeCluster } from '#core/model/description/describe';
import { open } from '#core/workspace/open';
import { runs } from '../../../../tools/mocha/runs';
import { filesOf as realisticFiles, usual } from '../../answers/agreement/realistic';
import { resultOf } from '../../answers/survive/three-zones';
import { size } from '../../lazy-size/command';
import { filesOf, leadersInFirstZone, type Shape, tiers } from './clusters';

const language = 'en';
const sized = (shape: Shape, plan: string) => resultOf(size(filesOf(shape, plan), { language }));

/** A byte of data takes a byte on disk. */
const stored = (workload: string) =>
  `workload: { ${workload} }\nformulas: { disk_per_byte: 1, raft_log: 0 B }`;
const tables = (hotGb: number, coldGb: number) =>
  stored(
    `tables: [{ name: hot, rows: ${hotGb}e6, row: 1 kB }, { name: cold, rows: ${coldGb}e6, row: 1 kB }]`,
  );
const reads = (observed: string) => `workload: { reads: 100 % }\nobserved: { ${observed} }`;
const zone = '\nobjectives: { survive: zone }';
const six = { tikv: [2, 2, 2] };
const fiveCopies = 'CREATE PLACEMENT POLICY p FOLLOWERS=4;\nALTER RANGE global PLACEMENT POLICY=p;';
const pinnedLeader = (followers: number) =>
  fiveCopies.replace('FOLLOWERS=4', `LEADER_CONSTRAINTS="[+zone=z1]" FOLLOWERS=${followers}`);

describe('the busiest node', () => {
  const rows: readonly (readonly [string, Shape, plan: string, expected: string])[] = [
    ['equal stores', six, stored('data: 1 TB'), 'tikv disk-space 0.50'],
    [
      'a small zone holds a whole copy',
      { tikv: [4, 4, 1] },
      stored('data: 600 GB'),
      'zone=z3 disk-space 0.60',
    ],
    [
      'a large zone of four holds only one',
      { tikv: [9, 1, 1, 1] },
      stored('data: 900 GB'),
      'zone=z2 disk-space 0.60',
    ],
    ['five copies by max-replicas', { ...six, replicas: 5 }, stored('data: 600 GB'), 'tikv disk-space 0.50'],
    // The third zone has a rack of one store, which holds a copy wherever that zone has two.
    [
      'five copies in unequal racks',
      { tikv: [2, 2, 3], replicas: 5, racks: 2 },
      stored('data: 500 GB'),
      'zone=z1 disk-space 0.40',
    ],
    [
      'five copies by a rule',
      { ...six, rules: [{ count: 5 }] },
      stored('data: 600 GB'),
      'tikv disk-space 0.50',
    ],
    [
      'five copies by a global policy',
      { ...six, sql: fiveCopies },
      stored('data: 600 GB'),
      'tikv disk-space 0.50',
    ],
    [
      'a tier holds its own table',
      { tikv: [1, 1, 1], cold: [3, 3, 3], sql: tiers },
      tables(900, 300),
      '10.0.1.1:20160 disk-space 0.90',
    ],
    [
      'a large store that has the leaders takes no follower',
      { tikv: [1, 1, 1], first: 'disk: 4 TB', sql: pinnedLeader(2) },
      stored('data: 600 GB'),
      'zone=z2 disk-space 0.60',
    ],
    // The six stores of the other zones share the four followers.
    [
      'the followers that the leader’s store cannot take go to the other zones',
      { tikv: [1, 3, 3], first: 'disk: 4 TB', sql: pinnedLeader(4) },
      stored('data: 900 GB'),
      'zone=z2 disk-space 0.60',
    ],
    // 30 % of 55 cores, a sixth of it on 5.
    [
      'a store with fewer cores leads as much',
      { ...six, first: 'cpu: 5' },
      reads('tikvCpu: 30 %'),
      '10.0.1.1:20160 cpu 0.55',
    ],
    [
      'reads go to the zone of the leaders',
      { ...six, rules: leadersInFirstZone },
      reads('tikvCpu: 20 %'),
      'zone=z1 cpu 0.60',
    ],
    [
      'components share a machine',
      { ...six, isShared: true },
      reads('tikvCpu: 20 %, tidbCpu: 30 %'),
      'machine=10.0.1.1 cpu 0.50',
    ],
    [
      'a pinned store has half of it',
      { ...six, isShared: true, fields: ', numa_node: "0"' },
      reads('tikvCpu: 20 %, tidbCpu: 30 %'),
      'machine=10.0.1.1 cpu 0.40',
    ],
    [
      'a quota is reached first',
      { ...six, isShared: true, fields: ', resource_control: { cpu_quota: 200% }' },
      reads('tikvCpu: 60 %, tidbCpu: 30 %'),
      'tikv cpu 0.60',
    ],
  ];
  for (const [name, shape, plan, expected] of rows) {
    it(`${name}: ${expected}`, () => {
      const { scope, resource, use } = sized(shape, plan).bottleneck ?? {};
      assert.equal(`${scope} ${resource} ${use?.toFixed(2)}`, expected);
    });
  }

  it('is as full as when PD’s checkers place the Regions one by one', () => {
    const zones = fc.array(fc.integer({ min: 2, max: 6 }), { minLength: 3, maxLength: 5 });
    const shapes = fc.record({
      tikv: zones,
      replicas: fc.constantFrom(3, 5),
      racks: fc.constantFrom(1, 2, 6),
      storesPerMachine: fc.constantFrom(1, 2),
    });
    fc.assert(
      fc.property(shapes, (shape) => {
        const plan = stored('data: 500 GB');
        const { stores } = resultOf(
          simulate(filesOf(shape, plan), { language, fail: 'machine=10.0.1.101', seed: 1, untilMs: 1000 }),
        );
        const placed = Math.max(...stores.map(({ before }) => before.usedBytes)) / 1e12;
        const judged = sized(shape, plan).bottleneck?.use ?? 0;
        assert.ok(Math.abs(placed / judged - 1) < 0.05, `${placed} placed, ${judged} judged`);
      }),
      runs(25, 2),
    );
  });

  it('holds at most one copy, and no copy is lost, where two rules share stores', () => {
    const shapes = fc.record({
      tikv: fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 2, maxLength: 4 }),
      first: fc.constantFrom('disk: 500 GB', 'disk: 1 TB', 'disk: 8 TB'),
      racks: fc.constantFrom(1, 2),
    });
    fc.assert(
      fc.property(shapes, fc.constantFrom(2, 4), (shape, followers) => {
        const files = filesOf({ ...shape, sql: pinnedLeader(followers) }, stored('data: 100 GB'));
        const { cluster, plan } = resultOf(open(files, {}).proposal);
        const { groups, rules } = placedFleetOf(describeCluster(cluster, plan));
        for (const stores of [proportionalCopies(groups, rules), crowdedCopies(groups, rules)]) {
          assert.ok(stores.every(({ held }) => held < 1.000001));
          const copies = sum(stores.map(({ group, held }) => group.count * held));
          assert.equal(copies.toFixed(6), Math.min(1 + followers, sum(shape.tikv)).toFixed(6));
        }
      }),
      runs(300, 12),
    );
  });
});

describe('equal Pods that were measured at 70 % of their disks are that full', () => {
  const isolatedBy = (level: string) => ({
    path: 'rules.json',
    text: JSON.stringify([
      {
        group_id: 'pd',
        id: 'default',
        role: 'voter',
        count: 3,
        location_labels: [level, 'host'],
        isolation_level: level,
      },
    ]),
  });
  for (const [name, replicas, more] of [
    ['with a zone for each replica', 3, []],
    ['with fewer zones than replicas', 5, []],
    ['if a rule isolates by zone', 3, [isolatedBy('zone')]],
    ['if a rule isolates by a label that only the Nodes have', 3, [isolatedBy('rack')]],
  ] as const)
    it(name, () => {
      const files = realisticFiles({ ...usual, platform: 'kubernetes', isolation: true, replicas });
      const { cluster, plan } = resultOf(open([...files, ...more], {}).proposal);
      const described = describeCluster(cluster, plan);
      const usages = usagesAllUp(placedFleetOf(described), described.demand, { month: 0, end: 'mid' });
      assert.equal(usages.find(({ resource }) => resource === 'disk-space')?.use.toFixed(2), '0.70');
    });
});

describe('the nodes to add', () => {
  const rows: readonly (readonly [string, Shape, plan: string, expected: string])[] = [
    // Without z1, 2.7 busy servers need four.
    [
      'go to the small zones',
      { ...six, tidb: [4, 1, 1] },
      reads('tidbCpu: 45 %') + zone,
      '1 tidb z2, 1 tidb z3',
    ],
    ['leave a TiDB in another zone', { ...six, tidb: [3, 0, 0] }, stored('data: 1 GB') + zone, '1 tidb z2'],
    // With only two machines in a zone, one of them would get all of the zone's data after a loss.
    [
      'go to the tier that is full @all',
      { tikv: [1, 1, 1], cold: [1, 1, 1], sql: tiers },
      `${tables(100, 900)}\nobjectives: { repair: in-place }`,
      '2 tikv z1 hdd, 2 tikv z2 hdd, 2 tikv z3 hdd',
    ],
    [
      'are whole machines',
      { tikv: [1, 1, 1], storesPerMachine: 2 },
      `${stored('data: 2 TB')}\nobjectives: { repair: in-place }`,
      '4 tikv z1 ssd, 4 tikv z2 ssd, 4 tikv z3 ssd',
    ],
    // 300,000 peers in a zone, on the three stores that one failure leaves.
    [
      'keep the Regions of a store below their limit',
      { tikv: [3, 3, 3] },
      `${stored('data: 1 GB')}\nobserved: { regions: 300000 }`,
      '1 tikv z1 ssd, 1 tikv z2 ssd, 1 tikv z3 ssd',
    ],
  ];
  for (const [name, shape, plan, expected] of rows) {
    it(name, () => {
      const added = sized(shape, plan).needs.flatMap(({ component, add }) =>
        add.map(({ count, labels }) => [count, component, labels.zone, labels.disk].join(' ').trim()),
      );
      assert.equal(added.join(', '), expected);
    });
  }

  it('give the same total by the middle estimates, however many stores there are today @all', () => {
    const counts = [1, 3, 9, 30].map((each) => {
      const files = filesOf(
        { tikv: [each, each, each] },
        `workload: { data: 1 TB, qps: 80000, reads: 30 % }${zone}`,
      ).map((file) => ({
        ...file,
        text: file.text.replace('disk: 1 TB', 'disks: [{ size: 1 TB, iops: 3000, bandwidth: 125 MB/s }]'),
      }));
      const { cluster, plan } = resultOf(open(files, {}).proposal);
      return ordersOf(describeCluster(cluster, plan))[0]?.count.mid;
    });
    assert.equal(new Set(counts).size, 1, counts.join());
  });

  it('do not depend on the order of the stores @all', () => {
    const [topology, ...rest] = filesOf(
      { tikv: [3, 2, 2], first: 'disk: 2 TB' },
      `workload: { data: 10 TB }${zone}`,
    );
    const [head, stores = ''] =
      topology?.text
        .replace('config: {', 'config: { rocksdb.defaultcf.bottommost-level-compression: "no",')
        .split('tikv_servers:\n') ?? [];
    const needsOf = (lines: string[]) =>
      resultOf(
        size([{ path: 'topology.yaml', text: `${head}tikv_servers:\n${lines.join('\n')}\n` }, ...rest], {
          language,
        }),
      ).needs;
    assert.deepEqual(needsOf(stores.split('\n').reverse()), needsOf(stores.split('\n')));
  });

  it('are refused if no number is enough', () => {
    const files = filesOf(six, 'workload: { data: 60 TB }').map((file) => ({
      ...file,
      text: file.text.replace('disk: 1 TB', 'disk: 10 GB'),
    }));
    const answer = size(files, { language });
    assert.match(
      answer.ok ? answer.result.answer : render(answer.problem, language),
      /^No number of such TiKV nodes is enough: with 10,000 machines/,
    );
  });
});
