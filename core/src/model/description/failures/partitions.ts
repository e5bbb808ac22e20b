/**
 * Resolves the links in a failure expression, such as `link=z1:z2`, and decides which side of a partition continues.
 * A *side* is a list of failure domains.
 */

import { majority } from '../../../base/facts/majority';
import type { Result } from '../../../base/result';
import type { Cut, CutSide } from '../../network/cuts';
import { linkNamed } from '../../network/link-names';
import { joins, type Link, linkName } from '../../network/links';
import { type Network, withNodesDown } from '../../network/network';
import { byName, nodesAt, type Site } from '../../network/sites';
import type { Node } from '../nodes';
import { asLikely, type FailedDomain } from './failed-domain';
import { listDomains, type NodeLayout, resolveFailure } from './failure-domain';

export type PartitionSide = readonly FailedDomain[];

/** The nodes of a cluster, with its sites and links. */
export interface LinkedLayout extends NodeLayout {
  readonly network: Network;
}

/** A failure expression, divided into its links and the rest. */
export interface LinksAndRest {
  /** The links in alphabetical order, each once. */
  readonly links: readonly Link[];
  /** The other parts, separated by commas. Empty if there are none. */
  readonly rest: string;
}

const linkPrefix = /^\s*link\s*=/i;

/** Returns a link as a failure domain, such as `link=east:west`. */
export function linkPath(link: Pick<Link, 'between'>): string {
  return `link=${linkName(link)}`;
}

/** Takes the links out of a failure expression. Refuses an unknown site, and a cluster with one site. */
export function linksIn(layout: LinkedLayout, expression: string): Result<LinksAndRest> {
  const links = new Map<string, Link>();
  const rest: string[] = [];
  for (const part of expression.split(',')) {
    // A cluster may have a label of that name.
    if (!linkPrefix.test(part) || resolveFailure(layout, part).ok) {
      rest.push(part);
      continue;
    }
    const link = linkNamed(layout.network, part.replace(linkPrefix, ''));
    if (!link.ok) return link;
    links.set(linkName(link.result), link.result);
  }
  const sorted = [...links.values()].sort((a, b) => byName(linkName(a), linkName(b)));
  return { ok: true, result: { links: sorted, rest: rest.join(',') } };
}

/** Returns the sites at each end of a link. If a region contains the other end, the link leads to its other sites. */
function endsOf({ ends: [one, other] }: Link): [Site[], Site[]] {
  const without = (own: readonly Site[], others: readonly Site[]) =>
    own.filter((site) => !(others.includes(site) && others.every((its) => own.includes(its))));
  return [without(one, other), without(other, one)];
}

/** Returns the cut of a link, and the failure domains at its two ends. */
export function cutOfLink(
  layout: LinkedLayout,
  link: Link,
): { readonly cut: Cut; readonly domains: PartitionSide } {
  const [one, other] = endsOf(link);
  const sides = [sideOfSites(layout, one), sideOfSites(layout, other)] as const;
  return { cut: [cutSide(sides[0], one), cutSide(sides[1], other)], domains: sides.flat() };
}

/** Returns the cut between two sides. */
export function cutBetween({ network }: LinkedLayout, from: PartitionSide, to: PartitionSide): Cut {
  const { facts, sites } = network;
  const sideOf = (side: PartitionSide) => {
    const ids = new Set(likelyNodesIn(side).map(({ id }) => id));
    const whole = sites.all.filter((site) => {
      const there = nodesAt(facts.nodes, sites, site);
      return there.length > 0 && there.every(({ id }) => ids.has(id));
    });
    return cutSide(side, whole);
  };
  return [sideOf(from), sideOf(to)];
}

function cutSide(side: PartitionSide, sites: readonly Site[]): CutSide {
  const idsOf = (key: 'nodes' | 'possibleNodes') =>
    new Set(side.flatMap((one) => one[key].map(({ id }) => id)));
  return { ids: idsOf('nodes'), perhaps: idsOf('possibleNodes'), sites };
}

function likelyNodesIn(side: PartitionSide): Node[] {
  return [...new Set(side.flatMap((domain) => asLikely(domain).nodes))];
}

/** Returns the failure domains of some sites. A region whose sites are all among them stands for those. */
export function sideOfSites(layout: LinkedLayout, some: readonly Site[]): PartitionSide {
  const { facts, sites } = layout.network;
  const pathOf = (site: Site) => {
    const steps = [...site.path];
    const means = ([key, value]: readonly [string, string]) =>
      sites.all.filter(({ path }) => byName(path.get(key) ?? '', value) === 0);
    const fitting = steps.filter((step) => means(step).every((one) => some.includes(one)));
    const widest = fitting.find((step) => means(step).length > 1) ?? fitting.at(-1);
    return (widest ? [widest] : steps).map((step) => step.join('=')).join('/');
  };
  return [...new Map(some.map((site) => [pathOf(site), site]))].flatMap(([path, site]) => {
    const resolved = resolveFailure(layout, path);
    if (resolved.ok) return resolved.result;
    // Only the manifests spread these Pods over the zones, so no label says where they are.
    const ids = new Set(nodesAt(facts.nodes, sites, site).map(({ id }) => id));
    const likely = { path, nodes: layout.nodes.filter(({ id }) => ids.has(id)), possibleNodes: [] };
    return { path, nodes: [], possibleNodes: layout.nodes, likely };
  });
}

/**
 * Returns the sites that have no way to the rest once these links are cut, not even through a third site. The rest is
 * the group of sites that continues. With `likely`, guessed zones count for that choice.
 */
export function sitesCutOffBy(
  layout: LinkedLayout,
  links: readonly Link[],
  zones: 'known' | 'likely' = 'known',
): Site[] {
  const { all } = layout.network.sites;
  const isCut = (one: Site, other: Site) => links.some((link) => joins({ ends: endsOf(link) }, one, other));
  const groups: Site[][] = [];
  for (const first of all) {
    if (groups.some((group) => group.includes(first))) continue;
    const group = [first];
    for (const site of group)
      group.push(...all.filter((next) => !group.includes(next) && !isCut(site, next)));
    groups.push(group);
  }
  if (groups.length === 1) return [];
  const sides = groups.map((group) =>
    sideOfSites(layout, group).map((one) => (zones === 'likely' ? asLikely(one) : one)),
  );
  const continuing = groups[continuingSide(layout, sides)] ?? [];
  return all.filter((site) => !continuing.includes(site));
}

/**
 * Returns the index of the side that continues when the cluster is split. Nothing is served without PD's timestamps,
 * so that is the side with PD's majority, provided that it has stores. Otherwise it is a side on which Regions keep a
 * majority, because the loss of that side would be a failure that no file proves. Of equal sides, it is the one with the
 * most stores, and then the one with the earliest node in the files, so that the order of the sides does not matter.
 */
export function continuingSide({ nodes, network }: LinkedLayout, sides: readonly PartitionSide[]): number {
  const countOf = (some: readonly Node[], wanted: Node['role']) =>
    some.filter(({ role }) => role === wanted).length;
  const members = sides.map((side) => [...new Set(side.flatMap((domain) => domain.nodes))]);
  const withPd = members.findIndex(
    (there) => countOf(there, 'tikv') > 0 && countOf(there, 'pd') >= majority(countOf(nodes, 'pd')),
  );
  if (withPd >= 0) return withPd;
  const scores = members.map((there) => {
    const others = new Set(nodes.flatMap((node) => (there.includes(node) ? [] : node.id)));
    const keepsRegions = withNodesDown(network, others).regions.length > 0;
    const firstIndex = Math.min(nodes.length, ...there.map((node) => nodes.indexOf(node)));
    return countOf(there, 'tikv') + (keepsRegions ? nodes.length : 0) - firstIndex / (nodes.length + 1);
  });
  return scores.indexOf(Math.max(...scores));
}

/** Returns all nodes outside a side, as one domain without a name. */
export function restOf({ nodes }: NodeLayout, side: PartitionSide): FailedDomain {
  const outside = (domains: PartitionSide) => {
    const possibleNodes = [...new Set(domains.flatMap((domain) => domain.possibleNodes))].filter(
      (node) => !domains.some((domain) => domain.nodes.includes(node)),
    );
    const excluded = new Set([...domains.flatMap((domain) => domain.nodes), ...possibleNodes]);
    return { path: '', nodes: nodes.filter((node) => !excluded.has(node)), possibleNodes };
  };
  return {
    ...outside(side),
    ...(side.some(({ likely }) => likely) && { likely: outside(side.map(asLikely)) }),
  };
}

/** Returns the fewest and widest failure domains that make up a domain without a name. */
export function namedParts(layout: NodeLayout, unnamed: FailedDomain): PartitionSide {
  const left = new Set(unnamed.nodes);
  return listDomains(layout).flatMap(({ path, nodes }) => {
    if (!nodes.every((node) => left.has(node))) return [];
    const resolved = resolveFailure(layout, path);
    const domains = resolved.ok ? resolved.result : [];
    for (const node of likelyNodesIn(domains)) left.delete(node);
    return domains;
  });
}
