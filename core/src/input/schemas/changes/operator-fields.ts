/** Lists how each field of TiDB Operator's objects can be changed, in v1 and v2. */

import { type ChangeClass, lookUp, never, procedure, type Rows, restart } from './change-class';

/**
 * The class of an operator field. The extra kinds have their own steps. `manual` triggers an action that Regionwise
 * does not plan.
 */
export type OperatorClass =
  | ChangeClass
  | { readonly how: 'replicas' | 'version' | 'volumes' | 'config' | 'manual'; readonly source: string };

const templates = 'TiDB Operator: pkg/manager/member of v1.6, pkg/reloadable of v2.0';
const scripts = 'TiDB Operator: pkg/manager/member/startscript of v1.6, pkg/configs of v2.0';
const api = 'TiDB Operator: the comments of its API types';

/** Returns patterns that match these fields and everything below them. */
function trees(names: string): string {
  return names.replace(/\S+/g, '$& $&.**');
}

const operatorRows = (): Rows<OperatorClass> => [
  ['replicas', { how: 'replicas', source: api }],
  ['version image baseImage', { how: 'version', source: api }],
  ['requests.storage limits.storage storageClaims storageVolumes volumes', { how: 'volumes', source: api }],
  [trees('config proxyConfig'), { how: 'config', source: api }],
  [trees('tlsCluster'), procedure('tls', 'docs of TiDB Operator: enable-tls-between-components')],
  ['dataSubDir', never('files', scripts)],
  ['keyspace', never('format', scripts)],
  [
    trees('acrossK8s cluster clusterDomain customizedPDServiceName dns pdAddresses preferIPv6 server.ports'),
    never('identity', scripts),
  ],
  [
    `metadata.annotations.pingcap.com/** metadata.annotations.**pingcap.com/** metadata.labels.app.kubernetes.io/instance
    ${trees(`bootstrapped bootstrapSQLConfigMapName certLayout enablePVCReplace featureGates features mode pdms placement
      podManagementPolicy recoveryMode remoteWorkers statefulSetUpdateStrategy suspendAction syncer
      volumeAttributesClassName`)}`,
    { how: 'manual', source: api },
  ],
  [
    trees(`metadata maxFailoverCount recoverFailover failover evictLeaderTimeout waitLeaderTransferBackTimeout
      gracefulShutdownTimeout spareVolReplaceReplicas scalePolicy schedulePolicies service services pvReclaimPolicy
      enablePVReclaim paused discovery storageClassName storeLabels initializer configUpdateStrategy updateStrategy
      upgradePolicy revisionHistoryLimit minReadySeconds maxSurge bootstrapSQL server.labels overlay.pod.metadata
      overlay.volumeClaims`),
    { how: 'online', source: templates },
  ],
  [
    trees(`requests limits resources env envFrom labels annotations template.metadata overlay affinity nodeSelector
      tolerations topologySpreadConstraints schedulerName priorityClassName claims additionalContainers initContainers
      additionalVolumes additionalVolumeMounts imagePullPolicy imagePullSecrets helper timezone setTimeZone dnsConfig
      dnsPolicy hostNetwork serviceAccount automountServiceAccountToken podSecurityContext securityContext privileged
      terminationGracePeriodSeconds lifecycle preStop probes readinessProbe customizedStartupProbe initWaitTime
      startTimeout startScriptVersion startScriptV2FeatureFlags startUpScriptVersion enableDynamicConfiguration
      arguments plugins binlogEnabled logTailer slowLog slowLogTailer separateSlowLog separateRaftLog separateRocksDBLog
      slowLogVolumeName raftLogVolumeName rocksDBLogVolumeName enableNamedStatusPort enableDashboardInternalProxy
      mountClusterClientSecret security tlsClient tlsClientSecretName tlsClientSecretNames sslEnableTiDB
      tokenBasedAuthEnabled`),
    restart(templates),
  ],
];

let rows: Rows<OperatorClass> | undefined;

/**
 * Returns a field's class, or undefined if unknown. `path` is relative to a component, a group's `template.spec`, or
 * `spec`.
 */
export function operatorClass(path: string): OperatorClass | undefined {
  rows ??= operatorRows();
  return lookUp(rows, path);
}
