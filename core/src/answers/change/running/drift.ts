/** Nodes on which the dumps contradict both files. No line of the change is about them, so they stay as they are. */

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

/** The stores and PD members that the file lacks. */
function onlyInDumps(today: Cluster): Instance[] {
  const listed = new Set(today.instances);
  return withDumpedMembers(asRunning(today)).instances.filter(
    (one) => !listed.has(one) || today.running?.unlisted.has(one),
  );
}

function isIn({ instances }: Cluster, { id }: Instance): boolean {
  return instances.some((one) => one.id.toLowerCase() === id.toLowerCase());
}

/** What will run after the change: the wanted nodes with those that only a dump has, and without those that are Tombstone. */
export function withDriftedNodes(wanted: Cluster, today: Cluster): Cluster {
  const gone = new Set(today.instances.flatMap((one) => (isTombstone(today, one) ? one.id : [])));
  const staying = onlyInDumps(today).filter((one) => !isIn(wanted, one));
  if (gone.size + staying.length === 0) return wanted;
  // The wanted files have no measured disks, and a measured one does not compare with theirs.
  const likeOthers = (one: Instance): Instance => ({
    ...one,
    resources: wanted.instances.find(({ role }) => role === one.role)?.resources ?? {},
  });
  return {
    ...wanted,
    instances: [...wanted.instances.filter(({ id }) => !gone.has(id)), ...staying.map(likeOthers)],
  };
}

/** For a cluster of which only dumps are known. Its file is the wanted one, so each difference between them is asked for. */
export function withoutDrift(today: Cluster): Cluster {
  const { running } = today;
  return running === undefined
    ? today
    : { ...asRunning(today), running: { ...running, unlisted: new Set() } };
}

/** Names the nodes that have drifted, and refuses to scale Pods whose number is not the manifest's. */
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
