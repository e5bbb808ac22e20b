/** Small clusters of both generations of TiDB Operator, with a choice of volumes and scheduling. */
import type { JsonObject } from '#core/base/text/json/value';
import { objectsOf, yamlOf } from './manifest-pairs';

export const zone = 'topology.kubernetes.io/zone';

export interface Pods {
  readonly storageClassName?: string | undefined;
  /** The fields of a Pod's spec, for all components. */
  readonly pod?: JsonObject;
  /** The zones in the `schedulePolicies` of the groups, one letter each. */
  readonly policy?: string;
  readonly tikv?: number;
  readonly pd?: number;
  readonly tiflash?: number;
}

export const inPool = (pool: string) => ({ nodeSelector: { pool } });

export const requiring = (key: string, operator: string, ...values: string[]) => ({
  affinity: {
    nodeAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: {
        nodeSelectorTerms: [{ matchExpressions: [{ key, operator, values }] }],
      },
    },
  },
});

const config = `[replication]\nlocation-labels = ["${zone}", "kubernetes.io/hostname"]\n`;

export function tidbCluster({ storageClassName, pod, tikv = 3, pd = 3, tiflash = 0 }: Pods): string {
  const [named, requests] = [{ storageClassName: storageClassName ?? null }, { storage: '100Gi' }];
  const claim = { ...(storageClassName && named), resources: { requests } };
  const spec = {
    version: 'v8.5.0',
    ...pod,
    pd: { replicas: pd, ...named, requests, config },
    tikv: { replicas: tikv, ...named, requests },
    tidb: { replicas: 2 },
    tiflash: tiflash === 0 ? null : { replicas: tiflash, storageClaims: [claim] },
  };
  return yamlOf(objectsOf({ 'TidbCluster orders': { spec } }, [], null));
}

/** TiDB Operator v1 adds the selector of a spread itself. In an overlay of v2, a spread without one counts no Pod. */
function withSelectors(pod: JsonObject, component: string): JsonObject {
  const spreads = pod.topologySpreadConstraints;
  if (!Array.isArray(spreads)) return pod;
  const labelSelector = { matchLabels: { 'pingcap.com/component': component } };
  const topologySpreadConstraints = spreads.map((spread) => ({
    ...spread,
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector,
  }));
  return { ...pod, topologySpreadConstraints };
}

export function groups({ storageClassName, pod, policy, tikv = 3, pd = 3, tiflash = 0 }: Pods): string {
  const volumes = [
    {
      name: 'data',
      mounts: [{ type: 'data' }],
      storage: '100Gi',
      ...(storageClassName && { storageClassName }),
    },
  ];
  const topologies = [...(policy ?? '')].map((name) => ({ topology: { [zone]: name } }));
  const group = (component: string, replicas: number, spec: JsonObject) => ({
    spec: {
      cluster: { name: 'orders' },
      replicas,
      schedulePolicies: policy ? [{ type: 'EvenlySpread', evenlySpread: { topologies } }] : null,
      template: {
        spec: {
          version: 'v8.5.0',
          overlay: pod ? { pod: { spec: withSelectors(pod, component) } } : null,
          ...spec,
        },
      },
    },
  });
  const objects = {
    'Cluster orders': { spec: { upgradePolicy: 'Default' } },
    'PDGroup pd': group('pd', pd, { volumes, config }),
    'TiKVGroup kv': group('tikv', tikv, { volumes }),
    'TiDBGroup db': group('tidb', 2, {}),
    ...(tiflash > 0 && { 'TiFlashGroup olap': group('tiflash', tiflash, { volumes }) }),
  };
  return yamlOf(objectsOf(objects, [], null));
}

const local = { storageClassName: 'local-storage', tiflash: 2 };

/** Pairs of manifests whose plans have all commands of a move between them. */
export const moves = {
  'v1: another pool': [
    tidbCluster({ ...local, pod: inPool('a') }),
    tidbCluster({ ...local, pod: inPool('b') }),
  ],
  'v2: another pool': [groups({ ...local, pod: inPool('a') }), groups({ ...local, pod: inPool('b') })],
  'v2: a new policy': [groups(local), groups({ ...local, policy: 'abc' })],
} as const;
