/** Lays the exchanges between the sites over the links that are left while some are cut. */

import { sum } from '../../base/collections/sum';
import { type Flow, type FlowKind, flowsOf } from './flows';
import { meanRegionsAfterCuts } from './leaders-after-cut';
import type { Reach } from './reach';
import { type Site, sharesBySite } from './sites';

const toStores: readonly FlowKind[] = ['leader', 'point', 'scan'];

/**
 * Returns the flows during the cuts, or undefined if TiDB forwards nothing. A forwarded request and its reply take two
 * links, through a follower of the Region or through a member of PD. Raft's messages are not forwarded.
 */
export function flowsWithDetours({ network, places, origins }: Reach): Flow[] | undefined {
  if (!origins.some(({ isUsed, forwards }) => isUsed && forwards)) return undefined;
  const { reaches, siteOf } = places;
  const regions = meanRegionsAfterCuts(network, places).regions.map((region) => ({
    ...region,
    leader: siteOf(region.leader),
    followers: region.followers.map((follower) => ({ ...follower, site: siteOf(follower.site) })),
  }));
  const members = network.facts.nodes.flatMap((node) =>
    node.role === 'pd' && !node.isDown ? network.sites.of(node).map((site) => [site, 1] as const) : [],
  );
  const followersOf = (leader: Site) =>
    regions.flatMap(({ followers, share, ...region }) =>
      region.leader === leader ? followers.map(({ site }) => [site, share] as const) : [],
    );
  const detoursOf = (
    { from, to, counts }: Flow,
    kinds: readonly FlowKind[],
    proxies: readonly (readonly [Site, number])[],
  ) => {
    const there = origins.filter(({ site }) => site === from);
    const forwarded =
      sum(there.map(({ forwards, weight }) => (forwards ? weight : 0))) /
      sum(there.map(({ weight }) => weight));
    const usable = forwarded > 0 ? proxies.filter(([via]) => reaches(from, via) && reaches(via, to)) : [];
    return sharesBySite(usable).flatMap(({ site, share }) => {
      const part = new Map(kinds.map((kind) => [kind, (counts.get(kind) ?? 0) * forwarded * share]));
      return [
        { from, to: site, counts: part },
        { from: site, to, counts: part },
      ];
    });
  };
  const flows = flowsOf({ ...network, regions });
  const detours = flows
    .filter(({ from, to }) => !reaches(from, to))
    .flatMap((flow) => [
      ...detoursOf(flow, toStores, followersOf(flow.to)),
      ...detoursOf(flow, ['timestamp'], members),
    ]);
  return detours.length === 0
    ? undefined
    : [...flows.filter(({ from, to }) => reaches(from, to)), ...detours];
}
