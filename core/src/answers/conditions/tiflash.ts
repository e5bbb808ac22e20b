/** Decides whether TiFlash still answers queries after a loss. */

import { message, tr } from '../../base/messages/message';
import type { Rule } from '../../engines/placement/model/rule';
import { isForTiflash } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import { factSources } from '../../model/description/facts';
import { domainOf, type Node } from '../../model/description/nodes';
import { holdsRegions } from '../../model/description/stores';
import { usualReplicas } from '../../model/description/tiflash/spread';
import { isBucket } from '../../model/results/bucket';
import type { Assumption } from '../../model/results/verdict';
import { assumedFacts } from './assumptions';
import type { AfterLoss } from './breaches';

/** The TiFlash replicas of some tables, and the labels that keep them apart. */
type Replicas = Pick<Rule, 'count' | 'locationLabels'>;

const keptApart = tr('the TiFlash replicas are set with LOCATION LABELS');

/**
 * Returns TiFlash's state after a loss. `nodes` are all TiFlash nodes. The nodes in `perhaps` have no known location
 * and may be lost too.
 */
export function tiflashAfter(
  cluster: Description,
  nodes: readonly Node[],
  lost: ReadonlySet<Node>,
  perhaps: ReadonlySet<Node>,
  failed: readonly { readonly path: string }[],
): AfterLoss['tiflash'] {
  if (nodes.length === 0) return 'serves';
  // Without the S3 bucket a query fails at the first uncached file, and the contents of the caches are unknown.
  if (failed.some(isBucket)) return 'fails';
  const certain = nodes.filter((node) => lost.has(node));
  const worst = nodes.filter((node) => lost.has(node) || perhaps.has(node));
  const all = knownReplicas(cluster) ?? [{ count: usualReplicas, locationLabels: cluster.levels }];
  if (all.some((replicas) => stopsQueries(nodes, certain, replicas))) return 'fails';
  if (all.some((replicas) => stopsQueries(nodes, worst, replicas))) return 'unknown';
  const count = cluster.unlabelledReplicas;
  return count !== undefined && stopsQueries(nodes, worst, { count, locationLabels: [] })
    ? 'if-apart'
    : 'serves';
}

/** Returns the assumptions of `tiflashAfter`. `states` are its results for the losses. */
export function tiflashAssumptions(
  cluster: Description,
  states: readonly AfterLoss['tiflash'][],
): Assumption[] {
  return [
    ...(knownReplicas(cluster) === undefined
      ? [{ sources: ['workload.tables[].tiflash', factSources.rules] }]
      : []),
    ...(states.includes('if-apart') ? [{ sources: [factSources.rules], clause: message(keptApart) }] : []),
    ...assumedFacts(cluster, 'storeStates'),
  ];
}

/** Returns the TiFlash replicas from PD's rules, or else from the plan's tables. Undefined if neither has any. */
function knownReplicas({ classes, demand, levels }: Description): readonly Replicas[] | undefined {
  const ruled = classes.flatMap(({ rules }) => rules.filter(isForTiflash));
  if (ruled.length > 0) return ruled;
  const counts = new Set(demand.subject.plan?.workload.tables.flatMap(({ tiflash }) => tiflash?.value || []));
  return counts.size === 0 ? undefined : [...counts].map((count) => ({ count, locationLabels: levels }));
}

/** Returns true if queries fail. A query needs a replica of each of its Regions, and a Compute Node for data in S3. */
function stopsQueries(nodes: readonly Node[], failed: readonly Node[], replicas: Replicas): boolean {
  const compute = nodes.filter((node) => !holdsRegions(node));
  if (compute.length > 0 && compute.every((node) => failed.includes(node))) return true;
  const stores = nodes.filter(holdsRegions);
  const lost = stores.filter((node) => failed.includes(node));
  if (lost.length === 0 || lost.length < Math.min(replicas.count, stores.length)) return false;
  return !keepsReplicaOutside(stores, lost, replicas);
}

/**
 * Returns true if a replica is left outside the lost stores. PD spreads replicas over as many locations as it can, by
 * the rule's labels in order and by the stores' own label values. So a replica is left if, on some level, the lost
 * stores cover fewer locations than the replicas do.
 */
function keepsReplicaOutside(
  stores: readonly Node[],
  lost: readonly Node[],
  { count, locationLabels }: Replicas,
): boolean {
  return locationLabels.some((level, depth) => {
    const isLabelled = ({ labels }: Node) =>
      labels.some(({ key }) => key.toLowerCase() === level.toLowerCase());
    const path = locationLabels.slice(0, depth + 1);
    const places = (nodes: readonly Node[]) =>
      new Set(nodes.map((node) => path.map((key) => domainOf(node, key)?.toLowerCase()).join('/'))).size;
    return stores.every(isLabelled) && places(lost) < Math.min(count, places(stores));
  });
}
