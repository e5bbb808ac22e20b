/**
 * Handles drifted nodes. A node has drifted if the dumps disagree with both the old and the new file about it, such as
 * a store that only a dump lists. The change leaves such a node as it is.
 */

import { message, tr } from '../../../base/messages/message';
import {
  abandonedStores,
  asRunning,
  isAssumedLeaving,
  isTombstone,
  shownStateOf,
} from '../../../input/cluster/as-running';
import type { Cluster } from '../../../input/cluster/cluster';
import { hasNode, onlyInDumps } from '../../../workspace/proposal/drifted-nodes';
import type { Phase, RefusalKind } from '../runbook';

const risks = {
  unlisted: {
    ...tr(
      'Only the pd-ctl output has {names}. This change plan keeps them, and a restart or an upgrade may skip them. To remove them, add them to the old file.',
    ),
    short: tr('The cluster has {names}, but the files do not'),
  },
  tombstone: {
    ...tr(
      'Both files have {names}, but PD shows Tombstone. This change plan does not count on them. To deploy them again, prune them and take them out of the old file.',
    ),
    short: tr('PD shows {names} as Tombstone'),
  },
  offline: {
    ...tr(
      'The new file keeps {names}, but PD shows Offline and moves their data away. This change plan does not stop that.',
    ),
    short: tr('PD is moving the data away from {names}'),
  },
  taken: {
    ...tr(
      'The store at {names} is Offline and sends no heartbeats. Its address stays taken until it is a Tombstone, so PD refuses a new store there. To start one on that machine now, replace its entry in the new file by one with another `port` and `status_port`.',
    ),
    short: tr('The address {names} stays taken by a removed store'),
  },
  marked: {
    ...tr(
      'The new file keeps {names}, but the old one has `offline: true` there, so they are assumed to be leaving. This change plan does not stop that. If their scale-in was cancelled, give the output of `pd-ctl store` with --state.',
    ),
    short: tr('The old file marks {names} as leaving'),
  },
};

const unlistedPods: RefusalKind = {
  reason: tr(
    'The pd-ctl output has {subject}, and the old manifest does not. Changing the replicas field could remove Pods that this change does not name.',
  ),
  instead: tr(
    'Take the old manifest from `kubectl get -o yaml`. If a failover has added the Pods, end it first. Then save the pd-ctl output again.',
  ),
};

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
  const { after, added, manifests } = runbook.difference;
  const unlisted = onlyInDumps(today);
  const staying = today.instances.filter((instance) => hasNode(after, instance));
  const offline = staying.filter((instance) => shownStateOf(today, instance) === 'Offline');
  // A Pod cannot choose its port, and a store that the change replaces needs no advice.
  const taken = abandonedStores(today).filter(
    (store) =>
      store.host && offline.includes(store) && !added.some(({ host }) => host?.value === store.host?.value),
  );
  const nodesByRisk = [
    [risks.unlisted, unlisted.filter((instance) => !hasNode(after, instance))],
    [risks.tombstone, staying.filter((instance) => isTombstone(today, instance))],
    [risks.taken, taken],
    [
      risks.offline,
      offline.filter((instance) => !isAssumedLeaving(today, instance) && !taken.includes(instance)),
    ],
    [risks.marked, offline.filter((instance) => isAssumedLeaving(today, instance))],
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
