/** Manifests of both generations of TiDB Operator, and named edits of them. */
import { stringify } from 'yaml';
import type { Json } from '#core/base/text/json/value';
import { mergePatch } from '#core/model/difference/kubectl-objects';
import type { InputFile } from '#core/workspace/files';

/** Objects by `Kind name`, without the fields that this key gives. An edit is a merge patch of them. */
export type Manifests = Readonly<Record<string, Json>>;

export interface Generation {
  readonly base: Manifests;
  /** Each has a plan from `base`. */
  readonly planned: Readonly<Record<string, Manifests>>;
  /** We know no safe procedure for these. */
  readonly unknown: Readonly<Record<string, Manifests>>;
}

/** With all that a shell or JSON could take for its own. */
export const secrets = {
  ORDERS_TIKV_CONFIG_SECURITY_ENCRYPTION_MASTER_KEY_KEY_ID: 'hush-kms',
  ORDERS_TIKV_ENV_AWS_SECRET_ACCESS_KEY: 'hush "a" \'b\' \\c $HOME `id` &\nsecond line\n',
  ORDERS_TIDB_ENV_DB_PASSWORD: 'hush-new',
  OLD_ORDERS_TIDB_ENV_DB_PASSWORD: 'hush-old',
  TIDBMONITOR_WATCH_GRAFANA_PASSWORD: 'hush"$grafana\\',
  TIKVGROUP_KV_CONFIG_SECURITY_ENCRYPTION_MASTER_KEY_KEY_ID: 'hush-kms',
};

const zone = 'topology.kubernetes.io/zone';
const pdConfig = `[replication]\nlocation-labels = ["${zone}", "kubernetes.io/hostname"]\n`;
const tikvConfig = (cache: string, more = '') =>
  `[storage.block-cache]\ncapacity = "${cache}"\n[security.encryption.master-key]\ntype = "kms"\nkey-id = "hush-kms"\n${more}`;
const claim = (storage: string) => ({ resources: { requests: { storage } } });
const accessKey = { name: 'AWS_SECRET_ACCESS_KEY', value: secrets.ORDERS_TIKV_ENV_AWS_SECRET_ACCESS_KEY };
const orders = (spec: Json) => ({ 'TidbCluster orders': { spec } });

export const v1: Generation = {
  base: orders({
    version: 'v8.5.0',
    configUpdateStrategy: 'RollingUpdate',
    topologySpreadConstraints: [{ topologyKey: zone }],
    pd: { replicas: 3, requests: { storage: '20Gi' }, config: pdConfig },
    tikv: {
      replicas: 6,
      requests: { memory: '32Gi', storage: '1Ti' },
      env: [accessKey],
      config: tikvConfig('12GiB'),
    },
    tidb: { replicas: 2, env: [{ name: 'DB_PASSWORD', value: 'hush-old' }], config: 'token-limit = 1500\n' },
    tiflash: { replicas: 2, storageClaims: [claim('500Gi')] },
  }),
  planned: {
    'more TiKV': orders({ tikv: { replicas: 9 } }),
    'fewer TiDB': orders({ tidb: { replicas: 1 } }),
    'more PD': orders({ pd: { replicas: 5 } }),
    upgrade: orders({ version: 'v8.5.1' }),
    'version of TiDB': orders({ tidb: { version: 'v8.5.2' } }),
    'block cache beside a key': orders({ tikv: { config: tikvConfig('14GiB') } }),
    'store label': orders({ tikv: { config: tikvConfig('12GiB', '[server.labels]\ndisk = "nvme"\n') } }),
    'variable beside a secret': orders({
      tikv: { env: [accessKey, { name: 'GODEBUG', value: `it's \${HOME} \\ \u202e` }] },
    }),
    'new password': orders({ tidb: { env: [{ name: 'DB_PASSWORD', value: 'hush-new' }] } }),
    'setting in place': orders({
      configUpdateStrategy: null,
      tidb: { config: 'token-limit = 2000\n[security]\ndisconnect-on-expired-password = false\n' },
    }),
    'setting of PD': orders({ pd: { config: `${pdConfig}[schedule]\nleader-schedule-limit = 8\n` } }),
    'larger volume': orders({ tikv: { requests: { storage: '2Ti' } } }),
    'second volume': orders({ tiflash: { storageClaims: [claim('500Gi'), claim('100Gi')] } }),
    'time zone': orders({ timezone: 'Asia/Shanghai' }),
    'other default': orders({ imagePullPolicy: 'Always', pd: { maxFailoverCount: 0 } }),
    metadata: { 'TidbCluster orders': { metadata: { labels: { team: 'db' }, annotations: { note: 'x' } } } },
    'TiCDC without Pods': orders({ ticdc: { replicas: 0 } }),
    'first TiCDC': orders({ ticdc: { replicas: 2, config: 'gc-ttl = 3600\n' } }),
    'other TiCDC': orders({ ticdc: { replicas: 2, config: 'gc-ttl = 7200\n' } }),
    'TiFlash to zero with new requests': orders({ tiflash: { replicas: 0, requests: { cpu: '4' } } }),
    'no TiFlash': orders({ tiflash: null }),
    'second TidbCluster': {
      'TidbCluster big': {
        spec: {
          version: 'v8.5.0',
          cluster: { name: 'orders' },
          tikv: { replicas: 3, requests: { storage: '1Ti' } },
          tidb: { replicas: 2 },
        },
      },
    },
    monitor: {
      'TidbMonitor watch': {
        spec: {
          clusters: [{ name: 'orders' }],
          prometheus: { version: 'v2.27.1' },
          grafana: { password: secrets.TIDBMONITOR_WATCH_GRAFANA_PASSWORD },
          initializer: { version: 'v8.5.0' },
          reloader: { version: 'v1.0.1' },
        },
      },
    },
  },
  unknown: {
    recoveryMode: orders({ recoveryMode: true }),
    podManagementPolicy: orders({ tikv: { podManagementPolicy: 'OrderedReady' } }),
    'force-upgrade': {
      'TidbCluster orders': { metadata: { annotations: { 'tidb.pingcap.com/force-upgrade': 'true' } } },
    },
  },
};

const template = (spec: Json) => ({ spec: { template: { spec } } });
const data = (storage: string) => [{ name: 'data', mounts: [{ type: 'data' }], storage }];
const group = (replicas: number, spec: object) => ({
  spec: { cluster: { name: 'orders' }, replicas, template: { spec: { version: 'v8.5.0', ...spec } } },
});
const upgraded = template({ version: 'v8.5.1' });

export const v2: Generation = {
  base: {
    'Cluster orders': { spec: { upgradePolicy: 'Default' } },
    'PDGroup pd': group(3, { config: pdConfig, volumes: data('20Gi') }),
    'TiKVGroup kv': group(6, { config: tikvConfig('12GiB'), volumes: data('1Ti') }),
    'TiDBGroup db': group(2, { updateStrategy: { config: 'HotReload' } }),
  },
  planned: {
    'more PD': { 'PDGroup pd': { spec: { replicas: 5 } } },
    'fewer TiKV': { 'TiKVGroup kv': { spec: { replicas: 4 } } },
    upgrade: { 'PDGroup pd': upgraded, 'TiKVGroup kv': upgraded, 'TiDBGroup db': upgraded },
    'block cache beside a key': { 'TiKVGroup kv': template({ config: tikvConfig('14GiB') }) },
    'setting without a reload': { 'TiDBGroup db': template({ config: 'token-limit = 2000\n' }) },
    resources: { 'TiDBGroup db': template({ resources: { cpu: '8', memory: '16Gi' } }) },
    'larger volume': { 'TiKVGroup kv': template({ volumes: data('2Ti') }) },
    policies: { 'Cluster orders': { spec: { upgradePolicy: 'NoConstraints', revisionHistoryLimit: 5 } } },
    'first TiFlash': { 'TiFlashGroup olap': group(2, { volumes: data('500Gi') }) },
    'group without Pods': { 'TiDBGroup spare': group(0, {}) },
    'other group of TiDB': { 'TiDBGroup next': group(3, {}) },
  },
  unknown: { port: { 'PDGroup pd': template({ server: { ports: { peer: { port: 2390 } } } }) } },
};

/** The objects after these edits, as they stand in a file. */
export function objectsOf(
  base: Manifests,
  edits: readonly Manifests[],
  namespace: string | null = 'shop',
): Json[] {
  return Object.entries(edits.reduce<Json>(mergePatch, base) ?? {}).map(([key, object]) => {
    const [kind = '', name = ''] = key.split(' ');
    const apiVersion = `${kind.startsWith('Tidb') ? '' : 'core.'}pingcap.com/v1alpha1`;
    return [{ apiVersion, kind, metadata: { name, namespace } }, object].reduce(mergePatch, {});
  });
}

export function yamlOf(objects: readonly Json[]): string {
  return objects.map((object) => stringify(object, { aliasDuplicateObjects: false })).join('---\n');
}

/** One side of a change. */
export function filesOf(text: string): InputFile[] {
  return [
    { path: 'cluster.yaml', text },
    { path: 'cluster.plan.yaml', text: 'workload: { data: 5 GB }\n' },
  ];
}
