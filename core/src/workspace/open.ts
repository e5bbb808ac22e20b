/** Opens the files of one cluster. Each command then says which state of it is judged: today's, or the proposal. */

import type { Result } from '../base/result';
import { asDeployed } from '../input/cluster/as-running';
import type { Cluster } from '../input/cluster/cluster';
import { baseOf } from '../input/cluster/described-in';
import { chooseCluster } from './choose-cluster';
import type { InputFile } from './files';
import type { OpenedCluster } from './proposal/proposal';
import { unanswerable } from './unanswerable';
import { openWorkspace, type Workspace, type WorkspaceOptions } from './workspace';

/** One cluster in its two states. Either may be refused alone, as the proposal is if two scale-out files are alternatives. */
export interface Opened {
  /** All files. `recordOf` and `ignoredValues` tell from it what became of each file, object and key. */
  readonly workspace: Workspace;
  /** The cluster without the scale-out files beside it, and without the stores that its saved state lacks. */
  readonly today: Result<OpenedCluster>;
  /** The cluster with all that its files add. Without such files, it is today's. */
  readonly proposal: Result<OpenedCluster>;
}

/** Reads the files, and returns their only cluster or the one that the options name. */
export function open(files: readonly InputFile[], options: WorkspaceOptions): Opened {
  const workspace = openWorkspace(files, options);
  const inState = (state: 'today' | 'proposed'): Result<OpenedCluster> => {
    const chosen = chooseCluster(workspace, options.cluster, state);
    return chosen.ok ? { ok: true, result: withPlanOf(chosen.result, workspace) } : chosen;
  };
  return {
    workspace,
    get today() {
      return inState('today');
    },
    get proposal() {
      return inState('proposed');
    },
  };
}

/** Returns one cluster of a workspace for an answer, or why it gets none. */
export function openIn(workspace: Workspace, cluster: Cluster): Result<OpenedCluster> {
  const problem = unanswerable(cluster, workspace);
  return problem ? { ok: false, problem } : { ok: true, result: withPlanOf(cluster, workspace) };
}

/** Returns true for a whole cluster that `openIn` does not refuse. */
export function isAnswerable(cluster: Cluster, workspace: Workspace): boolean {
  return !cluster.fragment && openIn(workspace, cluster).ok;
}

/** Returns what runs now. For a scale-out file or another proposal, that is the cluster which it changes. */
export function runningOf({ workspace, cluster }: OpenedCluster): OpenedCluster {
  return withPlanOf(asDeployed(baseOf(cluster, workspace.clusters) ?? cluster), workspace);
}

function withPlanOf(cluster: Cluster, workspace: Workspace): OpenedCluster {
  return { workspace, cluster, plan: workspace.plans.get(cluster) };
}
