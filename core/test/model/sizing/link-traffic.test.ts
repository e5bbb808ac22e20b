import { strict as assert } from 'node:assert';
import { describeCluster } from '#core/model/description/describe';
import { linkName } from '#core/model/network/links';
import { withNodesDown } from '#core/model/network/network';
import { linkTrafficOf } from '#core/model/sizing/link-traffic';
import { openWorkspace } from '#core/workspace/workspace';
import { size } from '../../lazy-size/library';
import { type Sited, sitedFiles } from '../network/sited';

function describedOf(sited: Sited) {
  const { clusters, plans } = openWorkspace(sitedFiles(sited));
  assert.ok(clusters[0]);
  return describeCluster(clusters[0], plans.get(clusters[0]));
}

/** A plan with 900 statements a second of one kind, on rows of 1 kB. */
const planOf = (
  kind: string,
  { workload = '', formulas = 'overhead_factor: 0', indexes = 0 } = {},
) => `workload:
  qps: 900
  statements: { ${kind}: 100 % }
  autocommit: 100 %
  tables: [{ name: t, rows: 1000, row: 1000 B, indexes: ${indexes} }]
  ${workload}
formulas: { ${formulas} }
`;
const zones = ['a', 'b', 'c'];
const cities = ['east/a', 'east/b', 'west/c'];
const leadersInA: Sited['rules'] = [
  ['leader', 1, 'a'],
  ['follower', 1, 'b'],
  ['follower', 1, 'c'],
];
const line = (bandwidth: string) =>
  `network: { links: [{ between: [east, west], bandwidth: ${bandwidth} }] }`;
const kilobytesOf = (traffic: ReturnType<typeof linkTrafficOf>) =>
  traffic
    .map(({ link, bytesPerSecond }) => `${linkName(link)} ${Math.round((bytesPerSecond?.mid ?? 0) / 1000)}`)
    .join(', ');

describe('the rows on the busier direction of each link, in kB/s', () => {
  const rows: [title: string, sited: Sited, expected: string][] = [
    // A ninth of the reads go from one TiDB to one leader.
    ['reads', { sites: zones, plan: planOf('pointGet') }, 'a:b 100, a:c 100, b:c 100'],
    // A third of the writes also go from one leader to one follower.
    ['writes', { sites: zones, plan: planOf('write') }, 'a:b 400, a:c 400, b:c 400'],
    [
      'writes beside the leaders',
      { sites: zones, plan: planOf('write'), rules: leadersInA },
      'a:b 900, a:c 900, b:c 0',
    ],
    [
      'a learner',
      { sites: zones, plan: planOf('write'), rules: [...leadersInA, ['learner', 1, 'c']] },
      'a:b 900, a:c 1800, b:c 0',
    ],
    [
      'an application far from the leaders',
      { sites: zones, plan: planOf('pointGet', { workload: 'zone: c' }), rules: leadersInA },
      'a:b 0, a:c 900, b:c 0',
    ],
    ['a shared line', { sites: cities, plan: planOf('write') + line('1 Gbit/s') }, 'a:b 400, east:west 800'],
    [
      'closest-replicas',
      {
        sites: zones,
        knowsZones: true,
        plan: planOf('pointGet', { workload: 'replicaRead: closest-replicas' }),
      },
      'a:b 0, a:c 0, b:c 0',
    ],
    [
      'closest-adaptive',
      { sites: zones, plan: planOf('pointGet', { workload: 'replicaRead: closest-adaptive' }) },
      'a:b 100, a:c 100, b:c 100',
    ],
    [
      'a stated total',
      { sites: zones, plan: planOf('write', { formulas: 'crossing_traffic: 6 MB/s' }) },
      'a:b 1000, a:c 1000, b:c 1000',
    ],
  ];
  for (const [title, sited, expected] of rows)
    it(`are ${expected} for ${title}`, () => {
      assert.equal(kilobytesOf(linkTrafficOf(describedOf(sited).demand)), expected);
    });

  it('move to the other link while a zone is down', () => {
    const { demand, network, nodes } = describedOf({ sites: zones, plan: planOf('pointGet') });
    const down = new Set(nodes.flatMap(({ id, domains }) => (domains.get('zone') === 'c' ? id : [])));
    assert.equal(kilobytesOf(linkTrafficOf(demand, withNodesDown(network, down))), 'a:b 225, a:c 0, b:c 0');
  });

  it('are unknown without a workload', () => {
    const [traffic] = linkTrafficOf(
      describedOf({ sites: ['east/a', 'west/c'], plan: line('1 Gbit/s') }).demand,
    );
    assert.deepEqual([traffic?.bytesPerSecond, traffic?.use], [undefined, undefined]);
  });
});

describe('the fixed cost of a statement between three zones', () => {
  // Two of three requests and timestamps cross, and each Raft message goes to two followers.
  const [request, timestamp, raft] = [(2 / 3) * 300, (2 / 3) * 80, 2 * 165];
  const rows: [
    title: string,
    kind: string,
    indexes: number,
    inserts: number,
    version: string,
    bytes: number,
  ][] = [
    ['a point get', 'pointGet', 0, 1, 'v8.5.0', request],
    ['a scan', 'rangeScan', 0, 1, 'v8.5.0', timestamp + request],
    ['an insert', 'write', 0, 1, 'v8.5.0', timestamp + request + raft],
    ['an insert in two phases', 'write', 0, 1, 'v4.0.16', timestamp + 2 * (request + raft)],
    ['an insert with an index', 'write', 1, 1, 'v8.5.0', timestamp + 4 * (request + raft)],
    ['an update', 'write', 0, 0, 'v8.5.0', timestamp + 2 * request + raft + (2 / 3) * 1000],
  ];
  for (const [title, kind, indexes, inserts, version, bytes] of rows)
    it(`is ${Math.round(bytes)} B for ${title}`, () => {
      const [without = 0, withCosts = 0] = [0, 1].map((factor) => {
        const formulas = `overhead_factor: ${factor}, idle_traffic: 0 B/s, raft_heartbeats: 0 / 1 s, insert_share: ${inserts}`;
        const { demand } = describedOf({ sites: zones, version, plan: planOf(kind, { formulas, indexes }) });
        return demand.sheet.value('crossing_traffic')?.mid;
      });
      assert.equal(Math.round((withCosts - without) / 900), Math.round(bytes));
    });

  it('is left out by a formula of the plan file that counts only rows', () => {
    const formulas =
      'crossing_traffic: "crossing_share * (tidb_traffic * crossing_reads + write_rate * (replicas + crossing_writes))"';
    const { sheet } = describedOf({ sites: zones, plan: planOf('write', { formulas }) }).demand;
    assert.equal(Math.round(sheet.value('crossing_traffic')?.mid ?? 0), 6 * 400_000);
  });
});

describe('a link in size', () => {
  const sized = (bandwidth: string) => {
    const answer = size(sitedFiles({ sites: cities, plan: planOf('write') + line(bandwidth) }));
    assert.ok(answer.ok);
    const { outcome, needs } = answer.result;
    return {
      condition: outcome.conditions.find(({ what }) => what === 'links'),
      counts: needs.map(({ count }) => count.mid),
    };
  };
  // The link carries 800 kB/s, which is 6.4 Mbit/s, or 80 % of 8 Mbit/s.
  it('is a warning from 80 %, names the bandwidth, and orders no nodes', () => {
    const [wide, thin] = [sized('9 Mbit/s'), sized('1 Mbit/s')];
    assert.deepEqual([wide.condition?.status, thin.condition?.status], ['ok', 'warning']);
    assert.match(thin.condition?.reason ?? '', /^The link between east and west needs 9 Mbit\/s/);
    assert.deepEqual(thin.counts, wide.counts);
  });
});
