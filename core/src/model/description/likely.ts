/**
 * Fills in likely values for the facts that the `import` command did not see in its input. The standing of these
 * facts remains `unknown`, and the assumptions list them.
 */

import { type Message, message, tr } from '../../base/messages/message';
import { type Cluster, type Instance, isTiKV } from '../../input/cluster/cluster';
import { likelyLevels } from '../../input/cluster/likely-levels';
import { statedLabels } from '../../input/formats/operator/domains';
import { countedCopies } from './counted-copies';
import { factSources, type Standings } from './facts';

const messages = {
  replicas: tr('PD’s max-replicas is unknown, and is assumed to be {count}. `{command}` shows it.'),
  levels: tr(
    'PD’s location-labels are unknown, and are assumed to be the labels of the stores: {levels}. `{command}` shows them.',
  ),
  noLevels: tr('PD’s location-labels are unknown. `{command}` shows them.'),
  storeLabels: tr(
    'The labels of the stores are unknown, so PD may keep replicas further apart than is shown here. `{command}` shows them.',
  ),
  nodeLabels: tr(
    'The labels of the stores are unknown, and are assumed to be those of their Kubernetes Nodes. `{command}` shows them.',
  ),
  rules: tr('TiFlash holds Regions, so PD has placement rules that were not given. `{command}` shows them.'),
};

/** Returns the cluster with likely replicas and labels. Returns the same object if none of these is unknown. */
export function likelyCluster(cluster: Cluster, standings: Standings): Cluster {
  const isUnknown = (fact: keyof Standings) => standings[fact] === 'unknown';
  if (!isUnknown('replicas') && !isUnknown('locationLabels') && !isUnknown('storeLabels')) return cluster;
  const replication = { ...cluster.replication };
  const copies = isUnknown('replicas') ? countedCopies(cluster) : undefined;
  // Fewer copies than the default may be a symptom: PD may want more, and lack the stores, the room or the time.
  if (copies !== undefined && copies >= replication.maxReplicas.value)
    replication.maxReplicas = { value: copies, origin: 'derived' };
  const levels = isUnknown('locationLabels') ? likelyLevels(cluster.instances.filter(isTiKV)) : [];
  if (levels.length > 0) replication.locationLabels = { value: levels, origin: 'derived' };
  const instances = isUnknown('storeLabels')
    ? cluster.instances.map((instance) => withNodeLabels(instance, replication.locationLabels.value))
    : cluster.instances;
  return { ...cluster, replication, instances };
}

/** Returns the assumptions on the unknown facts. The cluster must be a result of `likelyCluster`. */
export function unknownFactMessages({ replication, instances }: Cluster, standings: Standings): Message[] {
  const levels = replication.locationLabels.value;
  const hasLabels = instances.some((instance) => isTiKV(instance) && instance.labels.length > 0);
  const templateByFact = [
    ['replicas', messages.replicas],
    ['locationLabels', levels.length > 0 ? messages.levels : messages.noLevels],
    ['storeLabels', hasLabels ? messages.nodeLabels : messages.storeLabels],
    ['rules', messages.rules],
  ] as const;
  const args = { count: replication.maxReplicas.value, levels: levels.join(', ') };
  return templateByFact.flatMap(([fact, template]) =>
    standings[fact] === 'unknown' ? message(template, { ...args, command: factSources[fact] }) : [],
  );
}

/**
 * Gives a TiKV Pod the location labels of its Kubernetes Node, as TiDB Operator does. Returns any other instance
 * unchanged.
 */
function withNodeLabels(instance: Instance, levels: readonly string[]): Instance {
  const labels =
    isTiKV(instance) && instance.host === undefined ? statedLabels(instance.plannedDomains, levels) : [];
  return labels.length === 0 ? instance : { ...instance, labels };
}
