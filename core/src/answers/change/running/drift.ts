/** Handles drift: nodes on which the dumps contradict both files. The change does not mention them, so they stay. */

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

const morePods: RefusalKind = {
  reason: tr(
    'The dumps have {subject}, and the old manifest does not. A new number of replicas could remove Pods that this change does not name.',
  ),
  instead: tr(
    'Take the old manifest from `kubectl get -o yaml`. If a failover has added the Pods, end it first. Then take new dumps.',
  ),
};

/** Returns the stores and PD members that the dumps have and the file lacks. */
function onlyInDumps(today: Cluster): Instance[] {
  const listed = new Set(today.instances);
  return withDumpedMembers(asRunning(today)).instances.filter(
    (one) => !listed.has(one) || today.running?.unlisted.has(one),
  );
}

function isIn({ instances }: Cluster, { id }: Instance): boolean {
  return instances.some((one) => one.id.toLowerCase() === id.toLowerCase());
}

/** Returns the cluster after the change: the wanted nodes, plus nodes that only a dump has, minus Tombstone stores. */
export function withDriftedNodes(wanted: Cluster, today: Cluster): Cluster {
  const gone = new Set(today.instances.flatMap((one) => (isTombstone(today, one) ? one.id : [])));
  const staying = onlyInDumps(today).filter((one) => !isIn(wanted, one));
  if (gone.size + staying.length === 0) return wanted;
  // Use the resources of a wanted node, because a measured disk is not comparable with the disks in the wanted files.
  const likeOthers = (one: Instance): Instance => ({
    ...one,
    resources: wanted.instances.find(({ role }) => role === one.role)?.resources ?? {},
  });
  return {
    ...wanted,
    instances: [...wanted.instances.filter(({ id }) => !gone.has(id)), ...staying.map(likeOthers)],
  };
}

/** Returns a cluster known only from dumps as it runs. Its file is the wanted file, so every difference is requested. */
export function withoutDrift(today: Cluster): Cluster {
  const { running } = today;
  return running === undefined
    ? today
    : { ...asRunning(today), running: { ...running, unlisted: new Set() } };
}

/** Adds risks for drifted nodes, and refuses to scale Pods if the dumps have more of them than the manifest. */
export const driftedNodes: Phase = (book) => {
  const today = book.sides.today.cluster;
  const { after, manifests } = book.difference;
  const unlisted = onlyInDumps(today);
  const staying = today.instances.filter((one) => isIn(after, one));
  const named = [
    [risks.unlisted, unlisted.filter((one) => !isIn(after, one))],
    [risks.tombstone, staying.filter((one) => isTombstone(today, one))],
    [risks.offline, staying.filter((one) => shownStateOf(today, one) === 'Offline')],
  ] as const;
  for (const [template, nodes] of named)
    if (nodes.length > 0) book.risks.push(message(template, { names: book.names(nodes) }));
  const stemOf = (id: string) => id.slice(0, id.lastIndexOf('-'));
  for (const { what, sets, at } of manifests) {
    const ids = new Set(what === 'replicas' ? sets.flatMap(({ instances }) => instances.map(stemOf)) : []);
    const extra = unlisted.filter(({ id }) => ids.has(stemOf(id)));
    if (extra.length > 0) book.refuse(morePods, book.names(extra), {}, at);
  }
};
