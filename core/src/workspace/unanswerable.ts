import type { Message } from '../base/messages/message';
import type { Cluster } from '../input/cluster/cluster';
import { exceededLimits } from '../input/formats/count-limits';
import { unfilled } from './unfilled';
import type { Workspace } from './workspace';

/** Why a cluster cannot be modelled: it is still a template, or one of its counts is above a limit. */
export function unanswerable(cluster: Cluster, workspace: Workspace): Message | undefined {
  return unfilled(cluster, workspace) ?? exceededLimits(cluster)[0]?.message;
}
