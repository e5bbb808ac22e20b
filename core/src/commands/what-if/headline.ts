/** Builds the headline of the *Capacity* tab, for the files as they are and for values tried in *What if*. */

import { formatIn, type Language, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import type { Condition, Headline } from '../../model/results/outcome';
import { isWorse } from '../../model/results/verdict';
import { componentNames } from '../../model/sizing/components';
import { type Lasting, lastingOf } from './lasting';
import { addedCost } from './price-tag';
import type { Prospects } from './prospects';

const messages = {
  last: tr('{count} {name} last until {when}'),
  nodesLast: tr('The nodes last until {when}'),
  lastLong: tr('The nodes last {when}'),
  wouldLast: tr('{count} {name} would last until {when}'),
  nodesWouldLast: tr('The nodes would last until {when}'),
  wouldLastLong: tr('The nodes would last {when}'),
  error: tr('These values would cause an error in the files'),
  recounted: tr('The {count} in the files last until {when}'),
  lasts: tr('The cluster in the files lasts until {when}'),
  lastsLong: tr('The cluster in the files lasts {when}'),
  short: tr('The cluster in the files is too small today'),
  rebuilds: tr('A lost store can now be rebuilt'),
  kept: tr('The added space is kept to rebuild a lost store, so it gains no month'),
  oldPrice: tr('{cost}, at the price of the old hardware'),
};

export interface CapacityHeadline extends Headline {
  /** The sentences below the headline. */
  readonly about: string;
}

/** Returns the verdict of `size` on the files. With a tick, the headline names the month of the first limit, if known. */
export function filesHeadline(
  files: Pick<Prospects, 'size' | 'sizeProblem' | 'noSpare'>,
  language: Language,
): CapacityHeadline {
  const { status, headline } = sizeHeadline(files);
  const dated = status === 'ok' ? datedHeadline(lastingOf(files, language), false, language) : undefined;
  return { status, headline: dated ?? headline, about: sentences([files.noSpare], language) };
}

/**
 * Returns the headline for the tried values, with the worst mark. A problem takes precedence over the date. But a
 * warning or an unknown that the files also have moves to the second line, so that the headline follows the sliders.
 */
export function triedHeadline(
  before: Prospects,
  after: Prospects,
  { hasNewError, isPriceOld }: { readonly hasNewError: boolean; readonly isPriceOld: boolean },
  language: Language,
): CapacityHeadline {
  const format = formatIn(language);
  const [was, now] = [lastingOf(before, language), lastingOf(after, language)];
  const { overall, noSpare } = after;
  const size = sizeHeadline(after);
  const dated = hasNewProblem(before, after) ? undefined : datedHeadline(now, true, language);
  const capacity = dated === undefined ? size : { status: size.status, headline: dated };
  const isSaid = overall.status === 'ok' || overall.headline === size.headline;
  const isKnown = overall.status !== 'failed' && overall.headline === before.overall.headline;
  const all: Headline[] = [
    ...(isSaid || isKnown || (hasNewError && overall.topic === 'findings') ? [] : [overall]),
    ...(hasNewError ? [{ status: 'failed' as const, headline: format(messages.error) }] : []),
    ...(noSpare === undefined ? [] : [{ status: 'warning' as const, headline: noSpare }]),
    capacity,
  ];
  const worst = all.reduce((found, one) => (isWorse(one.status, found.status) ? one : found));
  const others = [
    ...all.filter((one) => one !== worst),
    ...(dated !== undefined && size.status !== 'ok' ? [size] : []),
    ...(isKnown && !isSaid ? [overall] : []),
  ];
  const isRecounted =
    worst.headline === dated &&
    was.nodes?.component === now.nodes?.component &&
    was.nodes?.count !== now.nodes?.count;
  const gainsSpare = before.noSpare !== undefined && noSpare === undefined && overall.status !== 'failed';
  const cost = addedCost(before, after, language);
  const about = [
    worst === capacity ? filesLasting(was, isRecounted, language) : undefined,
    ...others.map(({ headline, short = headline }) => short),
    gainsSpare ? format(now.month && now.month === was.month ? messages.kept : messages.rebuilds) : undefined,
    cost && isPriceOld ? format(messages.oldPrice, { cost }) : cost,
  ];
  return {
    status: isWorse(overall.status, worst.status) ? overall.status : worst.status,
    headline: worst.headline,
    about: sentences(about, language),
  };
}

function sizeHeadline({ size, sizeProblem = '' }: Pick<Prospects, 'size' | 'sizeProblem'>): Headline {
  return size?.outcome ?? { status: 'failed', headline: sizeProblem };
}

/** Returns true if `size` fails, asks for more nodes, or has a problem that the unchanged files do not have. */
function hasNewProblem(before: Prospects, { size }: Prospects): boolean {
  const old = before.size?.outcome.conditions ?? [];
  const isNews = ({ what, status }: Condition) =>
    status === 'failed' || what === 'nodes' || !old.some((one) => one.what === what && one.status === status);
  return size === null || size.outcome.conditions.some((one) => one.status !== 'ok' && isNews(one));
}

/** Returns a headline on how long the nodes last, naming the role that runs short first. Undefined without a month. */
function datedHeadline({ month, when, nodes }: Lasting, isTried: boolean, language: Language) {
  if (!month) return undefined;
  const [named, unnamed, long] = isTried
    ? [messages.wouldLast, messages.nodesWouldLast, messages.wouldLastLong]
    : [messages.last, messages.nodesLast, messages.lastLong];
  const format = formatIn(language);
  if (nodes === undefined || nodes.count === 1)
    return format(Number.isFinite(month) ? unnamed : long, { when });
  return format(named, { when, count: nodes.count, name: componentNames[nodes.component] });
}

/** Returns how long the unchanged cluster lasts. `isRecounted` means that the headline has another count of the role. */
function filesLasting({ month, when, nodes }: Lasting, isRecounted: boolean, language: Language) {
  if (month === undefined) return undefined;
  const count = nodes?.count ?? 0;
  const until = isRecounted && count > 1 ? messages.recounted : messages.lasts;
  const template = month === 0 ? messages.short : Number.isFinite(month) ? until : messages.lastsLong;
  return formatIn(language)(template, { when, count });
}

function sentences(clauses: readonly (string | undefined)[], language: Language): string {
  const { stop, sentence } = punctuation(language);
  return clauses.flatMap((clause) => (clause ? clause.replace(/[.。]?$/, stop) : [])).join(sentence);
}
