import { strict as assert } from 'node:assert';
import { groups, tidbCluster } from '../change/moved-pods';
import type { Files } from '../change/written';
import { maintenanceOf, tiupCluster } from './waves-of';

const hosts = ['a', 'b', 'c'];
const rejecting = (...names: string[]) =>
  `    label-property: { reject-leader: [${names.map((name) => `{ key: host, value: ${name} }`)}] }`;

/** Returns three machines with saved output of pd-ctl. The stores have the ids 1 to 3, and the hosts h0 to h2. */
function running(dumps: Readonly<Record<string, unknown>>): Files {
  const stores = hosts.map((host, at) => ({
    store: {
      id: at + 1,
      address: `${host}:20160`,
      labels: [{ key: 'host', value: `h${at}` }],
      state_name: 'Up',
    },
  }));
  const all = Object.entries({ store: { count: 3, stores }, ...dumps });
  return {
    'topology.yaml': tiupCluster(hosts),
    ...Object.fromEntries(all.map(([name, value]) => [`state/${name}.json`, JSON.stringify(value)])),
  };
}
const onStores = (...ids: number[]) => ({ 'store-id-ranges': Object.fromEntries(ids.map((id) => [id, []])) });
const schedule = (values: object) => ({
  config: { schedule: values, replication: { 'max-replicas': 3, 'location-labels': 'host' } },
});

const local = tidbCluster({ storageClassName: 'local-storage', tikv: 6 });
const paused = (text: string) => text.replace(/\nspec:(?: \{\})?\n/, '\nspec:\n  paused: true\n');

/** Six Nodes in three zones each have one TiKV. The first three also have a PD, and two have a TiDB. */
function drained(...budgets: readonly (readonly [component: string, limit: string])[]): Files {
  const pods = Object.entries({ pd: 3, tikv: 6, tidb: 2 }).flatMap(([role, count]) =>
    Array.from(
      { length: count },
      (_, at) => `orders-${role}-${at} 1/1 Running 0 9d 10.0.0.1 n${at} <none> <none>`,
    ),
  );
  const nodes = Array.from(
    { length: 6 },
    (_, at) =>
      `n${at} Ready <none> 9d v1.31.0 kubernetes.io/hostname=n${at},topology.kubernetes.io/zone=z${at % 3}`,
  );
  const table = (head: string, rows: readonly string[]) =>
    [head, ...rows]
      .map((row) =>
        row
          .split(' ')
          .map((cell) => cell.replace('_', ' ').padEnd(18))
          .join(''),
      )
      .join('\n');
  const documents = budgets.map(
    ([component, limit], at) => `---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: budget-${at} }
spec: { ${limit}, selector: { matchLabels: { app.kubernetes.io/component: ${component} } } }
`,
  );
  return {
    'cluster.yaml': [local, ...documents].join(''),
    'pods.txt': table('NAME READY STATUS RESTARTS AGE IP NODE NOMINATED_NODE READINESS_GATES', pods),
    'nodes.txt': table('NAME STATUS ROLES AGE VERSION LABELS', nodes),
  };
}

/** The files, what stops, the mark, and the end of each command outside the waves. */
const rows: readonly (readonly [
  name: string,
  Files,
  stop: string,
  mark: string,
  commands?: readonly string[],
])[] = [
  ['one other zone rejects leaders', tiupCluster(hosts, rejecting('h1')), 'a', 'ok'],
  [
    'both others reject leaders',
    tiupCluster(hosts, rejecting('h1', 'h2')),
    'a',
    'warning',
    ['reject-leader host h1'],
  ],
  ['the stopped store has no leaders', tiupCluster(hosts, rejecting('h1', 'h2')), 'b', 'ok'],
  [
    'no leader may move',
    running(schedule({ 'leader-schedule-limit': 0 })),
    'a',
    'warning',
    ['leader-schedule-limit 4'],
  ],
  ['no leader must move', running(schedule({ 'leader-schedule-limit': 0 })), 'tidb=a:4000', 'ok'],
  [
    'the scheduling is halted',
    running(schedule({ 'halt-scheduling': 'true' })),
    'a',
    'warning',
    ['halt-scheduling false'],
  ],
  [
    'another store is evicted',
    running({ 'evict-leader': onStores(3) }),
    'a',
    'warning',
    ['evict-leader-scheduler-3'],
  ],
  [
    'the stopped store is evicted',
    running({ 'evict-leader': onStores(1) }),
    'a',
    'warning',
    ['evict-leader-scheduler-1'],
  ],
  [
    'an unknown store is evicted',
    running({ 'scheduler-show': ['balance-leader-scheduler', 'evict-leader-scheduler'] }),
    'a',
    'unknown',
    ['config evict-leader-scheduler'],
  ],
  [
    'the stopped store is granted leaders',
    running({ 'grant-leader': onStores(1) }),
    'a',
    'failed',
    ['grant-leader-scheduler'],
  ],
  [
    'PD waits longer than the files say',
    running(schedule({ 'max-store-down-time': '1h10m0s' })),
    'a',
    'ok',
    ['max-store-down-time 30m'],
  ],
  ['TiDB Operator 1 is paused', paused(local), 'machine=orders-tikv-0', 'ok', [`"paused":null}}'`]],
  ['TiDB Operator 2 is paused', paused(groups({})), 'machine=kv-tikv-0', 'failed', [`"paused":null}}'`]],
  ['a zone has no budget', drained(), 'zone=z0', 'ok'],
  ['a budget allows a zone', drained(['tikv', 'maxUnavailable: 2']), 'zone=z0', 'ok'],
  ['a budget allows one of a zone', drained(['tikv', 'minAvailable: 5']), 'zone=z0', 'failed'],
  ['a budget allows no drain', drained(['tikv', 'maxUnavailable: 0']), 'machine=n4', 'failed'],
  ['such a budget is about other Pods', drained(['pd', 'maxUnavailable: 0']), 'machine=n4', 'ok'],
  [
    'two budgets cover a Pod',
    drained(['tikv', 'maxUnavailable: 2'], ['tikv', 'minAvailable: 1']),
    'machine=n4',
    'failed',
  ],
];

describe('a stop in a cluster that others manage too', () => {
  for (const [name, files, stop, mark, ends = []] of rows)
    it(`is ${mark} if ${name}`, () => {
      const { outcome, next } = maintenanceOf(files, { stop: [stop] });
      assert.equal(outcome.status, mark, outcome.headline);
      const commands = next.flatMap((step) => (step.isVital ? step.commands : []));
      assert.deepEqual(
        commands.map((command, at) => command.slice(-(ends[at]?.length ?? 0))),
        ends,
      );
    });

  it('has as many waves as its budget needs', () => {
    const counts = [6, 2, 1].map(
      (count) => maintenanceOf(drained(['tikv', `maxUnavailable: ${count}`])).waves.length,
    );
    assert.deepEqual(counts, [3, 3, 6]);
  });

  it('checks a raised max-store-down-time on which it relies', () => {
    const files = running(schedule({ 'max-store-down-time': '1h10m0s' }));
    const checks = [15, 45].map((minutes) =>
      JSON.stringify(maintenanceOf(files, { forMs: minutes * 60_000 }).waves).includes('down_time_is 70'),
    );
    assert.deepEqual(checks, [false, true]);
  });

  for (const [version, words] of [
    ['v8.5.4', /no leader moves first/],
    ['v8.5.5', /hands over its leaders by itself, for up to 20\ss/],
  ] as const)
    it(`says what a drain by someone else does in ${version}`, () => {
      const { statements = [] } = maintenanceOf(local.replace('v8.5.0', version));
      assert.match(statements.find(({ id }) => id === 'handover')?.text ?? '', words);
    });
});
