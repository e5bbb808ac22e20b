import { strict as assert } from 'node:assert';
import { ordersOf } from '#core/answers/size/verdict/accepted-orders';
import { sum } from '#core/base/collections/sum';
import { render } from '#core/base/messages/message';
import { nodeControl, orderEdits } from '#core/generate/what-if/nodes';
import { withControlEdits, withControlValue } from '#core/generate/what-if/rewrite';
import type { InputFile } from '#core/workspace/files';
import { proposalOf } from '#core/workspace/proposal/proposal';
import { describedIn, edited, filesOf, opened, type Shape, threeZones, tryEdits } from './clusters';

const planFor = (data: string, qps = 4000) => `workload: { data: ${data}, qps: ${qps} }
objectives: { survive: zone }
hardware:
  default: { cpu: 16, memory: 64 GiB, disk: 1 TB }
`;

const cluster = (tikv: number[], more: Partial<Shape> = {}) => filesOf({ ...threeZones, tikv, ...more });
const short = (tikv: number[], more: Partial<Shape> = {}) =>
  cluster(tikv, { plan: planFor('3 TB'), ...more });
const cities = { levels: ['region', 'zone', 'host'], isolation: undefined };

/** Adds one rule for each label, with its number of copies. The third store of each zone has an HDD. */
function withRules(files: InputFile[], ...rules: [key: string, value: string, count: number][]): InputFile[] {
  const json = rules.map(([key, value, count], index) => ({
    group_id: 'pd',
    id: index === 0 ? 'default' : value,
    start_key: '',
    end_key: '',
    role: 'voter',
    count,
    label_constraints: [{ key, op: 'in', values: [value] }],
    location_labels: ['zone', 'host'],
  }));
  const withDisks = (text: string) =>
    text.replace(/host: h\d-(\d)/g, (label, number) => `${label}, disk: ${number === '3' ? 'hdd' : 'ssd'}`);
  return [
    ...files.map(({ path, text }) => ({ path, text: rules[0]?.[0] === 'disk' ? withDisks(text) : text })),
    { path: 'rules.json', text: JSON.stringify(json) },
  ];
}

const onSsd = withRules(short([3, 3, 3]), ['disk', 'ssd', 3]);
const pinned = (files: InputFile[]) =>
  withRules(files, ['zone', 'z1', 2], ['zone', 'z2', 2], ['zone', 'z3', 1]);

const manifest = [
  {
    path: 'cluster.yaml',
    text: `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop }
spec:
  version: v8.5.0
  pd: { baseImage: pingcap/pd, replicas: 3, requests: { storage: 10Gi }, config: {} }
  tikv: { baseImage: pingcap/tikv, replicas: 7, requests: { storage: 1Ti }, config: {} }
  tidb: { baseImage: pingcap/tidb, replicas: 4, config: {} }
`,
  },
];

/** Counts the nodes of a role by zone, rack and kind of disk. */
function tally(files: readonly InputFile[], role: string): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const { domains, labels } of describedIn(files).nodes.filter((node) => node.role === role)) {
    const disk = labels.find(({ key }) => key === 'disk')?.value;
    const key = [domains.get('zone'), domains.get('rack'), disk].join('');
    counts[key] = (counts[key] ?? 0) + 1;
  }
  return counts;
}

describe('the ordered number of nodes', () => {
  const rows: [string, InputFile[], 'tidb'?][] = [
    ['data on SSD only', onSsd],
    ['one large zone of four', short([3, 1, 1, 1], { isolation: undefined })],
    ['one large zone of three', short([4, 2, 2])],
    ['two stores on a machine', short([2, 2, 2], { storesPerMachine: 2, plan: planFor('7 TB') })],
    ['racks', short([2, 1, 2], { levels: ['zone', 'rack', 'host'] })],
    ['two cities', short([2, 2, 1], cities)],
    ['two cities with rules', pinned(short([2, 2, 1], cities))],
    ['shared machines', short([2, 2, 2], { isShared: true })],
    ['many times the present stores', short([1, 1, 1], { plan: planFor('25 TB') })],
    ['TiDB', short([4, 4, 4], { plan: planFor('1 TB', 90_000) }), 'tidb'],
  ];
  for (const [title, files, role = 'tikv'] of rows)
    it(`ends the shortage in the same places as an order, on the slider and by \`add\`: ${title}`, () => {
      const orderIn = (some: readonly InputFile[]) =>
        ordersOf(describedIn(some)).find(({ component }) => component === role) ?? assert.fail();
      const order = orderIn(files);
      assert.ok(order.short);
      const today = opened(files);
      const start = proposalOf(today.workspace, today.cluster);
      assert.ok(nodeControl(start, role)?.steps().includes(order.count.mid));
      const ordered = withControlEdits(start, orderEdits(start, [order]) ?? {});
      const slid = withControlValue(start, [role, order.count.mid]);
      assert.ok(ordered.ok && slid.ok);
      const added = edited(files, `add ${sum(order.add.map(({ machines }) => machines))} ${role}`);
      assert.deepEqual(tally(slid.result.files, role), tally(ordered.result.files, role));
      assert.deepEqual(tally(added, role), tally(ordered.result.files, role));
      assert.equal(orderIn(added).short, null);
    });
});

describe('`add N` and `remove N`', () => {
  const rows: [string, InputFile[], string, Record<string, number> | RegExp][] = [
    ['two cities', cluster([2, 2, 1], cities), 'add 5 tikv', { z1: 4, z2: 4, z3: 2 }],
    ['two cities', cluster([4, 4, 2], cities), 'remove 5 tikv', { z1: 2, z2: 2, z3: 1 }],
    ['rules for 2, 2 and 1 copies', pinned(cluster([4, 4, 2])), 'add 5 tikv', { z1: 6, z2: 6, z3: 3 }],
    ['idle HDD', onSsd, 'add 2 tikv zone=z2', { z1ssd: 2, z2ssd: 4, z3ssd: 2, z1hdd: 1, z2hdd: 1, z3hdd: 1 }],
    ['a zone without PD', cluster([1, 1, 1, 1]), 'add 1 pd', { z1: 1, z2: 1, z3: 1, z4: 1 }],
    ['nearly equal zones', cluster([3, 4, 3]), 'remove 4 tikv', { z1: 2, z2: 2, z3: 2 }],
    ['a large zone', cluster([6, 3, 3]), 'remove 4 tikv', { z1: 4, z2: 2, z3: 2 }],
    ['equal zones', cluster([3, 3, 3]), 'remove 2 tikv zone=z2', { z1: 3, z2: 1, z3: 3 }],
    [
      'two stores each',
      cluster([2, 2, 2], { storesPerMachine: 2 }),
      'remove 3 tikv',
      { z1: 2, z2: 2, z3: 2 },
    ],
    ['shared machines', cluster([1, 1, 1], { isShared: true }), 'remove 1 tidb', { z1: 1, z2: 1 }],
    ['one Prometheus', cluster([1, 1, 1]), 'remove 1 monitoring', {}],
    ['a manifest', manifest, 'remove 4 tikv', { '': 3 }],
    ['a manifest', manifest, 'remove 5 tikv', /Each replica.*`remove 4 tikv`/],
    ['a manifest', manifest, 'remove 1 tidb zone=a', /Leave out the zone/],
    ['six stores', cluster([2, 2, 2]), 'remove 40 tikv', /Each replica.*`remove 3 tikv`/],
    ['three stores', cluster([1, 1, 1]), 'remove 1 tikv', /none can be removed/],
    ['a rule for 2 copies', pinned(cluster([3, 3, 3])), 'remove 2 tikv zone=z1', /`remove 1 tikv zone=z1`/],
    ['three TiDB', cluster([1, 1, 1]), 'remove 3 tidb', /`remove 2 tidb`/],
    ['three zones', cluster([2, 2, 2]), 'remove 1 tikv zone=z9', /No TiKV is known to be in zone=z9/],
    ['no TiFlash', cluster([1, 1, 1]), 'remove 1 tiflash', /has no TiFlash/],
    ['any cluster', cluster([1, 1, 1]), 'remove 0 tikv', /whole number/],
  ];
  for (const [title, files, edit, expected] of rows)
    it(`${expected instanceof RegExp ? 'refuses' : 'makes'} \`${edit}\` for ${title}`, () => {
      if (!(expected instanceof RegExp))
        return assert.deepEqual(tally(edited(files, edit), edit.split(' ')[2] ?? ''), expected);
      const after = tryEdits(files, [edit]);
      assert.match(after.ok ? '' : render(after.problem, 'en'), expected);
    });
});
