/** Reads the names of links that users type, and says what is wrong with a name or with an entry of `network.links`. */

import { nearest } from '../../base/findings/nearest';
import { refusedWithNearest } from '../../base/findings/suggestion';
import { type Message, message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { type Result, refused } from '../../base/result';
import { lastValueOf } from '../../base/text/label-path';
import { areSameSites, endNamed, type Link, type UnusedEntry } from './links';
import type { Network } from './network';
import { byName, namesOf, type Site } from './sites';

export const noLinks = tr(
  'The cluster has only one site, so it has no links. Labels such as `zone` and `region` say where its machines are.',
);

const messages = {
  form: tr('Name the two ends of the link, as in `{example}`.'),
  noSite: tr('The cluster has no site “{name}”.'),
  near: tr('The cluster has no site “{name}”. Did you mean “{near}”?'),
  unknown: tr('The cluster has no site “{name}”. Its sites are {names}.'),
  unnamed: tr('No file gives the names of the zones. List them under `sites` in the plan file.'),
  noServer: tr('No TiDB server is in {name}, so the waits are those of the TiDB in other sites.'),
  equalEnds: tr('“{one}” and “{other}” are the same place, but a link joins two different places.'),
  notTwoEnds: tr('A link has exactly two ends. Write one entry for each link, as in `between: [{example}]`.'),
  oneName: tr('“{name}” is one name, but a link has two ends. Write `between: [{ends}]`.'),
  repeated: tr(
    'An earlier entry already describes the link between {one} and {other}, so this one is ignored.',
  ),
};

/** The most names that a message lists. */
const maxNames = 12;

/** Returns every name that may stand for an end of a link, in alphabetical order. */
export function endNames(sites: readonly Site[]): string[] {
  return [...new Set(sites.flatMap(namesOf))].sort(byName);
}

/** Returns the name that an unknown end was probably meant to be. The link's `other` end is no candidate. */
export function intendedEnd(sites: readonly Site[], name: string, other = ''): string | undefined {
  const taken = endNamed(sites, other).sites;
  return nearest(
    lastValueOf(name),
    endNames(sites).filter((one) => !areSameSites(endNamed(sites, one).sites, taken)),
  );
}

/**
 * Returns `workload.zone` if it does not place the application, with the reason. If the site exists but has no TiDB, the
 * application must use those of other sites anyway. With one site, the key can change nothing.
 */
export function unusedZoneOf({ sites, facts }: Network) {
  const { value: name, at } = facts.plan?.workload.zone ?? {};
  if (name === undefined || sites.all.length < 2) return undefined;
  const named = endNamed(sites.all, name).sites;
  if (named.length === 0 && facts.hasUnnamedZones) return { at, why: message(messages.unnamed) };
  if (named.length === 0)
    return { at, name, why: unknownEndMessage(sites.all, name), slip: slipOfEnd(sites.all, name) };
  const servers = facts.nodes.filter(({ role }) => role === 'tidb');
  return servers.length === 0 || servers.some((node) => sites.of(node).some((site) => named.includes(site)))
    ? undefined
    : { at, why: message(messages.noServer, { name }), use: 'replaced' as const };
}

/** Says that a name is no site. It names the nearest known one, or else lists them all. */
export function unknownEndMessage(sites: readonly Site[], name: string, other?: string): Message {
  if (sites.length < 2) return message(noLinks);
  const near = intendedEnd(sites, name, other);
  return near === undefined ? listingSites(sites, name) : message(messages.near, { name, near });
}

/** Returns the site that an unknown name is a slip for, and the sentence that there is no such site. */
function slipOfEnd(sites: readonly Site[], name: string, other?: string) {
  const near = sites.length < 2 ? undefined : intendedEnd(sites, name, other);
  return near === undefined ? undefined : { near, fact: message(messages.noSite, { name }) };
}

/** Returns the slip in the first unknown end of an entry of `network.links`. */
export function slipOfEntry(sites: readonly Site[], { entry, unknown: [end], reason }: UnusedEntry) {
  const other = entry.between.find((one) => one !== end);
  return end && reason === 'unknown' ? slipOfEnd(sites, end.value, other?.value) : undefined;
}

/** Returns the link that an unused entry was probably meant for. */
export function intendedLink({ sites: { all }, links }: Network, { entry }: UnusedEntry): Link | undefined {
  const written = entry.between.map(({ value }) => value);
  const [one, other, third] = (intendedEnds(all, entry) ?? written).map((name, index) => {
    const end = endNamed(all, name);
    return end.sites.length > 0 ? end : endNamed(all, intendedEnd(all, name, written[1 - index]) ?? name);
  });
  return one?.sites.length && other?.sites.length && !third ? links.between(one, other) : undefined;
}

function listingSites(sites: readonly Site[], name: string): Message {
  return message(messages.unknown, { name, names: abbreviatedList(endNames(sites), maxNames) });
}

/** Says why an entry of `network.links` counts for nothing. */
export function unusedEntryMessage({ sites: { all } }: Pick<Network, 'sites'>, unused: UnusedEntry): Message {
  const [one = '', other = ''] = unused.entry.between.map(({ value }) => value);
  switch (unused.reason) {
    case 'not-two-ends': {
      const ends = intendedEnds(all, unused.entry);
      return ends
        ? message(messages.oneName, { name: one, ends: ends.join(', ') })
        : message(messages.notTwoEnds, { example: exampleEnds(all).join(', ') });
    }
    case 'unknown':
      return endNamed(all, one).sites.length === 0
        ? unknownEndMessage(all, one, other)
        : unknownEndMessage(all, other, one);
    case 'equal-ends':
      return message(messages.equalEnds, { one, other });
    case 'repeated':
      return message(messages.repeated, { one, other });
  }
}

/** Returns the two sites of an entry whose only end joins their names, as `east-west` does. */
export function intendedEnds(
  sites: readonly Site[],
  { between }: UnusedEntry['entry'],
): string[] | undefined {
  const [{ value: text = '' } = {}, second] = between;
  if (second !== undefined) return undefined;
  return [...text.matchAll(/\s*(?:<?->|[-–↔:：/，、\s])\s*/g)]
    .map(({ 0: separator, index }) => [text.slice(0, index), text.slice(index + separator.length)])
    .find((ends) => ends.every((end) => endNamed(sites, end).sites.length > 0));
}

function exampleEnds(sites: readonly Site[]): string[] {
  return sites.length < 2 ? ['east', 'west'] : sites.slice(0, 2).map(({ name }) => name);
}

/**
 * Returns the link that a text such as `east:west` means. The ends may stand in either order, and may be regions.
 * Refuses an unknown end by listing the known ones.
 */
export function linkNamed(
  { sites: { all }, links }: Pick<Network, 'sites' | 'links'>,
  text: string,
): Result<Link> {
  if (all.length < 2) return refused(noLinks);
  // A name may contain a colon itself, so each colon is tried.
  const readings = [...text.matchAll(/:/g)].map(
    ({ index }) =>
      [endNamed(all, text.slice(0, index).trim()), endNamed(all, text.slice(index + 1).trim())] as const,
  );
  const ends =
    readings.find((pair) => pair.every(({ sites }) => sites.length > 0)) ??
    (readings.length === 1 ? readings[0] : undefined);
  if (ends === undefined || ends.some(({ name }) => name === ''))
    return refused(messages.form, { example: exampleEnds(all).join(':') });
  const unknown = ends.find(({ sites }) => sites.length === 0);
  if (unknown !== undefined)
    return refusedWithNearest(listingSites(all, unknown.name), unknown.name, endNames(all));
  const link = links.between(...ends);
  return link === undefined
    ? refused(messages.equalEnds, { one: ends[0].name, other: ends[1].name })
    : { ok: true, result: link };
}
