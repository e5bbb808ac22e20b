/** Whether TiFlash still answers queries after a loss. */

import { isForTiflash } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import { factSources } from '../../model/description/facts';
import { domainOf, type Node } from '../../model/description/nodes';
import { holdsRegions } from '../../model/description/stores';
import { isBucket } from '../../model/results/bucket';
import type { Assumption } from '../../model/results/verdict';
import { assumedFacts } from './assumptions';
import type { AfterLoss } from './breaches';

/** TiDB's documentation recommends two replicas for a table that must stay available. */
const usualReplicas = 2;

/** `nodes` are all TiFlash nodes at that moment. Those in `perhaps` have no known location, and may be lost too. */
export function tiflashAfter(
  cluster: Description,
  nodes: readonly Node[],
  lost: ReadonlySet<Node>,
  perhaps: ReadonlySet<Node>,
  failed: readonly { readonly path: string }[],
): AfterLoss['tiflash'] {
  if (nodes.length === 0) return 'serves';
  // A query fails at the first file that is not cached, and no file says what the caches hold.
  if (failed.some(isBucket)) return 'fails';
  const stops = (isLost: (node: Node) => boolean) =>
    stopsQueries(cluster, nodes, nodes.filter(isLost), fewestReplicas(cluster) ?? usualReplicas);
  if (stops((node) => lost.has(node))) return 'fails';
  return stops((node) => lost.has(node) || perhaps.has(node)) ? 'unknown' : 'serves';
}

/** Returns the facts that `tiflashAfter` takes for granted. */
export function tiflashAssumptions(cluster: Description): Assumption[] {
  return [
    ...(fewestReplicas(cluster) === undefined
      ? [{ sources: ['workload.tables[].tiflash', factSources.rules] }]
      : []),
    ...assumedFacts(cluster, 'storeStates'),
  ];
}

/** Of the table with the fewest TiFlash replicas. Undefined where no rule and no table of the plan has any. */
function fewestReplicas({ classes, demand }: Description): number | undefined {
  const counts = [
    ...classes.flatMap(({ rules }) => rules.filter(isForTiflash).map(({ count }) => count)),
    ...(demand.subject.plan?.workload.tables ?? []).map(({ tiflash }) => tiflash?.value ?? 0),
  ].filter((count) => count > 0);
  return counts.length === 0 ? undefined : Math.min(...counts);
}

/** A query needs one replica of each of its Regions, and a Compute Node where the data is in S3. */
function stopsQueries(
  cluster: Description,
  nodes: readonly Node[],
  failed: readonly Node[],
  replicas: number,
): boolean {
  const compute = nodes.filter((node) => !holdsRegions(node));
  if (compute.length > 0 && compute.every((node) => failed.includes(node))) return true;
  const stores = nodes.filter(holdsRegions);
  const lost = stores.filter((node) => failed.includes(node));
  if (lost.length === 0 || lost.length < Math.min(replicas, stores.length)) return false;
  return replicas < 2 || !cluster.levels.some((level) => keepsReplicaOutside(stores, lost, level));
}

/** PD spreads replicas by the stores' own labels. So one is outside, if all lost stores share a value that another lacks. */
function keepsReplicaOutside(stores: readonly Node[], lost: readonly Node[], level: string): boolean {
  const isLabelled = ({ labels }: Node) =>
    labels.some(({ key }) => key.toLowerCase() === level.toLowerCase());
  const values = (nodes: readonly Node[]) =>
    new Set(nodes.map((node) => domainOf(node, level)?.toLowerCase())).size;
  return stores.every(isLabelled) && values(lost) === 1 && values(stores) > 1;
}
