/**
 * Builds the headline of the *Capacity* tab from `Prospects`, the results for one set of values. `before` is for the
 * files as they are, and `after` is for the values tried in *What if*.
 */

import { orderReasons } from '../../answers/size/order';
import { formatIn, type Language, render, tr, translate } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { type Condition, type Headline, hasSameCause } from '../../model/results/outcome';
import { addedCostText } from '../../model/results/proposal/added-cost';
import { isWorse } from '../../model/results/verdict';
import { componentNames } from '../../model/sizing/components';
import { type Lasting, lastingOf } from './lasting';
import type { Prospects } from './prospects';

const messages = {
  countedNodesLast: tr('{count} {name} last until {when}'),
  nodesLast: tr('The nodes last until {when}'),
  lastLong: tr('The nodes last {when}'),
  wouldLast: tr('{count} {name} would last until {when}'),
  nodesWouldLast: tr('The nodes would last until {when}'),
  wouldLastLong: tr('The nodes would last {when}'),
  error: tr('These values would cause an error in the files'),
  countInFilesLasts: tr('The {count} in the files last until {when}'),
  lasts: tr('The cluster in the files lasts until {when}'),
  lastsLong: tr('The cluster in the files lasts {when}'),
  tooSmall: tr('The cluster in the files is too small today'),
  rebuilds: tr('A lost store can now be rebuilt'),
  spaceReserved: tr('The added space is reserved to rebuild a lost store, so the disks last no longer'),
  oldPrice: tr('{cost}, at the price of the old hardware'),
};

export interface CapacityHeadline extends Headline {
  /** The sentences below the headline. */
  readonly about: string;
}

/**
 * Returns the headline for the unchanged files, which is the verdict of the `size` command. For a ✓, it says instead
 * how long the nodes last, if that is known.
 */
export function filesHeadline(
  prospects: Pick<Prospects, 'size' | 'noSpare'>,
  language: Language,
): CapacityHeadline {
  const { status, headline, isUnlikely } = prospects.size.outcome;
  const lasting = lastingOf(prospects, language);
  const datedText = status === 'ok' && !isUnlikely ? datedHeadline(lasting, false, language) : undefined;
  return {
    status,
    headline: datedText ?? headline,
    about: joinAsSentences([firstShortage(prospects.size, language), prospects.noSpare], language),
  };
}

/** Says why the nodes that are due first are needed. */
function firstShortage(size: Prospects['size'], language: Language): string | undefined {
  const shortNeeds = size.unread ? [] : size.needs.filter(({ short }) => short !== null);
  const [first] = shortNeeds.sort((a, b) => (a.short?.daysLeft ?? 0) - (b.short?.daysLeft ?? 0));
  const [reason] = first ? orderReasons(first, size.today) : [];
  return reason && render(reason, language);
}

/**
 * Returns the headline for the tried values. Normally it says how long the nodes would last. If the values cause a
 * problem whose mark is at least as bad, that problem becomes the headline. All other problems go into `about`.
 */
export function triedHeadline(
  before: Prospects,
  after: Prospects,
  { hasNewError, isPriceOld }: { readonly hasNewError: boolean; readonly isPriceOld: boolean },
  language: Language,
): CapacityHeadline {
  const format = formatIn(language);
  const [lastingBefore, lastingAfter] = [before.lasting, after.lasting];
  const sizeVerdict = after.size.outcome;
  // The headline that says how long the nodes would last. A new capacity problem takes its place.
  const datedText = hasNewSizeProblem(before, after)
    ? undefined
    : datedHeadline(lastingAfter, true, language);
  const capacity: Headline =
    datedText === undefined ? sizeVerdict : { status: sizeVerdict.status, headline: datedText };
  const { urgent, known } = problemsOutsideSize(before, after, hasNewError, language);
  const candidates = [...urgent, capacity];
  const mainHeadline = worstOf(candidates);
  const otherProblems = [
    ...candidates.filter((candidate) => candidate !== mainHeadline),
    ...(datedText !== undefined && (sizeVerdict.status !== 'ok' || sizeVerdict.isUnlikely)
      ? [sizeVerdict]
      : []),
    ...known,
  ];
  const isCountChanged =
    datedText !== undefined &&
    lastingBefore.nodes?.component === lastingAfter.nodes?.component &&
    lastingBefore.nodes?.count !== lastingAfter.nodes?.count;
  const gainsSpare =
    before.noSpare !== undefined && after.noSpare === undefined && after.overall.status !== 'failed';
  const cost = addedCostText(before, after, language);
  // The sentences are, in order: how long the unchanged cluster lasts, the other problems,
  // a newly gained spare store, and the added cost.
  const about = [
    mainHeadline === capacity ? filesLastingSentence(lastingBefore, isCountChanged, language) : undefined,
    ...otherProblems.map(({ headline, short = headline }) => short),
    gainsSpare
      ? format(
          lastingAfter.month && lastingAfter.month === lastingBefore.month
            ? messages.spaceReserved
            : messages.rebuilds,
        )
      : undefined,
    // The price is old if the user changed the hardware, but the plan's price stayed the same.
    cost && isPriceOld ? format(messages.oldPrice, { cost }) : cost,
  ];
  return {
    status: worstOf([mainHeadline, after.overall]).status,
    headline: mainHeadline.headline,
    about: joinAsSentences(about, language),
  };
}

/**
 * Returns the problems that the `size` command does not report. A problem is `urgent` if it is a failure or the tried
 * values cause it. It is `known` if it is a warning that the unchanged files have too.
 */
function problemsOutsideSize(before: Prospects, after: Prospects, hasNewError: boolean, language: Language) {
  const { overall, noSpare } = after;
  const urgent: Headline[] = [];
  const known: Headline[] = [];
  if (overall.status !== 'ok' && !hasSameCause(overall, after.size.outcome)) {
    // A shortage may have hidden an older doubt about survival, which is no news once a remedy ends the shortage.
    const isOld = hasSameCause(overall, before.overall) || hasSameCause(overall, before.survival);
    if (overall.status !== 'failed' && isOld) known.push(overall);
    // Skip a verdict on the findings if there is a new error, because `messages.error` below says the same.
    else if (!hasNewError || overall.topic !== 'findings') urgent.push(overall);
  }
  if (hasNewError) urgent.push({ status: 'failed', headline: translate(messages.error, language) });
  if (noSpare !== undefined)
    (before.noSpare === undefined ? urgent : known).push({ status: 'warning', headline: noSpare });
  return { urgent, known };
}

/** Returns the headline with the worst mark. The first one wins a tie. */
function worstOf(headlines: readonly Headline[]): Headline {
  return headlines.reduce((worst, next) => (isWorse(next.status, worst.status) ? next : worst));
}

/** Returns true if the `size` command fails, asks for more nodes, or finds a problem that the unchanged files lack. */
function hasNewSizeProblem(before: Prospects, { size }: Prospects): boolean {
  const oldConditions = before.size.outcome.conditions;
  const countsAsNew = ({ what, status }: Condition) =>
    status === 'failed' ||
    what === 'nodes' ||
    !oldConditions.some((condition) => condition.what === what && condition.status === status);
  return size.outcome.conditions.some((condition) => condition.status !== 'ok' && countsAsNew(condition));
}

/**
 * Returns a headline on how long the nodes last, which names the component that runs short first. Returns undefined
 * if the month is unknown or is today.
 */
function datedHeadline({ month, when, nodes }: Lasting, isTried: boolean, language: Language) {
  if (!month) return undefined;
  const [withCount, withoutCount, withoutLimit] = isTried
    ? [messages.wouldLast, messages.nodesWouldLast, messages.wouldLastLong]
    : [messages.countedNodesLast, messages.nodesLast, messages.lastLong];
  const format = formatIn(language);
  if (nodes === undefined || nodes.count === 1)
    return format(Number.isFinite(month) ? withoutCount : withoutLimit, { when });
  return format(withCount, { when, count: nodes.count, name: componentNames[nodes.component] });
}

/**
 * Returns a sentence on how long the unchanged cluster lasts. With `isCountChanged`, the headline shows a tried
 * number of nodes, so the sentence gives the number in the files.
 */
function filesLastingSentence({ month, when, nodes }: Lasting, isCountChanged: boolean, language: Language) {
  if (month === undefined) return undefined;
  const count = nodes?.count ?? 0;
  const until = isCountChanged && count > 1 ? messages.countInFilesLasts : messages.lasts;
  const template = month === 0 ? messages.tooSmall : Number.isFinite(month) ? until : messages.lastsLong;
  return formatIn(language)(template, { when, count });
}

function joinAsSentences(clauses: readonly (string | undefined)[], language: Language): string {
  const { stop: fullStop, sentence: separator } = punctuation(language);
  return clauses.flatMap((clause) => (clause ? clause.replace(/[.。]?$/, fullStop) : [])).join(separator);
}
