/** Writes small clusters of either TiDB Operator, from the keys that concern their Pods. */

import { stringify } from 'yaml';

export const hostname = 'kubernetes.io/hostname';

const pdConfig = (levels: readonly string[]) =>
  `[replication]\nlocation-labels = ${JSON.stringify(levels)}\n`;

interface Components {
  readonly levels?: readonly string[];
  readonly namespace?: string;
  readonly pd?: object;
  readonly tikv?: object;
  readonly tidb?: object;
  readonly [keyOfSpec: string]: unknown;
}

/** Returns a TidbCluster `db` with 3 PD, 3 TiKV and 2 TiDB that are spread by host name. */
export function componentsFile({ levels = ['host'], namespace, pd, tikv, tidb, ...others }: Components) {
  const stored = { replicas: 3, config: {}, requests: { storage: '100Gi' } };
  const spec = {
    version: 'v8.5.0',
    topologySpreadConstraints: [{ topologyKey: hostname }],
    pd: { ...stored, baseImage: 'pd', config: pdConfig(levels), ...pd },
    tikv: { ...stored, baseImage: 'tikv', ...tikv },
    tidb: { replicas: 2, config: {}, baseImage: 'tidb', ...tidb },
    ...others,
  };
  const metadata = { name: 'db', namespace };
  const manifest = { apiVersion: 'pingcap.com/v1alpha1', kind: 'TidbCluster', metadata, spec };
  return { path: 'db.yaml', text: stringify(manifest, { aliasDuplicateObjects: false }) };
}

export interface Group {
  readonly kind: 'PD' | 'TiKV' | 'TiDB' | 'TiFlash';
  readonly replicas: number;
  /** Further keys of the group's `spec`, its template's `metadata` and `spec`, and the overlay of its Pods. */
  readonly spec?: object;
  readonly metadata?: object;
  readonly pods?: object;
  readonly overlay?: object;
}

/** Returns a cluster `db` of TiDB Operator v2. Its groups are called `g0`, `g1` and so on. */
export function groupsFile(groups: readonly Group[], levels: readonly string[] = ['host']) {
  const apiVersion = 'core.pingcap.com/v1alpha1';
  const volumes = [{ name: 'data', mounts: [{ type: 'data' }], storage: '100Gi' }];
  const objects = groups.map(({ kind, replicas, spec, metadata, pods, overlay }, at) => ({
    apiVersion,
    kind: `${kind}Group`,
    metadata: { name: `g${at}` },
    spec: {
      cluster: { name: 'db' },
      replicas,
      ...spec,
      template: {
        metadata,
        spec: {
          version: 'v8.5.0',
          ...(kind !== 'TiDB' && { volumes }),
          ...(kind === 'PD' && { config: pdConfig(levels) }),
          ...(overlay && { overlay: { pod: overlay } }),
          ...pods,
        },
      },
    },
  }));
  const cluster = { apiVersion, kind: 'Cluster', metadata: { name: 'db' }, spec: {} };
  const texts = [cluster, ...objects].map((one) => stringify(one, { aliasDuplicateObjects: false }));
  return { path: 'db.yaml', text: texts.join('---\n') };
}

/** Returns an overlay's `spec` that spreads the Pods with these labels by host name. */
export function spreadByHost(matchLabels: object, more: object = {}) {
  const common = { maxSkew: 1, topologyKey: hostname, whenUnsatisfiable: 'DoNotSchedule' };
  return { topologySpreadConstraints: [{ ...common, labelSelector: { matchLabels }, ...more }] };
}

/** Returns a group whose Pods are spread by host name. */
export function spreadGroup(kind: Group['kind'], replicas: number): Group {
  return { kind, replicas, overlay: { spec: spreadByHost({ 'pingcap.com/component': kind.toLowerCase() }) } };
}
