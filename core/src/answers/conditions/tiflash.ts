/** Decides whether TiFlash still answers queries after a loss. */

import { tr } from '../../base/messages/message';
import type { PdRule } from '../../engines/placement/model/rule';
import { isForTiflash } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import { factSources } from '../../model/description/facts';
import { domainOf, type Node } from '../../model/description/nodes';
import { holdsRegions } from '../../model/description/stores';
import { defaultTiflashReplicas } from '../../model/description/tiflash/spread';
import { isBucket } from '../../model/results/bucket';
import { type Assumption, shownAssumption } from '../../model/results/verdict';
import { assumedFacts } from './assumptions';
import type { AfterLoss } from './breaches';

/** The number of TiFlash replicas that a table has, and the location labels that keep the replicas apart. */
type Replicas = Pick<PdRule, 'count' | 'locationLabels'>;

const keptApart = [
  tr('The TiFlash replicas are assumed to be set with LOCATION LABELS.'),
  tr('Check in `information_schema.tiflash_replica`.'),
];

/**
 * Returns TiFlash's state after a loss. `nodes` are all TiFlash nodes. The nodes in `possiblyLost` have no known
 * location and may be lost too. The state `if-apart` means that queries work only if the replicas were set with
 * location labels.
 */
export function tiflashAfter(
  described: Description,
  nodes: readonly Node[],
  lost: ReadonlySet<Node>,
  possiblyLost: ReadonlySet<Node>,
  failedDomains: readonly { readonly path: string }[],
): AfterLoss['tiflash'] {
  if (nodes.length === 0) return 'serves';
  // Without the S3 bucket, a query fails at the first uncached file. The contents of the caches are unknown, so assume
  // that queries fail.
  if (failedDomains.some(isBucket)) return 'fails';
  const certainlyLost = nodes.filter((node) => lost.has(node));
  const lostAtWorst = nodes.filter((node) => lost.has(node) || possiblyLost.has(node));
  const replicaSettings = knownReplicas(described) ?? [
    { count: defaultTiflashReplicas, locationLabels: described.levels },
  ];
  if (replicaSettings.some((replicas) => stopsQueries(nodes, certainlyLost, replicas))) return 'fails';
  if (replicaSettings.some((replicas) => stopsQueries(nodes, lostAtWorst, replicas))) return 'unknown';
  // For some tables, no file gives the location labels, so the tests above used assumed labels. To see whether the
  // answer depends on that assumption, test again without labels. `unlabelledReplicas` is the lowest replica count of
  // those tables.
  const count = described.unlabelledReplicas;
  return count !== undefined && stopsQueries(nodes, lostAtWorst, { count, locationLabels: [] })
    ? 'if-apart'
    : 'serves';
}

/** Returns the worst of some states of TiFlash. */
export function worstTiflash(states: readonly AfterLoss['tiflash'][]): AfterLoss['tiflash'] {
  return (['fails', 'unknown', 'if-apart'] as const).find((state) => states.includes(state)) ?? 'serves';
}

/** Returns the assumptions of `tiflashAfter`. `states` has that function's result for each loss. */
export function tiflashAssumptions(
  described: Description,
  states: readonly AfterLoss['tiflash'][],
): Assumption[] {
  return [
    ...(knownReplicas(described) === undefined
      ? [{ sources: ['workload.tables[].tiflash', factSources.rules] }]
      : []),
    ...(states.includes('if-apart')
      ? [
          {
            sources: [factSources.rules],
            shown: shownAssumption('tiflash:labels', keptApart),
          },
        ]
      : []),
    ...assumedFacts(described, 'storeStates'),
  ];
}

/** Returns true if a table has one TiFlash replica, although there is a store for a second. */
export function lacksSecondReplica(described: Description): boolean {
  const stores = described.stores.filter(({ node }) => node.role === 'tiflash');
  return stores.length > 1 && knownReplicas(described)?.some(({ count }) => count === 1) === true;
}

/** Returns the TiFlash replicas from PD's rules, or else from the plan's tables. Undefined if neither has any. */
function knownReplicas({ classes, demand, levels }: Description): readonly Replicas[] | undefined {
  const tiflashRules = classes.flatMap(({ rules }) => rules.filter(isForTiflash));
  if (tiflashRules.length > 0) return tiflashRules;
  const counts = new Set(demand.subject.plan?.workload.tables.flatMap(({ tiflash }) => tiflash?.value || []));
  return counts.size === 0 ? undefined : [...counts].map((count) => ({ count, locationLabels: levels }));
}

/** Returns true if queries fail. A query needs a replica of each of its Regions, and a Compute Node for data in S3. */
function stopsQueries(nodes: readonly Node[], failed: readonly Node[], replicas: Replicas): boolean {
  const computeNodes = nodes.filter((node) => !holdsRegions(node));
  if (computeNodes.length > 0 && computeNodes.every((node) => failed.includes(node))) return true;
  const stores = nodes.filter(holdsRegions);
  const lost = stores.filter((node) => failed.includes(node));
  if (lost.length === 0 || lost.length < Math.min(replicas.count, stores.length)) return false;
  return !keepsReplicaOutside(stores, lost, replicas);
}

/**
 * Returns true if a replica is left outside the lost stores. PD spreads the replicas over as many locations as it
 * can, level by level in the order of `locationLabels`. So a replica is left if, on some level, the lost stores cover
 * fewer locations than the replicas do.
 */
function keepsReplicaOutside(
  stores: readonly Node[],
  lost: readonly Node[],
  { count, locationLabels }: Replicas,
): boolean {
  return locationLabels.some((level, depth) => {
    const isLabelled = ({ labels }: Node) =>
      labels.some(({ key }) => key.toLowerCase() === level.toLowerCase());
    const labelKeys = locationLabels.slice(0, depth + 1);
    const countLocations = (nodes: readonly Node[]) =>
      new Set(nodes.map((node) => labelKeys.map((key) => domainOf(node, key)?.toLowerCase()).join('/'))).size;
    return stores.every(isLabelled) && countLocations(lost) < Math.min(count, countLocations(stores));
  });
}
