/**
 * Lists how each field of TiDB Operator's objects, in v1 and v2, can be changed in a running cluster. Each row has
 * space-separated patterns of fields and their change class. In a pattern, `**` matches any further path.
 */

import {
  type ChangeClass,
  type ChangeRows,
  findChangeClass,
  neverChanges,
  procedure,
  restart,
} from './change-class';

/**
 * How a field can be changed. Changes of `replicas`, `version`, `volumes` and `config` each have their own runbook
 * steps. `manual` means that Regionwise plans no steps for the change. `source` names the evidence.
 */
export type OperatorClass =
  | ChangeClass
  | { readonly how: 'replicas' | 'version' | 'volumes' | 'config' | 'manual'; readonly source: string };

const podTemplateSource = 'TiDB Operator: pkg/manager/member of v1.6, pkg/reloadable of v2.0';
const startScriptSource = 'TiDB Operator: pkg/manager/member/startscript of v1.6, pkg/configs of v2.0';
const apiTypesSource = 'TiDB Operator: the comments of its API types';

/** Returns patterns that match these fields and everything below them. */
function withSubfields(names: string): string {
  return names.replace(/\S+/g, '$& $&.**');
}

const operatorRows = (): ChangeRows<OperatorClass> => [
  ['replicas', { how: 'replicas', source: apiTypesSource }],
  ['version image baseImage', { how: 'version', source: apiTypesSource }],
  [
    'requests.storage limits.storage storageClaims storageVolumes volumes',
    { how: 'volumes', source: apiTypesSource },
  ],
  [withSubfields('config proxyConfig'), { how: 'config', source: apiTypesSource }],
  [withSubfields('tlsCluster'), procedure('tls', 'docs of TiDB Operator: enable-tls-between-components')],
  ['dataSubDir', neverChanges('files', startScriptSource)],
  ['keyspace', neverChanges('format', startScriptSource)],
  [
    withSubfields(
      'acrossK8s cluster clusterDomain customizedPDServiceName dns pdAddresses preferIPv6 server.ports',
    ),
    neverChanges('identity', startScriptSource),
  ],
  [
    `metadata.annotations.pingcap.com/** metadata.annotations.**pingcap.com/** metadata.labels.app.kubernetes.io/instance
    ${withSubfields(`bootstrapped bootstrapSQLConfigMapName certLayout enablePVCReplace featureGates features mode pdms placement
      podManagementPolicy recoveryMode remoteWorkers statefulSetUpdateStrategy suspendAction syncer
      volumeAttributesClassName`)}`,
    { how: 'manual', source: apiTypesSource },
  ],
  [
    withSubfields(`metadata maxFailoverCount recoverFailover failover evictLeaderTimeout waitLeaderTransferBackTimeout
      gracefulShutdownTimeout spareVolReplaceReplicas scalePolicy schedulePolicies service services pvReclaimPolicy
      enablePVReclaim paused discovery storageClassName storeLabels initializer configUpdateStrategy updateStrategy
      upgradePolicy revisionHistoryLimit minReadySeconds maxSurge bootstrapSQL server.labels overlay.pod.metadata
      overlay.volumeClaims`),
    { how: 'online', source: podTemplateSource },
  ],
  [
    withSubfields(`requests limits resources env envFrom labels annotations template.metadata overlay affinity nodeSelector
      tolerations topologySpreadConstraints schedulerName priorityClassName claims additionalContainers initContainers
      additionalVolumes additionalVolumeMounts imagePullPolicy imagePullSecrets helper timezone setTimeZone dnsConfig
      dnsPolicy hostNetwork serviceAccount automountServiceAccountToken podSecurityContext securityContext privileged
      terminationGracePeriodSeconds lifecycle preStop probes readinessProbe customizedStartupProbe initWaitTime
      startTimeout startScriptVersion startScriptV2FeatureFlags startUpScriptVersion enableDynamicConfiguration
      arguments plugins binlogEnabled logTailer slowLog slowLogTailer separateSlowLog separateRaftLog separateRocksDBLog
      slowLogVolumeName raftLogVolumeName rocksDBLogVolumeName enableNamedStatusPort enableDashboardInternalProxy
      mountClusterClientSecret security tlsClient tlsClientSecretName tlsClientSecretNames sslEnableTiDB
      tokenBasedAuthEnabled`),
    restart(podTemplateSource),
  ],
];

let rowsCache: ChangeRows<OperatorClass> | undefined;

/**
 * Returns a field's class, or undefined if it is unknown. `path` is relative to a component such as `spec.tikv` in
 * v1, to a group's `template.spec` in v2, or to `spec`.
 */
export function operatorClass(path: string): OperatorClass | undefined {
  rowsCache ??= operatorRows();
  return findChangeClass(rowsCache, path);
}
