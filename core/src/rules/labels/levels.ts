/** Helpers that several rules use to query the location levels. */

import { survivesAnyOneDomain } from '../../answers/judge/by-counts';
import type { Cluster } from '../../input/cluster/cluster';
import type { RuleContext } from '../context';
import { firstSplittingLevel, type LevelWithDomains } from '../locations';
import { findSetting, isTiUP } from '../settings';

/** Returns the index of the isolation level among the levels, or undefined if it is unset or not one of them. */
export function isolationIndex(cluster: Cluster, context: RuleContext): number | undefined {
  const wanted = cluster.replication.isolationLevel.value;
  const index = context.locations.levels.findIndex(({ name }) => name === wanted);
  return wanted === '' || index < 0 ? undefined : index;
}

/**
 * Returns true if the labels in the file determine where copies go: all stores have all levels, and DR auto-sync is
 * off. Returns false on Kubernetes, where label values come from the Nodes and are not in the manifest.
 */
export function placedByLabels(cluster: Cluster, context: RuleContext): boolean {
  const { locations, tikv } = context;
  if (!isTiUP(cluster) || tikv.length === 0) return false;
  return locations.levels.length > 0 && locations.complete && !usesDrAutoSync(cluster, context);
}

/** Returns true if kubectl shows the Node of every TiKV Pod, and the labels of those Nodes determine where copies go. */
export function placedByNodes(cluster: Cluster, context: RuleContext): boolean {
  const listed = cluster.kubernetes?.listedPods;
  return (
    listed !== undefined &&
    context.tikv.every(({ id }) => listed.get(id)?.nodeLabels) &&
    context.locations.complete &&
    !usesDrAutoSync(cluster, context)
  );
}

/** Returns the coarsest level that has several failure domains. Returns undefined unless `placedByLabels` is true. */
export function topPlacementLevel(cluster: Cluster, context: RuleContext): LevelWithDomains | undefined {
  return placedByLabels(cluster, context) ? firstSplittingLevel(context.locations) : undefined;
}

/** Returns the `topPlacementLevel` if every Region keeps its quorum after the loss of any one of that level's domains. */
export function survivedLevel(cluster: Cluster, context: RuleContext): LevelWithDomains | undefined {
  const top = topPlacementLevel(cluster, context);
  return top && survivesAnyOneDomain(top.domains, cluster.replication.maxReplicas.value) ? top : undefined;
}

/**
 * Returns true if DR auto-sync, the only replication mode besides `majority`, is on. It has its own placement rules,
 * which override `max-replicas`.
 */
export function usesDrAutoSync(cluster: Cluster, context: RuleContext): boolean {
  return findSetting(cluster, context, 'pd', 'replication-mode.replication-mode').some(
    ({ value }) => value?.kind === 'scalar' && value.text !== 'majority',
  );
}
