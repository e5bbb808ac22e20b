/** Files as people paste them, and a reader who answers chips. */

import { strict as assert } from 'node:assert';
import { surviving } from '#core/answers/survive/survive';
import { toEnd } from '#core/base/steps';
import { sizeDescribed } from '#core/commands/size';
import { importFiles } from '#core/generate/import/import';
import { askPlan } from '#core/generate/plan/ask';
import { chipsOf, rankChips } from '#core/generate/plan/chips';
import { describeCluster } from '#core/model/description/describe';
import type { InputFile } from '#core/workspace/files';
import { openWorkspace } from '#core/workspace/workspace';

const zones = [1, 2, 3];
const hosts = (last: number, of = zones) => of.map((zone) => `  - host: 10.1.${zone}.${last}\n`).join('');
const stores = (labels: (zone: number, at: number) => string, each = [1, 2]) =>
  zones
    .flatMap((zone) =>
      each.map(
        (at) => `  - host: 10.1.${zone}.${at}\n    config: { server.labels: { ${labels(zone, at)} } }\n`,
      ),
    )
    .join('');
const levels = (names: string) => `server_configs:\n  pd:\n    replication.location-labels: [${names}]\n`;
const inZones = stores((zone, at) => `zone: z${zone}, host: h${zone}${at}`);

const tiup = `${levels('zone, host')}pd_servers:\n${hosts(8)}tidb_servers:\n${hosts(9)}tikv_servers:\n${inZones}`;

const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: billing }
spec:
  version: v8.5.0
  topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }]
  pd:
    replicas: 3
    requests: { storage: 100Gi }
    config: { replication: { location-labels: [zone, host] } }
  tikv: { replicas: 6, requests: { storage: 1Ti }, limits: { memory: 32Gi }, config: {} }
  tidb: { replicas: 3, config: {} }
`;

const group = (kind: string, spread: string, spec: string) => `---
apiVersion: core.pingcap.com/v1alpha1
kind: ${kind}Group
metadata: { name: ${kind.toLowerCase()} }
spec:
  cluster: { name: ledger }
  replicas: 3
  ${spread}
  template:
    spec: { version: v8.5.0, ${spec} }
`;
const volume = (size: string) => `volumes: [{ name: data, mounts: [{ type: data }], storage: ${size} }]`;
const topologies = zones.map((zone) => `{ topology: { topology.kubernetes.io/zone: z${zone} } }`);
const evenly = `schedulePolicies: [{ type: EvenlySpread, evenlySpread: { topologies: [${topologies.join()}] } }]`;
const groups = (spread: string) =>
  [
    'apiVersion: core.pingcap.com/v1alpha1\nkind: Cluster\nmetadata: { name: ledger }\nspec: {}\n',
    group('PD', spread, `${volume('20Gi')}, config: 'replication.location-labels = ["zone", "host"]'`),
    group('TiKV', spread, volume('1Ti')),
    group('TiDB', spread, ''),
  ].join('');

const displayed = (role: string, port: number, last: number) =>
  zones.map(
    (zone) =>
      `10.1.${zone}.${last}:${port}  ${role}  10.1.${zone}.${last}  ${port}/${port + 1}  linux/x86_64  Up  /data/${role}  /deploy/${role}`,
  );
const display = [
  'Cluster type:       tidb\nCluster name:       shop\nCluster version:    v8.5.0',
  'ID  Role  Host  Ports  OS/Arch  Status  Data Dir  Deploy Dir\n--  ----  ----  -----  -------  ------  --------  ----------',
  ...displayed('pd', 2379, 8),
  ...displayed('tidb', 4000, 9),
  ...displayed('tikv', 20160, 1),
  'Total nodes: 9\n',
].join('\n');
const dumped = JSON.stringify({
  count: 3,
  stores: zones.map((id) => ({
    store: {
      id,
      address: `10.1.${id}.1:20160`,
      version: '8.5.0',
      state_name: 'Up',
      labels: [{ key: 'zone', value: `z${id}` }],
    },
    status: {
      capacity: '1TiB',
      available: '800GiB',
      used_size: '200GiB',
      region_count: 3000,
      leader_count: 1000,
      region_size: 400_000,
    },
  })),
});

function imported(...texts: string[]): InputFile[] {
  const sources = texts.map((text, at) => ({ path: `pasted-${at}`, text }));
  const made = importFiles(sources, { language: 'en', today: '2027-01-01' });
  assert.ok(made.ok);
  return made.result.files.map(({ path, text }) => ({
    path,
    text: String(text),
    ...(path.includes('/') && { state: true as const }),
  }));
}

const alone = (text: string) => () => [{ path: 'topology.yaml', text }];

export const pasted = {
  tiup: alone(tiup),
  'shared machines': alone(
    `${levels('zone, host')}pd_servers:\n${hosts(1)}tidb_servers:\n${hosts(2)}tikv_servers:\n${inZones}`,
  ),
  'zones and racks': alone(
    `${levels('zone, rack, host')}pd_servers:\n${hosts(8)}${hosts(7, [1, 2])}tidb_servers:\n${hosts(9)}tikv_servers:\n${stores((zone, at) => `zone: z${zone}, rack: r${at}, host: h${zone}${at}`)}`,
  ),
  'one subnet': alone(tiup.replace(/10\.1\.(\d)\./g, '10.1.1.$1')),
  'no labels': alone(`pd_servers:\n${hosts(8)}tidb_servers:\n${hosts(9)}tikv_servers:\n${hosts(1)}`),
  'all components': alone(
    `${tiup}tiflash_servers:\n${hosts(5, [1, 2])}cdc_servers:\n${hosts(6, [1, 2])}monitoring_servers:\n${hosts(7, [3])}`,
  ),
  TidbCluster: alone(manifest),
  'Operator v2': alone(groups(evenly)),
  'Operator v2 without zones': alone(groups('')),
  'TidbCluster without zones': alone(manifest.replace(/.*topologySpread.*\n/, '')),
  'no PD': alone(`${levels('zone, host')}tidb_servers:\n${hosts(9)}tikv_servers:\n${inZones}`),
  'only stores': alone(`${levels('zone, host')}tikv_servers:\n${inZones}`),
  import: () => imported(display, dumped),
} satisfies Record<string, () => InputFile[]>;

const planPath = 'topology.plan.yaml';

/** The answers of `survive` and `size` for some files, with their chips. */
export function read(files: readonly InputFile[]) {
  const planned = plannedIn(files);
  const { cluster } = planned;
  const survival = toEnd(surviving(describeCluster(cluster, planned.plan), { language: 'en' }));
  const sized = sizeDescribed(cluster, planned.plan, 'en');
  const size = sized;
  const chips = chipsOf(planned, 'en');
  const conditions = [survival, size].flatMap(({ outcome }) => outcome.conditions);
  const measured = size.measureNext.map(({ key }) => key);
  const ranked = rankChips(chips, conditions, ['failures', 'capacity'], measured);
  return { survival, size, ranked };
}

function plannedIn(files: readonly InputFile[]) {
  const { clusters, plans } = openWorkspace(files);
  const [cluster] = clusters;
  assert.ok(cluster);
  return { cluster, plan: plans.get(cluster) };
}

export function chipsIn(files: readonly InputFile[]) {
  return chipsOf(plannedIn(files), 'en');
}

/** The files after a chip is answered: from `given`, or else with the suggestion or the first choice. */
export function answered(files: readonly InputFile[], key: string, given: Record<string, string> = {}) {
  const planned = plannedIn(files);
  const text = files.find(({ path }) => path === planPath)?.text ?? '';
  const answers: Record<string, string> = {};
  for (;;) {
    const next = askPlan(planned, { text, answers, keys: [key], language: 'en' });
    if ('text' in next) {
      const others = files.filter(({ path }) => path !== planPath);
      return { files: [...others, { path: planPath, text: next.text }], text: next.text };
    }
    const { id, suggested, choices, problem, hint = '' } = next.question;
    if (problem !== undefined) return { files, text, problem };
    const usual =
      suggested === 'unknown' ? choices.find(({ value }) => value !== 'unknown')?.value : suggested;
    answers[id] = given[id] ?? usual ?? hint.replace(/.*such as /, '');
  }
}
