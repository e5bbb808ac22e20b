import { type Message, message, tr } from '../base/messages/message';
import { type Cluster, isTiKV } from '../input/cluster/cluster';
import { whyTooLarge } from '../input/formats/count-limits';
import { overlayProblemOf } from './kustomize/doubts';
import { blockingUnreadFile } from './record/record';
import { templateRefusal } from './unfilled';
import type { Workspace } from './workspace';

const noStores = tr(
  'The import of {path} saw no TiKV. Add the output of `pd-ctl store`, `tiup cluster display` or `kubectl get pods -o wide`.',
);

/**
 * Returns why a cluster cannot be modelled, or undefined if it can. The reasons are: Kustomize would fail, its plan or a dump cannot be
 * read, it was imported from output without stores, it is still a template, or one of its counts is above a limit.
 */
export function unanswerable(cluster: Cluster, workspace: Workspace): Message | undefined {
  const unbuilt = overlayProblemOf(cluster, workspace);
  if (unbuilt !== undefined) return unbuilt;
  const unreadFile = blockingUnreadFile(cluster, workspace);
  if (unreadFile !== undefined) return unreadFile.reason;
  // The cluster was imported from output that showed neither the stores' labels nor any TiKV.
  if (cluster.shown?.unseen.has('store-labels') && !cluster.instances.some(isTiKV))
    return message(noStores, { path: cluster.path });
  return templateRefusal(cluster, workspace) ?? whyTooLarge(cluster);
}
