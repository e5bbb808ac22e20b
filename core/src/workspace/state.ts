/** Attaches the dumps of a run to the clusters that they describe. */

import { groupBy } from '../base/collections/maps';
import { newFinding } from '../base/findings/finding';
import type { Cluster } from '../input/cluster/cluster';
import type { RunningState } from '../input/cluster/running';
import { withState } from '../input/formats/pd/apply';
import type { Dump } from '../input/formats/pd/dump';
import { matchStores } from '../input/formats/pd/match';
import { dumpCode, messages } from '../input/formats/pd/messages';
import { stateOf } from '../input/formats/pd/state';
import { folderOf, resolvePath } from './paths';
import type { PlannedClusters } from './plans';

/** Applies the dumps to their clusters. All dumps in one folder describe the same cluster. */
export function applyState(planned: PlannedClusters, dumps: readonly Dump[]): PlannedClusters {
  const folders = groupBy(dumps, ({ path }) => folderOf(path));
  return [...folders].reduce((before, [folder, theirs]) => applyOne(before, folder, theirs), planned);
}

/** Returns the whole clusters whose `state` folder is `folder`. Its dumps then apply to no other cluster. */
export function clustersBeside(folder: string, clusters: readonly Cluster[]): Cluster[] {
  return clusters.filter(({ path, fragment }) => !fragment && folder === resolvePath(path, 'state'));
}

function applyOne(planned: PlannedClusters, folder: string, dumps: readonly Dump[]): PlannedClusters {
  const { state, findings } = stateOf(dumps);
  if (state === undefined) return { ...planned, findings: [...planned.findings, ...findings] };
  const whole = planned.clusters.filter(({ fragment }) => !fragment);
  const beside = clustersBeside(folder, whole);
  const candidates = beside.length > 0 ? beside : whole;
  // A scale-out file does not take the dumps away from its base.
  const bases = candidates.filter(({ kind }) => kind !== 'tiup-scale-out');
  const theirs = new Set([
    ...clustersOf(candidates, state),
    ...(bases.length < candidates.length ? clustersOf(bases, state) : []),
  ]);
  const plans = new Map(planned.plans);
  const clusters = planned.clusters.map((cluster) => {
    if (!theirs.has(cluster)) return cluster;
    const running = withState(cluster, state);
    const plan = planned.plans.get(cluster);
    if (plan !== undefined) plans.set(running, plan);
    return running;
  });
  const args = { count: whole.length };
  const stray = newFinding(dumpCode.noCluster, 'warning', state.place, messages.noCluster, { args });
  const others = theirs.size > 0 || whole.length === 0 ? [] : [stray];
  return { clusters, plans, findings: [...planned.findings, ...findings, ...others] };
}

/** Returns the clusters that match the most dumped stores. If no stores are dumped, returns the only cluster, if any. */
function clustersOf(clusters: readonly Cluster[], { stores }: RunningState): readonly Cluster[] {
  if (stores === undefined) return clusters.length === 1 ? clusters : [];
  const matches = clusters.map((cluster) => matchStores(cluster, stores).storeOf.size);
  const most = Math.max(0, ...matches);
  return most === 0 ? [] : clusters.filter((_, index) => matches[index] === most);
}
