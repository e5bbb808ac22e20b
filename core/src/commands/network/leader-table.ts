/** Compares the places for the leaders: what the application would wait if TiKV's and PD's leaders were at each site. */

import { type SiteLoss, worstSiteLoss } from '../../answers/network/site-loss';
import { maxListedSites } from '../../answers/network/site-waits';
import { once } from '../../base/collections/remembered';
import { rulesOfLeadersEdit } from '../../generate/reshape/leaders';
import { describeCluster } from '../../model/description/describe';
import { type Network, withLeadersAt } from '../../model/network/network';
import type { Site } from '../../model/network/sites';
import { isServing, meanWaitsOf, type Waits } from '../../model/network/waits';
import { type OpenedCluster, proposalOf } from '../../workspace/proposal/proposal';

/** The mean waits of the application, which stays where it is today. */
export interface LeaderRow extends Waits {
  readonly network: Network;
  /** Returns the waits after the worst loss of a site that service survives. */
  readonly afterLoss: () => SiteLoss | undefined;
}

export interface SiteLeaderRow extends LeaderRow {
  readonly site: Site;
  /** The place for the edit `leaders`, such as `zone=z1`. */
  readonly place: string;
}

export interface LeaderTable {
  /** The leaders where they are. */
  readonly today: LeaderRow;
  /** Each site that has voters, the fastest write first. It is empty with one site, or with too many to list. */
  readonly sites: readonly SiteLeaderRow[];
}

/**
 * Returns the table, or undefined if nothing is served. A row has the rules that the edit `leaders` would write. Where
 * that edit does not apply, the replicas stay in place. `network` may be the cluster's network with nodes down.
 */
export function leaderTableOf(
  { workspace, cluster, plan }: OpenedCluster,
  network = describeCluster(cluster, plan).network,
): LeaderTable | undefined {
  if (!isServing(network)) return undefined;
  const rowOf = (one: Network): LeaderRow => ({
    network: one,
    ...meanWaitsOf(one),
    afterLoss: once(() => worstSiteLoss(describeCluster(cluster, plan), one)),
  });
  const { all } = network.sites;
  const proposal = once(() => ({ ...proposalOf(workspace, cluster), plan }));
  const sites = (all.length > 1 && all.length <= maxListedSites ? all : []).flatMap((site) => {
    const place = placeOf(site);
    const moved = withLeadersAt(network, site, rulesOfLeadersEdit(proposal(), place));
    const leads = isServing(moved) && moved.leaders.every((leader) => leader.site === site);
    return leads ? { site, place, ...rowOf(moved) } : [];
  });
  // Sums of shares differ in their last digits, and that must not decide between equal sites.
  const rounded = (ms: number) => Math.round(1e6 * ms);
  return {
    today: rowOf(network),
    sites: sites.sort(
      (a, b) => rounded(a.writeMs) - rounded(b.writeMs) || rounded(a.readMs) - rounded(b.readMs),
    ),
  };
}

/** Returns the label that names a site, or else its whole path. */
function placeOf({ name, path }: Site): string {
  const own = [...path].findLast(([, value]) => value === name);
  return (own ? [own] : [...path]).map((label) => label.join('=')).join('/');
}
