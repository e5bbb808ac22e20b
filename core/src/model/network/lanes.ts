/** Decides which links limit the snapshots between stores. The leader of a Region sends its snapshots. */

import { cached } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { type Link, leads, linkName, linksOf } from './links';
import type { Network } from './network';
import { type LocatedNode, type Site, type SiteShare, sharesBySite, sitesOf } from './sites';

/** One direction of a link whose bandwidth is stated. */
export interface Lane {
  readonly between: Link['between'];
  /** In bytes per second. A stated 0 counts as 1, to keep times finite. */
  readonly bandwidth: number;
  /** Returns true if the bytes from one store to another are known to take this lane. Stores are given by their index. */
  readonly carries: (sender: number, target: number) => boolean;
}

/** Returns true if the plan gives some link a bandwidth. */
export function statesBandwidth({ facts }: Network): boolean {
  return facts.plan?.network.links.some(({ bandwidth }) => bandwidth !== undefined) === true;
}

/**
 * Returns the lanes between these stores. During a change, there is a network for each version of the files, and a
 * link may join a site of one version to a site of another. Of the networks that state a link, the last counts.
 */
export function lanesOf(stores: readonly LocatedNode[], network: Network): Lane[] {
  const lanesByLink = new Map<string, Lane[]>();
  for (const { facts } of [network, ...(network.later ?? [])].filter(statesBandwidth)) {
    const own = new Map(facts.nodes.map((node) => [node.id, node]));
    const sites = sitesOf([...facts.nodes, ...stores.filter(({ id }) => !own.has(id))], facts.keys);
    const places = stores.map((store) => sites.of(own.get(store.id) ?? store));
    for (const link of linksOf(sites.all, facts.plan?.network).all()) {
      const { between, bandwidth } = link;
      if (bandwidth === undefined) continue;
      const leadsAlways = (from: number, to: number) =>
        places[from]?.every((one) => places[to]?.every((other) => leads(link, one, other))) === true;
      const lanes = [leadsAlways, (from: number, to: number) => leadsAlways(to, from)].map((carries) => ({
        between,
        bandwidth: Math.max(1, bandwidth),
        carries,
      }));
      lanesByLink.set(linkName(link).toLowerCase(), lanes);
    }
  }
  return [...lanesByLink.values()].flat();
}

/**
 * Returns the least time in ms in which the links carry the repair of lost stores. Each lost store had `bytesEach`, and
 * the targets get equal parts.
 */
export function leastRepairMs(
  network: Network,
  lost: readonly LocatedNode[],
  targets: readonly LocatedNode[],
  bytesEach: number,
): number {
  const { sites, links, facts } = network;
  if (!statesBandwidth(network)) return 0;
  const ids = new Map(facts.nodes.map((node) => [node.id, node]));
  const sitesOfAll = (nodes: readonly LocatedNode[]) =>
    nodes.map((node) => sites.of(ids.get(node.id) ?? node)).flatMap((own) => (own.length === 1 ? own : []));
  const sendersBySite = new Map<Site, SiteShare[]>();
  const senders = sitesOfAll(lost).flatMap((site) =>
    cached(sendersBySite, site, () => sendersFor(network, site)),
  );
  const receivers = sitesOfAll(targets);
  const bytesWhere = (isCarried: (from: Site, to: Site) => boolean) =>
    (bytesEach / Math.max(1, targets.length)) *
    sum(senders.map(({ site, share }) => share * receivers.filter((to) => isCarried(site, to)).length));
  const times = links.all().map((link) => {
    if (link.bandwidth === undefined) return 0;
    const bytes = Math.max(
      bytesWhere((from, to) => leads(link, from, to)),
      bytesWhere((from, to) => leads(link, to, from)),
    );
    return (1000 * bytes) / Math.max(1, link.bandwidth);
  });
  return Math.max(0, ...times);
}

/** Returns where the leaders are of the Regions that have lost a replica at a site. A lost leader has a successor. */
function sendersFor({ regions, leaders }: Network, lostAt: Site): SiteShare[] {
  return sharesBySite(
    regions.flatMap(({ leader, followers, share }) => {
      const voters = leader === lostAt ? followers.filter(({ isVoter }) => isVoter) : [];
      const allowed = voters.filter(({ site }) => leaders.some((one) => one.site === site));
      const successors = allowed.length > 0 ? allowed : voters;
      return [
        [leader, share * followers.filter(({ site }) => site === lostAt).length] as const,
        ...successors.map(({ site }) => [site, share / successors.length] as const),
      ];
    }),
  );
}
