/**
 * Describes the fields of TiDB Operator's Kubernetes objects, for hovers in the editor. Source: the CRDs and API
 * types of TiDB Operator 1.6 and 2.
 */
import { type Template, tr } from '../../../base/messages/message';

/** The descriptions, keyed by the last one or two parts of the field's path. */
const meanings: Readonly<Record<string, Template>> = {
  apiVersion: tr('`pingcap.com/v1alpha1` for TiDB Operator 1, `core.pingcap.com/v1alpha1` for 2.'),
  kind: tr('What the object is.'),
  metadata: tr('Name, namespace, labels and annotations.'),
  'metadata.name': tr('The name of the object; Pods are named after it.'),
  'metadata.namespace': tr('The namespace that it lives in.'),
  spec: tr('The desired state.'),
  'spec.version': tr('The version of TiDB for all components that name none of their own.'),
  'spec.pd': tr('PD: places Regions, gives out timestamps.'),
  'spec.tikv': tr('TiKV: stores the rows.'),
  'spec.tidb': tr('TiDB: takes SQL and keeps no data.'),
  'spec.tiflash': tr('TiFlash: columnar replicas for analytics.'),
  'spec.ticdc': tr('TiCDC: carries changes to other systems.'),
  'spec.tiproxy': tr('TiProxy: spreads connections over TiDB.'),
  'spec.pump': tr('Pump of the old binlog; TiCDC takes its place.'),
  'spec.pdms': tr('PD’s services (tso, scheduling) apart from PD.'),
  replicas: tr('How many Pods; each is an instance of the component.'),
  config: tr('The component’s own configuration: TOML in a text, or a map.'),
  baseImage: tr('The image without its tag; the version is appended.'),
  image: tr('The whole image with its tag, instead of baseImage and version.'),
  version: tr('The version of this component; without it the cluster’s.'),
  requests: tr('What the scheduler keeps free for each Pod; `storage` is the size of its volume.'),
  limits: tr('What each Pod may use at most; TiKV and TiDB take their CPU and memory from it.'),
  resources: tr('CPU and memory of each Pod.'),
  storageClassName: tr('The storage class of the volumes; fixed once they are made.'),
  volumeAttributesClassName: tr('Performance class of the volumes.'),
  storageVolumes: tr('More volumes for the component.'),
  storageClaims: tr(
    'The volumes of TiFlash, in the order of its data directories. More may be appended, none removed.',
  ),
  volumes: tr('The volumes of each Pod, with what they are for.'),
  storeLabels: tr(
    'Node labels that TiDB Operator also sets on the stores, in addition to region, zone and host.',
  ),
  maxFailoverCount: tr('Pods that TiDB Operator may add for failed ones; 0 switches failover off.'),
  recoverFailover: tr('Whether Pods that failover added are removed once the failed ones are back.'),
  pvReclaimPolicy: tr(
    'What becomes of a volume whose claim is deleted. `Retain` keeps the data; `Delete` does not.',
  ),
  enablePVReclaim: tr('Whether volumes that no Pod uses any more are given back.'),
  configUpdateStrategy: tr(
    '`RollingUpdate` restarts Pods when the configuration changes; `InPlace` leaves that to you.',
  ),
  statefulSetUpdateStrategy: tr('How a StatefulSet replaces its Pods.'),
  podManagementPolicy: tr('`Parallel` starts and stops Pods at once, `OrderedReady` one after another.'),
  topologySpreadConstraints: tr('How Pods are spread over the failure domains of Kubernetes, such as zones.'),
  topologyKey: tr('The node label whose values are the failure domains.'),
  maxSkew: tr('How many more Pods one domain may have than another.'),
  affinity: tr('On which nodes, and next to which Pods, a Pod may run.'),
  nodeSelector: tr('Labels that a node must carry.'),
  tolerations: tr('Taints of nodes that a Pod tolerates.'),
  schedulerName: tr('The scheduler that places the Pods.'),
  hostNetwork: tr('Pods use the network of their node.'),
  timezone: tr('The time zone inside the Pods.'),
  tlsCluster: tr('TLS between components.'),
  tlsClient: tr('TLS for clients of MySQL.'),
  enableDynamicConfiguration: tr('Lets PD and TiKV take changes of their configuration without a restart.'),
  cluster: tr('The cluster that it belongs to, or joins.'),
  pdAddresses: tr('PD members of another cluster to join.'),
  acrossK8s: tr('The cluster stretches over several Kubernetes clusters.'),
  clusterDomain: tr('The DNS domain of Kubernetes.'),
  paused: tr('TiDB Operator does not touch the object.'),
  recoveryMode: tr('TiDB Operator holds back while a backup is restored.'),
  suspendAction: tr('Stops Pods and keeps their volumes.'),
  helper: tr('The image for small helpers, such as log tailers.'),
  discovery: tr('The Pod by which PD members find each other.'),
  service: tr('How the component is reached.'),
  evictLeaderTimeout: tr('How long TiKV may take to hand over its leaders before a restart.'),
  waitLeaderTransferBackTimeout: tr('How long to wait for leaders to come back after a restart.'),
  separateRaftLog: tr('The volume for Raft’s log: `raftLogVolumeName`.'),
  dataSubDir: tr('The data folder within the volume. After a change, the existing data is no longer found.'),
  terminationGracePeriodSeconds: tr('Seconds that a Pod has to stop.'),
  imagePullPolicy: tr('When images are fetched.'),
  imagePullSecrets: tr('Secrets for the registry of the images.'),
  annotations: tr('Annotations of the Pods.'),
  labels: tr('Labels of the Pods.'),
  template: tr('What each instance of the group is made from.'),
  schedulePolicies: tr('How instances are spread over the failure domains of Kubernetes.'),
  updateStrategy: tr('How a change of the configuration comes into force.'),
  overlay: tr('Changes applied to the generated Pods and volumes.'),
  mode: tr('How the component runs, such as PD’s microservices.'),
  featureGates: tr('Features that are switched on for the cluster.'),
  features: tr('Features that are switched on for the group.'),
  bootstrapSQL: tr('SQL that the first TiDB runs once.'),
  upgradePolicy: tr('Whether components wait for each other in an upgrade.'),
  server: tr('Ports and further labels of the server.'),
  security: tr('TLS and secrets.'),
  storage: tr('The size of the volume.'),
  cpu: tr('Cores: `2`, or `500m` for half of one.'),
  memory: tr('Bytes: `16Gi` is 16 × 1024³.'),
  'cluster.name': tr('The name of the cluster.'),
  'cluster.namespace': tr('The namespace of the cluster.'),
  'service.type': tr(
    '`ClusterIP` inside Kubernetes, `NodePort` on every node, `LoadBalancer` through the cloud’s own.',
  ),
  'tolerations.key': tr('The taint that is tolerated.'),
  'tolerations.operator': tr('`Equal` compares the value, `Exists` any value.'),
  'tolerations.value': tr('The value of the taint.'),
  'tolerations.effect': tr('The taint effect to tolerate. If omitted, all effects are tolerated.'),
  evenlySpread: tr('Spreads the instances evenly over the failure domains below.'),
  topologies: tr('The failure domains, each with its share.'),
  topology: tr('Node labels that make one failure domain.'),
  weight: tr('The share of a failure domain; 1 where nothing is said.'),
  whenUnsatisfiable: tr('`DoNotSchedule` leaves a Pod waiting, `ScheduleAnyway` places it anyway.'),
  'mounts.type': tr('What is on the volume: `data`, for TiKV also its Raft log.'),
  pod: tr('Changes applied to the Pods.'),
  mounts: tr('What the volume is for.'),
};

/**
 * Returns the description for the longest known suffix of a path, so that `spec.version` wins over `version`. A `[]`
 * in the path stands for a list item.
 */
export function operatorMeaning(path: readonly string[]): Template | undefined {
  const keys = path.filter((step) => step !== '[]');
  for (let from = Math.max(0, keys.length - 2); from < keys.length; from++) {
    const suffix = keys.slice(from).join('.');
    // The descriptions under `spec.` are of the top-level `spec`, and not of a nested one such as `template.spec`.
    const isApplicable = from === 0 || !suffix.startsWith('spec.');
    if (isApplicable && Object.hasOwn(meanings, suffix)) return meanings[suffix];
  }
  return undefined;
}
