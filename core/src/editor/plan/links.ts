/** Completes and explains the places that name sites: `network.links` and `workload.zone` in a plan, and a scenario's links. */

import { formatIn, type Language, tr, translate } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { stringText } from '../../base/text/edit/render';
import { parseFile } from '../../base/text/parse';
import { printInterval } from '../../base/units/print';
import type { Cluster } from '../../input/cluster/cluster';
import { readPlan } from '../../input/formats/plan/read';
import { type Description, describeCluster } from '../../model/description/describe';
import { listLinks } from '../../model/description/failures/link-choices';
import { linkPath, linksIn } from '../../model/description/failures/partitions';
import { endNames } from '../../model/network/link-names';
import { endNamed, type Link } from '../../model/network/links';
import type { Network } from '../../model/network/network';
import type { Site } from '../../model/network/sites';
import { type CompletionOffer, choiceTabStop, snippetOffer } from '../completion/offer';
import { containsOffset } from '../context/path-at';
import type { Cursor } from '../cursor/cursor';

const messages = {
  newLink: tr('the round trip and the bandwidth between two sites'),
  joins: tr('This link joins {one} with {other}.'),
  available: tr('Links of this cluster: {links}.'),
  shared: tr('These sites share its bandwidth.'),
  stated: tr('Its round trip is {time}, unless an entry for fewer sites gives another.'),
  own: tr('Its round trip is {time}.'),
  taken: tr('It has no round trip of its own, so {time} from a wider entry or from network.{level} counts.'),
  assumed: tr('The plan file gives no round trip for it, so {time} is assumed.'),
};

/** Offers the cluster's sites where the cursor expects one, and a whole entry where a link may begin. */
export function siteOffers(
  text: string,
  cursor: Cursor,
  cluster: Cluster,
  language: Language,
): CompletionOffer[] {
  const path = cursor.path.join('.');
  const wantsSite =
    path === 'network.links.[].between.[]' || (path === 'workload.zone' && cursor.side === 'value');
  const wantsEnds = path === 'network.links.[].between' && cursor.side === 'value';
  const lead = leadOfEntry(path, cursor);
  if (!wantsSite && !wantsEnds && lead === undefined) return [];
  // The plan may be the only file that says where the machines are.
  const sites = describeCluster(cluster, readPlan(parseFile('plan.yaml', text)).plan).network.sites.all;
  const names = endNames(sites);
  if (wantsSite)
    return names.map((label) => ({
      label,
      kind: 'value',
      text: cursor.quote === '' ? stringText(label) : label,
      detail: sitesWithin(sites, label),
    }));
  if (sites.length < 2) return [];
  // The second choice starts with the second site, so that the defaults are a valid link.
  const choices = sites
    .slice(0, 2)
    .map(({ name }, index) => choiceTabStop(index + 1, [...new Set([name, ...names])].map(stringText)));
  const ends = `[${choices.join(', ')}]`;
  if (wantsEnds) return [snippetOffer('[…, …]', ends)];
  const entry = `{ between: ${ends}, roundTrip: ${choiceTabStop(3, ['30 ms'])} }`;
  const label = path === 'network' ? 'links …' : 'between …';
  return [snippetOffer(label, lead + entry, translate(messages.newLink, language))];
}

/** Returns the text that must come before a new entry at the cursor. Undefined if no entry can begin there. */
function leadOfEntry(path: string, { side, isFlow, isItem, siblingKeys }: Cursor): string | undefined {
  if (isFlow) return undefined;
  if (path === 'network.links.[]') return isItem && siblingKeys.length === 0 ? '' : undefined;
  if (side !== 'key') return undefined;
  if (path === 'network.links') return '- ';
  return path === 'network' && !siblingKeys.includes('links') ? 'links:\n  - ' : undefined;
}

/** Lists the sites of a region. The text is empty for the name of a site. */
function sitesWithin(sites: readonly Site[], region: string): string {
  return endNamed(sites, region)
    .sites.flatMap(({ name }) => (name === region ? [] : name))
    .join(', ');
}

/** Returns hover paragraphs on the entry of `network.links` at an offset: its sites, and the round trip that counts. */
export function linkHover({ links, facts }: Network, offset: number, language: Language): string[] {
  const link = links
    .all()
    .find(
      ({ entry }) => entry && entry.at.block.path === facts.plan?.path && containsOffset(entry.at, offset),
    );
  if (link === undefined) return [];
  const format = formatIn(language);
  const isShared = link.ends.some(({ length }) => length > 1);
  const own = isShared ? messages.stated : messages.own;
  const roundTrip = link.entry?.roundTrip ? own : link.isAssumed ? messages.assumed : messages.taken;
  return [
    joinsText(link, language),
    format(roundTrip, { time: printInterval(link.roundTripMs, 'duration'), level: link.level }),
    ...(isShared && link.bandwidth !== undefined ? [format(messages.shared)] : []),
  ];
}

/** Returns hover paragraphs for the value of `fail` or `heal`: what its links join, or else the links that it may name. */
export function cutLinkHover(described: Description, value: string, language: Language): string[] {
  const named = linksIn(described, value);
  if (named.ok && named.result.links.length > 0)
    return named.result.links.map((link) => joinsText(link, language));
  const paths = listLinks(described.network).map(linkPath);
  return paths.length === 0
    ? []
    : [formatIn(language)(messages.available, { links: abbreviatedList(paths) })];
}

function joinsText({ ends }: Link, language: Language): string {
  const listed = (sites: readonly Site[]) => abbreviatedList(sites.map(({ name }) => name));
  return formatIn(language)(messages.joins, { one: listed(ends[0]), other: listed(ends[1]) });
}
