/** Checks the last forecast against a new history, and asks `size` what must be ordered now. */

import { lacksCapacity } from '../../answers/conditions/shortage';
import { fileSystemAssumptions } from '../../answers/size/disk-contents/file-system';
import { present } from '../../base/collections/present';
import {
  type Language,
  type Message,
  message,
  render,
  type Template,
  tr,
  verbatim,
} from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { rendered } from '../../base/messages/rendered';
import { toEnd } from '../../base/steps';
import { printBytes, printBytesRange } from '../../base/units/print';
import type { EarlierImport } from '../../generate/import/earlier';
import { growthKeys } from '../../generate/import/measured-values';
import { describeCluster } from '../../model/description/describe';
import type { ImportedHistory, ImportResult } from '../../model/results/import-result';
import { deadlineName } from '../../model/results/size/dates';
import type { SizeResult } from '../../model/results/size-result';
import { trouble, verdictOf } from '../../model/results/verdict';
import { type ExpectedSpace, usedSpaceOn } from '../../model/sizing/forecast/used-space';
import { composeScreen } from '../../present/screen';
import { sizeSummary } from '../../present/summaries/size';
import type { AnswerOptions } from '../answer';
import { findingRemedies, sizeAnswer } from '../size';
import { type OpenedFolder, openFolder } from './folder';

const messages = {
  sentence: tr('{news}.'),
  noOrder: tr('The planned order can wait'),
  tooLow: tr('The plan file expects too little data'),
  twoLimits: tr('{limit} (by the plan file: {plannedLimit})'),
  noDisks: tr('unknown without hardware.tikv.disk'),
  reached: tr('already'),
  later: tr('not in {months} months'),
  unknown: tr('unknown'),
  contradicted: tr(
    'The history contradicts your {key}, which gives {own} a day on disk instead of {range}. Sizing still uses your value. Delete it and import again to use the measured growth.',
  ),
  confirmed: tr('The plan file keeps your {key}, which agrees with the history.'),
  uncompared: tr('The plan file keeps your {key}. Delete it and import again to use the measured growth.'),
};

/** What became of the forecast. */
const news = {
  held: tr('The last forecast held'),
  faster: tr('The data grew faster than expected'),
  doubtful: tr('The history does not fit the earlier figures'),
  slower: tr('The data grew less than expected'),
} as const;

function newsOf(isInDoubt: boolean | undefined, course: ReturnType<typeof courseOf> | undefined) {
  return isInDoubt && course !== 'faster' ? news.doubtful : course && news[course];
}

/** Returns the sentence on what became of the last forecast, or undefined if there was none and the history fits. */
export function forecastNews({ isInDoubt, expected }: ImportedHistory): Template | undefined {
  return newsOf(isInDoubt, expected?.course);
}

/** The cluster of an update at three points. */
export interface Versions {
  readonly before: OpenedFolder;
  readonly after: EarlierImport;
  /** The keys of the amount and the growth that stay, because the user wrote them. */
  readonly ownKeys: readonly string[];
  /** Returns the files that the update would give without those keys. */
  readonly measured: () => EarlierImport;
}

/** Returns the result of an update with its verdict. An order that is due comes first, in the words of `size`. */
export function withReview(result: ImportResult, versions: Versions, options: AnswerOptions): ImportResult {
  const [{ history }, { before, ownKeys }, { language }] = [result, versions, options];
  const imported = message(verbatim(result.outcome.headline));
  if (history === undefined)
    return { ...result, outcome: rendered(outcomeOf([imported], result.warnings.length > 0), language) };
  const forecast = before.plan?.asOf && spaceOf(before, history);
  const expected = forecast && forecast.age >= 0 ? forecast : undefined;
  // Figures of the same day were no forecast.
  const course = expected?.age ? courseOf(expected, history.lastBytes) : undefined;
  const after = openFolder(versions.after, options);
  const own = ownGrowthRemark(ownKeys, spaceOf(after, history), history);
  const remarks = own ? [render(own, language)] : [];
  const isContradicted = own?.template === messages.contradicted;
  const warnings = [...result.warnings, ...(isContradicted ? remarks : [])];

  // The user's own values must not hide a deadline that the history shows.
  const differs = isContradicted || ownKeys.some((key) => !growthKeys.includes(key));
  const [oldSize, planned] = [course && sizeOf(before, options, false), sizeOf(after, options)];
  const found = differs ? sizeOf(openFolder(versions.measured(), options), options) : planned;
  const [oldLimit, plannedLimit = '', limit] = [oldSize, planned, found].map(
    (size) => size && render(limitOf(size), language),
  );
  const leading = daysLeftOf(found) < daysLeftOf(planned) ? found : planned;
  const short = leading && lacksCapacity(leading.outcome) ? leading.outcome : undefined;
  const isRelieved =
    oldSize && lacksCapacity(oldSize.outcome) && leading && !leading.unread && !history.isInDoubt;
  const told = newsOf(history.isInDoubt, course);
  const cause = leading === planned ? told : messages.tooLow;
  const order = short
    ? message(verbatim(short.headline))
    : isRelieved && cause
      ? message(messages.noOrder)
      : undefined;
  const headlines = [order ?? (told ? message(told) : imported)];
  const reason = paragraph([
    order && cause ? message(messages.sentence, { news: message(cause) }) : '',
    ...(leading && short ? sizeReasons(leading, language).slice(0, cause ? 1 : 2) : []),
  ]);
  const outcome = outcomeOf(headlines, warnings.length > 0 || course === 'faster', short);
  const check =
    expected &&
    present<NonNullable<ImportedHistory['expected']>>({
      bytes: expected.bytes,
      found: history.lastBytes,
      growth: expected.growth,
      course,
      limit: oldLimit,
    });
  return {
    ...result,
    outcome: rendered({ ...outcome, ...(order && { reason }) }, language),
    warnings,
    notes: [
      ...(result.notes ?? []),
      ...(leading?.fileSystemNote ? [leading.fileSystemNote] : []),
      ...(isContradicted ? [] : remarks),
    ],
    assumptions: assumptionsOf(after).map((one) => render(one, language)),
    history: {
      ...history,
      expected: check ?? null,
      ...(limit && {
        limit:
          limit === plannedLimit
            ? limit
            : render(message(messages.twoLimits, { limit, plannedLimit }), language),
      }),
    },
  };
}

/** Returns what the limit of a folder's cluster assumes. Without a topology, there is no limit. */
function assumptionsOf({ proposal }: OpenedFolder): Message[] {
  return proposal ? fileSystemAssumptions(describeCluster(proposal.cluster, proposal.plan)) : [];
}

const daysLeftOf = (size: SizeResult | undefined) =>
  Math.min(...(size?.needs ?? []).flatMap(({ short }) => short?.daysLeft ?? []));

function outcomeOf(headlines: readonly Message[], hasDoubt: boolean, short?: SizeResult['outcome']) {
  return verdictOf(
    [
      ...(short && short.status !== 'ok'
        ? [{ what: 'nodes', trouble: trouble(short.status, ...headlines) } as const]
        : []),
      { what: 'sources', trouble: hasDoubt ? trouble('warning', ...headlines) : undefined },
    ],
    headlines,
  );
}

function spaceOf({ cluster, plan }: OpenedFolder, { to }: ImportedHistory): ExpectedSpace | undefined {
  return cluster && usedSpaceOn(describeCluster(cluster, plan).demand, to);
}

/** Compactions move the used space by about this share within a day, so a smaller miss says nothing. */
const noiseShare = 0.01;

function courseOf({ bytes: { low, mid, high } }: ExpectedSpace, found: number): 'held' | 'faster' | 'slower' {
  if (found > Math.max(high, mid * (1 + noiseShare))) return 'faster';
  return found < Math.min(low, mid * (1 - noiseShare)) ? 'slower' : 'held';
}

function sizeOf(
  { proposal }: OpenedFolder,
  { language, today }: AnswerOptions,
  namesOption = true,
): SizeResult | undefined {
  if (proposal === undefined) return undefined;
  const options = { language, today };
  const answer = sizeAnswer(
    proposal,
    options,
    namesOption ? toEnd(findingRemedies(proposal, options)) : undefined,
  );
  return answer.ok ? answer.result : undefined;
}

/** Returns what `size` says below its headline. */
function sizeReasons(size: SizeResult, language: Language): string[] {
  return composeScreen(sizeSummary(size, { language }), language, 'hover').reason.map(({ text }) => text);
}

/** Names the last day on which the TiKV are enough. */
function limitOf({ needs, uses, today, unread }: SizeResult): Message {
  const { short, byMonth = [] } = needs.find(({ component }) => component === 'tikv') ?? {};
  if (short && !unread)
    return short.month === 0 && !short.isExpected
      ? message(messages.reached)
      : deadlineName(short.daysLeft, today);
  const months = byMonth.at(-1)?.month;
  const isJudged = uses.some(({ component, resource }) => component === 'tikv' && resource === 'disk-space');
  if (!isJudged && !unread) return message(messages.noDisks);
  return months && !unread ? message(messages.later, { months }) : message(messages.unknown);
}

/** Compares a growth that the user wrote with the measured one. Returns undefined unless both exist. */
function ownGrowthRemark(
  ownKeys: readonly string[],
  planned: ExpectedSpace | undefined,
  { growth }: ImportedHistory,
): Message | undefined {
  const key = ownKeys.find((one) => growthKeys.includes(one));
  if (key === undefined || growth === null) return undefined;
  if (planned === undefined) return message(messages.uncompared, { key });
  const [low, own, high] = [Math.max(0, growth.low), planned.growth.mid, Math.max(0, growth.high)];
  return low <= own && own <= high
    ? message(messages.confirmed, { key })
    : message(messages.contradicted, {
        key,
        own: printBytes(own),
        range: printBytesRange({ low, high }, 'decimal'),
      });
}
