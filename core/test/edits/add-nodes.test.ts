import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { ordersOf } from '#core/answers/size/verdict/accepted-orders';
import { applyEdits } from '#core/base/text/edit/edit';
import { analyse } from '#core/check/analyse';
import { addNodes } from '#core/edits/add-nodes';
import { describeCluster } from '#core/model/description/describe';
import type { InputFile } from '#core/workspace/files';
import { openWorkspace } from '#core/workspace/workspace';
import { edited } from '../check/harm';
import { storesIn } from '../examples/topology';

const each = (text: (n: number) => string, between = ', ') => [1, 2, 3].map(text).join(between);
const store = (n: number, port: number) =>
  `{ host: kv${n}.dc1, port: ${port}, status_port: ${port + 20}, config: { server.labels: { zone: z${n}, host: h${n} } } }`;
const group = (kind: string) =>
  `apiVersion: core.pingcap.com/v1alpha1\nkind: ${kind}Group\nmetadata: { name: ${kind.toLowerCase()} }\nspec:\n  cluster: { name: db }\n  replicas: 3\n  template: { spec: { version: v8.5.0 } }\n`;
const topologies = {
  'block style': storesIn(1),
  'CRLF without a last line break': storesIn(1).trimEnd().replaceAll('\n', '\r\n'),
  'flow style with two stores a machine': `server_configs: { pd: { replication.location-labels: [zone, host] } }
pd_servers: [{ host: kv1.dc1, name: pd }]
tidb_servers: [${each((n) => `{ host: kv${n}.dc1 }`)}]
tikv_servers: [${each((n) => `${store(n, 20160)}, ${store(n, 20161)}`)}]
`,
  TidbCluster:
    'apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: { name: db }\nspec:\n  pd: { replicas: 3 }\n  tidb: { replicas: 2 }\n  tikv: { replicas: 3 }\n',
  groups: ['PD', 'TiKV', 'TiDB'].map(group).join('---\n'),
};
const planned = 'workload: { data: 9 TB, qps: 150000 }';
const measured = 'observed: { storeUsed: 1.9 TB, tidbCpu: 55 %, tikvCpu: 35 % }';

function descriptionOf(files: readonly InputFile[]) {
  const {
    clusters: [cluster],
    plans,
  } = openWorkspace(files);
  assert.ok(cluster);
  return describeCluster(cluster, plans.get(cluster));
}

function errors(files: readonly InputFile[]) {
  return [...analyse(files, { language: 'en' }).byFile.values()]
    .flat()
    .filter(({ severity }) => severity === 'error')
    .map(({ code }) => code);
}

describe('addNodes', () => {
  for (const [name, load] of [
    ['block style', planned],
    ['CRLF without a last line break', measured],
    ['flow style with two stores a machine', measured],
    ['TidbCluster', planned],
    ['groups', measured],
  ] as const)
    it(`leaves nothing to order: ${name}, ${load}`, () => {
      const files = [
        { path: 'a.yaml', text: topologies[name] },
        {
          path: 'a.plan.yaml',
          text: `${load} # kept\nobjectives: { survive: zone }\nhardware: { default: { cpu: 16, disk: 2 TB } }\n`,
        },
      ];
      const before = descriptionOf(files);
      const edits = addNodes(before, ordersOf(before)) ?? [];
      assert.ok(edits.length > 0);
      const after = files.map(({ path, text }) => ({
        path,
        text: applyEdits(
          text,
          edits.filter(({ at }) => at.block.path === path),
        ),
      }));
      assert.deepEqual(
        ordersOf(descriptionOf(after)).flatMap(({ add }) => add),
        [],
      );
      const known = errors(files);
      assert.deepEqual(
        errors(after).filter((code) => !known.includes(code)),
        [],
      );
      assert.match(after[1]?.text ?? '', /# kept/);
    });
});

describe('addNodes on a running cluster', () => {
  it('adds an order only once, although the dump still shows the shortage', () => {
    const files = ['topology.yaml', 'state/store.json'].map((path) => ({
      path,
      text: readFileSync(`samples/full-disk/${path}`, 'utf8'),
      ...(path.endsWith('.json') && { state: true as const }),
    }));
    const before = descriptionOf(files);
    const edits = addNodes(before, ordersOf(before));
    assert.ok(edits !== undefined && edits.length > 0);
    const after = descriptionOf(edited(files, edits));
    assert.deepEqual(
      ordersOf(after).filter(({ short }) => short !== null),
      [],
    );
  });
});
