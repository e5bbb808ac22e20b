/**
 * Builds the lines below the table of `size`: storage, memory, S3 and hot data. The first two are compared with the
 * usual rule of thumb.
 */

import { formatIn, type Language, type Template, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printNumber, printShare } from '../../base/units/print';
import type { Derivation } from '../../engines/formula/derivation';
import type { Figure, QuickSizeResult } from '../../model/results/size-result';
import type { SummaryFigure } from '../summary';
import { atHorizon, bytesOf, isSized, namedParts, tightest } from './size-budgets';

const messages = {
  storage: tr('Storage'),
  product: tr('{data} × {replicas} replicas × {factor} = {stored} today'),
  usualFactor: tr(
    'the usual factor of {factor} gives {bytes}: it adds a reserve and ignores compression to {share}',
  ),
  compressed: tr('the usual factor; with compression to {share} and no reserve it is {bytes}'),
  measured: tr('measured or set in the plan; the usual factor of {factor} gives {bytes}'),
  counted: tr('as PD counts it'),
  memory: tr('TiKV memory'),
  limited: tr('{parts}; limit {limit}'),
  usualCache: tr('the usual rule counts only a cache of {usual}, or {bytes}; here it takes {share}'),
  sameCache: tr('the usual rule counts only the cache, at {usual}'),
  bucket: tr('{bytes} in {bucket} today'),
  bucketLater: tr('{bytes} in month {month}'),
  hot: tr('Hot data'),
  blockCaches: tr('TiKV’s block caches hold {share}'),
  computeCaches: tr('the caches of the Compute Nodes hold {share}'),
};

/** The default block cache as a fraction of the machine's memory. Source: TiKV, `storage.block-cache.capacity`. */
const usualCacheShare = 0.45;

/** Returns the lines. A line with nothing to report is undefined. A line's `note` compares it with the rule of thumb. */
export function sizeLines(
  result: QuickSizeResult,
  language: Language,
): Record<'storage' | 'memory' | 's3' | 'hot', SummaryFigure | undefined> {
  return {
    storage: storageLine(result, language),
    memory: memoryLine(result, language),
    s3: s3Line(result, language),
    hot: hotLine(result, language),
  };
}

/** Returns the last month that the result covers. */
export function horizonOf({ needs }: QuickSizeResult): number {
  return needs[0]?.byMonth.at(-1)?.month ?? 0;
}

function storageLine(result: QuickSizeResult, language: Language): SummaryFigure | undefined {
  const format = formatIn(language);
  const isUsual = result.profile === 'textbook';
  const [data, copies, own, other] = [
    'logical',
    'replicated',
    'provisioned',
    isUsual ? 'provisioned@physical' : 'provisioned@textbook',
  ].map((name) => figureNamed(result, `storage.${name}`));
  if (!data?.value || !copies || !own || !other) return undefined;
  const factorOf = ({ value }: Figure) => printNumber(value / copies.value);
  const compression = find((isUsual ? other : own).derivation, 'compression_ratio');
  const usual = { factor: factorOf(other), bytes: middleOf(other), share: printShare(compression?.mid ?? 1) };
  const [estimated, given] = isUsual ? [messages.compressed] : [messages.usualFactor, messages.measured];
  // If both profiles agree, both use PD's own count, so there is no usual factor to compare with.
  const template = compression ? estimated : other.value === own.value ? messages.counted : given;
  return {
    label: format(messages.storage),
    text: format(messages.product, {
      data: middleOf(data),
      replicas: printNumber(copies.value / data.value),
      factor: factorOf(own),
      stored: middleOf(own),
    }),
    note: template && format(template, usual),
  };
}

function memoryLine({ budgetsToday }: QuickSizeResult, language: Language): SummaryFigure | undefined {
  const format = formatIn(language);
  const budget = tightest(budgetsToday, 'memory', 'tikv');
  if (budget === undefined || !isSized(budget)) return undefined;
  // Omit parts below a thousandth of the total, such as the queries of an idle store, to keep the line short.
  const parts = namedParts(budget, language).filter(({ bytes }) => bytes > budget.neededBytes.mid / 1000);
  // Print all parts in the unit of the first part, and name the unit only once.
  const [first] = parts;
  const unit = first ? first.bytes / Number.parseFloat(first.text.replaceAll(',', '')) : 1;
  const texts = parts.map(
    ({ label, text, bytes }, at) =>
      `${label} ${at === 0 ? text : printNumber(Number((bytes / unit).toPrecision(2)))}`,
  );
  const cache = parts.find(({ name }) => name === 'block-cache');
  const total = budget.totalBytes;
  const share = cache && total ? printShare(cache.bytes / total) : undefined;
  const all = texts.join(punctuation(language).comma);
  const usual = printShare(usualCacheShare);
  const bytes = bytesOf(budget, (total ?? 0) * usualCacheShare);
  return {
    label: format(messages.memory),
    text:
      budget.limitBytes === null
        ? all
        : format(messages.limited, { parts: all, limit: bytesOf(budget, budget.limitBytes) }),
    note:
      share &&
      format(share?.text === usual.text ? messages.sameCache : messages.usualCache, { usual, bytes, share }),
  };
}

function s3Line(result: QuickSizeResult, language: Language): SummaryFigure | undefined {
  const format = formatIn(language);
  const budget = result.budgetsToday.find(({ resource }) => resource === 's3');
  if (budget === undefined || !isSized(budget)) return undefined;
  const [bytes, later] = [budget, atHorizon(result, budget) ?? budget].map((one) =>
    bytesOf(one, one.neededBytes.mid),
  );
  return {
    label: 'S3',
    text: format(messages.bucket, { bytes: bytes ?? '', bucket: budget.scope }),
    note:
      later === bytes
        ? undefined
        : format(messages.bucketLater, { bytes: later ?? '', month: horizonOf(result) }),
  };
}

function hotLine(result: QuickSizeResult, language: Language): SummaryFigure | undefined {
  const format = formatIn(language);
  const held = (name: string, template: Template) => {
    const figure = figureNamed(result, name);
    return figure === undefined ? [] : [format(template, { share: printShare(figure.value) })];
  };
  const texts = [
    ...held('memory.cacheShare', messages.blockCaches),
    ...held('tiflash.hotCacheShare', messages.computeCaches),
  ];
  const text = texts.join(punctuation(language).semicolon);
  return text === '' ? undefined : { label: format(messages.hot), text };
}

function figureNamed({ figures }: QuickSizeResult, name: string): Figure | undefined {
  return figures.find((figure) => figure.name === name);
}

/** Returns a figure's text without its range, in the units that the plan uses. */
function middleOf({ text }: Figure): string {
  return text.replace(/ \(.*/, '');
}

function find(derivation: Derivation, name: string): Derivation | undefined {
  return derivation.name === name
    ? derivation
    : derivation.children.flatMap((child) => find(child, name) ?? [])[0];
}
