/** Decides how far apart two sites are, and which lines their traffic takes. No other code calculates from `plan.network`'s round trips. */

import { cached } from '../../base/collections/maps';
import { once } from '../../base/collections/remembered';
import { lastValueOf } from '../../base/text/label-path';
import type { Interval } from '../../base/units/quantity';
import type { PlannedLink, PlannedNetwork } from '../../input/formats/plan/network';
import type { Planned } from '../../input/formats/plan/plan';
import { usualRoundTripMs } from '../facts/round-trips';
import { byName, isNamed, namesOf, type Site } from './sites';

/** `host` is the distance within one site. */
export type DistanceLevel = keyof typeof usualRoundTripMs;

export interface Distance {
  readonly level: DistanceLevel;
  readonly roundTripMs: Interval;
  /** True if the plan states no round trip, so that the usual one for `level` counts. */
  readonly isAssumed: boolean;
  /** The figure of the plan that counts, with its position. */
  readonly stated: Planned<'duration'> | undefined;
}

/** A line between two sites, or between two regions. All sites of those regions share it. */
export interface Link extends Distance {
  /** The names of the ends, in alphabetical order. */
  readonly between: readonly [string, string];
  /** The sites at each end, in the order of `between`. */
  readonly ends: readonly [readonly Site[], readonly Site[]];
  /** The bytes per second in each direction. It is never assumed. */
  readonly bandwidth: number | undefined;
  /** The entry of `network.links`, if there is one. */
  readonly entry: PlannedLink | undefined;
}

/** An entry of `network.links` that counts for nothing. */
export interface UnusedEntry {
  readonly entry: PlannedLink;
  /** The ends that name no site. */
  readonly unknown: PlannedLink['between'];
  readonly reason: 'not-two-ends' | 'unknown' | 'equal-ends' | 'repeated';
}

/** One end of a link. `sites` is empty if no site has that name. */
export interface LinkEnd {
  readonly name: string;
  readonly sites: readonly Site[];
}

export interface Links {
  /** Returns the entries of the plan, and a link for each pair of sites that no entry covers, in alphabetical order. */
  readonly all: () => readonly Link[];
  readonly unused: readonly UnusedEntry[];
  /** Returns the link between two ends, also if no entry has them. Undefined if the ends are the same place. */
  readonly between: (one: LinkEnd, other: LinkEnd) => Link | undefined;
  /** Returns the distance of two sites, or that within a site. The narrowest entry with a round trip counts. */
  readonly distance: (one: Site, other: Site) => Distance;
}

type Stated = Pick<Link, 'between' | 'ends'> & { readonly entry: PlannedLink };

/** Returns the links between these sites. */
export function linksOf(sites: readonly Site[], planned: PlannedNetwork | undefined): Links {
  const { stated, unused } = readEntries(sites, planned?.links ?? []);
  const distanceAnew = (one: Site, other: Site, entries: readonly Stated[]): Distance => {
    const level = levelBetween(one, other);
    const entry = entries.find((link) => link.entry.roundTrip && joins(link, one, other))?.entry;
    const given = entry?.roundTrip ?? planned?.[level];
    const { low, mid, high } = given?.value ?? usualRoundTripMs[level];
    return { level, roundTripMs: { low, mid, high }, isAssumed: given === undefined, stated: given };
  };
  const distances = new Map<Site, Map<Site, Distance>>();
  const distance = (one: Site, other: Site) =>
    cached(
      cached(distances, one, () => new Map<Site, Distance>()),
      other,
      () => distanceAnew(one, other, stated),
    );
  const all = once(() => {
    const pairs = sites.flatMap((one, index) => sites.slice(index + 1).map((other) => [one, other] as const));
    // An entry without a round trip takes that of the wider entries, which follow it.
    const entries = stated.flatMap((link, index): Link[] =>
      pairs
        .filter(([one, other]) => joins(link, one, other))
        .slice(0, 1)
        .map(([one, other]) => ({
          bandwidth: link.entry.bandwidth?.value.mid,
          ...link,
          ...distanceAnew(one, other, stated.slice(index)),
        })),
    );
    const others = pairs
      .filter(([one, other]) => !stated.some((link) => joins(link, one, other)))
      .map(
        ([one, other]): Link => ({
          between: [one.name, other.name],
          ends: [[one], [other]],
          bandwidth: undefined,
          entry: undefined,
          ...distance(one, other),
        }),
      );
    return [...entries, ...others].sort(
      ({ between: a }, { between: b }) => byName(a[0], b[0]) || byName(a[1], b[1]),
    );
  });
  const between = (one: LinkEnd, other: LinkEnd): Link | undefined => {
    if (areSameSites(one.sites, other.sites)) return undefined;
    const listed = all().find((link) => hasEnds(link, one, other));
    if (listed !== undefined) return listed;
    const link = lineBetween(one, other);
    const wider = stated.filter((earlier) => widthOf(earlier) >= widthOf(link));
    const [pair] = one.sites.flatMap((a) => other.sites.flatMap((b) => (a === b ? [] : { a, b })));
    return (
      pair && { bandwidth: undefined, entry: undefined, ...link, ...distanceAnew(pair.a, pair.b, wider) }
    );
  };
  return { all, unused, between, distance };
}

/** Returns `region` for sites in different cities, `zone` for other sites, and `host` within one site. */
export function levelBetween(one: Site, other: Site): DistanceLevel {
  if (one === other) return 'host';
  return one.city !== other.city && one.city !== '' && other.city !== '' ? 'region' : 'zone';
}

/** Returns true if bytes from one site to another take this link, in the order of `between`. */
export function leads({ ends }: Pick<Link, 'ends'>, from: Site, to: Site): boolean {
  return from !== to && ends[0].includes(from) && ends[1].includes(to);
}

/** Returns true if the traffic between two sites takes this link, in either direction. */
export function joins(link: Pick<Link, 'ends'>, one: Site, other: Site): boolean {
  return leads(link, one, other) || leads(link, other, one);
}

/** Returns the name of a link in JSON and on the command line, such as `east:west`. */
export function linkName({ between }: Pick<Link, 'between'>): string {
  return between.join(':');
}

/** Returns the sites that a name means, with that name as the labels spell it. */
export function endNamed(sites: readonly Site[], written: string): LinkEnd {
  const named = sites.filter((site) => isNamed(site, written));
  return {
    name: named.flatMap(namesOf).find((name) => byName(name, lastValueOf(written)) === 0) ?? written,
    sites: named,
  };
}

export function areSameSites(one: readonly Site[], other: readonly Site[]): boolean {
  return one.length === other.length && one.every((site) => other.includes(site));
}

function hasEnds({ ends }: Pick<Link, 'ends'>, one: LinkEnd, other: LinkEnd): boolean {
  return [one, other].every(({ sites }) => ends.some((end) => areSameSites(end, sites)));
}

function lineBetween(one: LinkEnd, other: LinkEnd): Pick<Link, 'between' | 'ends'> {
  const [first, second] = byName(one.name, other.name) <= 0 ? [one, other] : [other, one];
  return { between: [first.name, second.name], ends: [first.sites, second.sites] };
}

/** Returns the number of pairs of sites that share a link. */
function widthOf({ ends }: Pick<Link, 'ends'>): number {
  return ends[0].length * ends[1].length;
}

/** Returns the next higher bandwidth that has two digits in bits per second, and is at least 1 Mbit/s. */
export function roundedUpBandwidth(bytesPerSecond: number): number {
  const bits = 8 * bytesPerSecond;
  const step = Math.max(1e6, 10 ** (Math.floor(Math.log10(bits)) - 1));
  return ((Math.floor(bits / step + 1e-9) + 1) * step) / 8;
}

/** Returns the usable entries with their sites, the narrowest first. Of two entries for one pair, the first counts. */
function readEntries(sites: readonly Site[], entries: readonly PlannedLink[]) {
  const stated: Stated[] = [];
  const unused: UnusedEntry[] = [];
  for (const entry of entries) {
    const [one, other, third] = entry.between.map(({ value }) => endNamed(sites, value));
    const unknown = entry.between.filter(({ value }) => endNamed(sites, value).sites.length === 0);
    const ignore = (reason: UnusedEntry['reason']) => unused.push({ entry, unknown, reason });
    if (one === undefined || other === undefined || third) ignore('not-two-ends');
    else if (unknown.length > 0) ignore('unknown');
    else if (areSameSites(one.sites, other.sites)) ignore('equal-ends');
    else if (stated.some((link) => hasEnds(link, one, other))) ignore('repeated');
    else stated.push({ entry, ...lineBetween(one, other) });
  }
  return { stated: stated.sort((a, b) => widthOf(a) - widthOf(b)), unused };
}
