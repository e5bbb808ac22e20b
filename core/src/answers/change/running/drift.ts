/**
 * Handles drifted nodes. A node has drifted if the dumps disagree with both the old and the new file about it, such as
 * a store that only a dump lists. The change leaves such a node as it is.
 */

import { message, tr } from '../../../base/messages/message';
import { asRunning, isTombstone, shownStateOf } from '../../../input/cluster/as-running';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { withDumpedMembers } from '../../../model/description/describe';
import type { Phase, RefusalKind } from '../runbook';

const risks = {
  unlisted: tr(
    'Only the dumps have {names}. This plan keeps them, and a restart or an upgrade may skip them. To remove them, add them to the old file.',
  ),
  tombstone: tr(
    'Both files have {names}, but PD shows Tombstone. This plan does not count on them. To deploy them again, prune them and take them out of the old file.',
  ),
  offline: tr(
    'The new file keeps {names}, but PD shows Offline and moves their data away. This plan does not stop that.',
  ),
};

const unlistedPods: RefusalKind = {
  reason: tr(
    'The dumps have {subject}, and the old manifest does not. A new number of replicas could remove Pods that this change does not name.',
  ),
  instead: tr(
    'Take the old manifest from `kubectl get -o yaml`. If a failover has added the Pods, end it first. Then take new dumps.',
  ),
};

/**
 * Returns the stores and PD members that the dumps have and the file lacks. Such stores are already among
 * `today.instances`, and `running.unlisted` identifies them.
 */
function onlyInDumps(today: Cluster): Instance[] {
  const listed = new Set(today.instances);
  return withDumpedMembers(asRunning(today)).instances.filter(
    (instance) => !listed.has(instance) || today.running?.unlisted.has(instance),
  );
}

function isIn({ instances }: Cluster, { id }: Instance): boolean {
  return instances.some((instance) => instance.id.toLowerCase() === id.toLowerCase());
}

/** Returns the cluster after the change: the wanted nodes, plus nodes that only a dump has, minus Tombstone stores. */
export function withDriftedNodes(wanted: Cluster, today: Cluster): Cluster {
  const tombstoneIds = new Set(
    today.instances.flatMap((instance) => (isTombstone(today, instance) ? instance.id : [])),
  );
  const staying = onlyInDumps(today).filter((instance) => !isIn(wanted, instance));
  if (tombstoneIds.size + staying.length === 0) return wanted;
  // Give a node that only a dump has the resources of a wanted node of its role, because a measured disk is not
  // comparable with the disks in the wanted files.
  const withWantedResources = (instance: Instance): Instance => ({
    ...instance,
    resources: wanted.instances.find(({ role }) => role === instance.role)?.resources ?? {},
  });
  return {
    ...wanted,
    instances: [
      ...wanted.instances.filter(({ id }) => !tombstoneIds.has(id)),
      ...staying.map(withWantedResources),
    ],
  };
}

/**
 * Returns today's cluster as if its file listed every node in the dumps. Use it for a change that has only the dumps
 * and the wanted file. Without an old file there is no drift: every difference between the two is a requested change.
 */
export function withoutDrift(today: Cluster): Cluster {
  const { running } = today;
  return running === undefined
    ? today
    : { ...asRunning(today), running: { ...running, unlisted: new Set() } };
}

/** Adds risks for drifted nodes, and refuses to scale Pods if the dumps have more of them than the manifest. */
export const checkDriftedNodes: Phase = (runbook) => {
  const today = runbook.sides.today.cluster;
  const { after, manifests } = runbook.difference;
  const unlisted = onlyInDumps(today);
  const staying = today.instances.filter((instance) => isIn(after, instance));
  const nodesByRisk = [
    [risks.unlisted, unlisted.filter((instance) => !isIn(after, instance))],
    [risks.tombstone, staying.filter((instance) => isTombstone(today, instance))],
    [risks.offline, staying.filter((instance) => shownStateOf(today, instance) === 'Offline')],
  ] as const;
  for (const [template, nodes] of nodesByRisk)
    if (nodes.length > 0) runbook.risks.push(message(template, { names: runbook.names(nodes) }));
  // The Pods of one set share their name up to the last hyphen.
  const podNamePrefix = (id: string) => id.slice(0, id.lastIndexOf('-'));
  for (const { what, sets, at } of manifests) {
    const scaledPrefixes = new Set(
      what === 'replicas' ? sets.flatMap(({ instances }) => instances.map(podNamePrefix)) : [],
    );
    const extra = unlisted.filter(({ id }) => scaledPrefixes.has(podNamePrefix(id)));
    if (extra.length > 0) runbook.refuse(unlistedPods, runbook.names(extra), {}, at);
  }
};
