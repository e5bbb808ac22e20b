/** Attaches the dumps of a run to the clusters that they describe. */

import { groupBy } from '../base/collections/maps';
import { newFinding } from '../base/findings/finding';
import { message } from '../base/messages/message';
import type { Cluster } from '../input/cluster/cluster';
import type { RunningState, RunningStore, UnmatchedOutput } from '../input/cluster/running';
import { withState } from '../input/formats/pd/apply';
import type { Dump } from '../input/formats/pd/dump';
import { matchStores } from '../input/formats/pd/match';
import { dumpCode, messages } from '../input/formats/pd/messages';
import { stateOf } from '../input/formats/pd/state';
import { mismatchMessage } from '../input/formats/pd/state-gap';
import type { ReadFile } from './files';
import { withoutBases } from './kustomize/lineage';
import { folderOf, resolvePath } from './paths';
import type { PlannedClusters } from './plans';
import { dumpsReach } from './tree/scopes';

/** Applies the dumps to their clusters. All dumps in one folder describe the same cluster. */
export function applyState(
  planned: PlannedClusters,
  dumps: readonly Dump[],
  files: readonly ReadFile[],
): PlannedClusters {
  const folders = groupBy(dumps, ({ path }) => folderOf(path));
  return [...folders].reduce(
    (result, [folder, folderDumps]) => applyFolder(result, folder, folderDumps, files),
    planned,
  );
}

/**
 * Returns the clusters that own a folder of dumps. A cluster owns the folder named `state` next to its topology file,
 * and those dumps apply to no other cluster. Fragments own no folder, and neither do proposals, which do not run yet.
 */
export function clustersBeside(folder: string, clusters: readonly Cluster[]): Cluster[] {
  return clusters.filter(
    ({ path, fragment, base }) => !fragment && base === undefined && folder === resolvePath(path, 'state'),
  );
}

/** Applies the dumps of one folder. Reports them if they match no cluster. */
function applyFolder(
  planned: PlannedClusters,
  folder: string,
  dumps: readonly Dump[],
  files: readonly ReadFile[],
): PlannedClusters {
  const { state, findings } = stateOf(dumps);
  if (state === undefined) return { ...planned, findings: [...planned.findings, ...findings] };
  const wholeClusters = planned.clusters.filter(({ fragment, base }) => !fragment && base === undefined);
  const adjacentClusters = clustersBeside(folder, wholeClusters);
  const candidates =
    adjacentClusters.length > 0
      ? adjacentClusters
      : withoutUnrequestedLayers(
          wholeClusters.filter((cluster) => dumpsReach(folder, cluster, files)),
          files,
        );
  const matchedClusters = new Set(bestMatches(candidates, state));
  const unmatchedOutput = matchedClusters.size === 0 ? unmatchedOutputOf(state) : undefined;
  const plans = new Map(planned.plans);
  const clusters = planned.clusters.map((cluster) => {
    const isUnmatched = unmatchedOutput !== undefined && candidates.includes(cluster);
    if (!matchedClusters.has(cluster) && !isUnmatched) return cluster;
    const updated = isUnmatched ? { ...cluster, unmatchedOutput } : withState(cluster, state);
    const plan = planned.plans.get(cluster);
    if (plan !== undefined) plans.set(updated, plan);
    return updated;
  });
  const matchFindings = (matchedClusters.size > 0 ? [] : candidates.slice(0, 1)).map((cluster) => {
    const { template, args } = unmatchedOutput
      ? mismatchMessage(cluster, unmatchedOutput)
      : message(messages.whichCluster, { count: candidates.length });
    return newFinding(dumpCode.noCluster, 'warning', state.place, template, { args });
  });
  return { clusters, plans, findings: [...planned.findings, ...findings, ...matchFindings] };
}

/** A base and its overlays are read together, but a named folder of dumps is for the one that the user has named. */
function withoutUnrequestedLayers(
  clusters: readonly Cluster[],
  files: readonly ReadFile[],
): readonly Cluster[] {
  const isRequested = ({ path }: Cluster) =>
    files.some((file) => !file.companion && file.parsed.path === path);
  const kept = clusters.filter((one) => !(one.overlay || one.isBase) || isRequested(one));
  return withoutBases(kept.length > 0 ? kept : clusters);
}

function listedStores({ stores, singleStores }: RunningState): readonly RunningStore[] {
  return stores ?? singleStores?.filter(({ state }) => state !== 'Tombstone') ?? [];
}

function unmatchedOutputOf(running: RunningState): UnmatchedOutput | undefined {
  const stores = listedStores(running);
  const areAllUp = stores.every(({ state }) => state === 'Up' || state === 'Tombstone');
  return stores[0] && { path: running.place.block.path, address: stores[0].address, areAllUp };
}

/**
 * Returns the clusters that have the largest number of the dumped stores. Without a dump of the stores, a cluster
 * matches only if it is the only one.
 */
function bestMatches(clusters: readonly Cluster[], state: RunningState): readonly Cluster[] {
  const stores = listedStores(state);
  if (stores.length === 0) return clusters.length === 1 ? clusters : [];
  const matchCounts = clusters.map((cluster) => matchStores(cluster, stores).storeOf.size);
  const maxCount = Math.max(0, ...matchCounts);
  return maxCount === 0 ? [] : clusters.filter((_, index) => matchCounts[index] === maxCount);
}
