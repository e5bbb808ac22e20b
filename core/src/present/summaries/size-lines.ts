/**
 * Builds the lines below the table of the `size` command: storage, memory, S3 and hot data. The first two are compared
 * with the usual rule of thumb, which is what the `textbook` profile computes.
 */

import { formatIn, type Language, type Template, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printNumber, printShare } from '../../base/units/print';
import type { Derivation } from '../../engines/formula/derivation';
import type { Figure, QuickSizeResult } from '../../model/results/size-result';
import { dataAmount } from '../../model/sizing/data-unit';
import type { SummaryFigure } from '../summary';
import {
  budgetAtHorizon,
  isMainPartKnown,
  namedParts,
  printBudgetBytes,
  tightestBudgetOf,
} from './size-budgets';

const messages = {
  storage: tr('Storage'),
  product: tr('{data} × {replicas} replicas × {factor} = {stored} today'),
  stored: tr('{stored} on TiKV today, in {replicas} replicas'),
  converted: tr('{data} take {stored} on TiKV today, in {replicas} replicas'),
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
const defaultCacheShare = 0.45;

/** Returns the lines. A line with nothing to report is undefined. A line's `note` compares it with the rule of thumb. */
export function sizeLines(
  result: QuickSizeResult,
  language: Language,
): Record<'storage' | 'memory' | 's3' | 'hot', SummaryFigure | undefined> {
  return {
    storage: storageLine(result, language),
    memory: memoryLine(result, language),
    s3: s3Line(result, language),
    hot: hotDataLine(result, language),
  };
}

/** Returns the last month that the result covers. */
export function horizonMonthsOf({ needs }: QuickSizeResult): number {
  return needs[0]?.byMonth.at(-1)?.month ?? 0;
}

function storageLine(result: QuickSizeResult, language: Language): SummaryFigure | undefined {
  const format = formatIn(language);
  const isTextbook = result.profile === 'textbook';
  const [data, replicated, provisioned, provisionedByOtherProfile] = [
    'logical',
    'replicated',
    'provisioned',
    // The suffix `@profile` selects a figure's value under that profile.
    isTextbook ? 'provisioned@physical' : 'provisioned@textbook',
  ].map((name) => figureNamed(result, `storage.${name}`));
  if (!data?.value || !replicated || !provisioned || !provisionedByOtherProfile) return undefined;
  const { kind } = result.dataUnit;
  const factorOf = ({ value }: Figure) => printNumber(value / replicated.value);
  const compression = findInDerivation(
    (isTextbook ? provisionedByOtherProfile : provisioned).derivation,
    'compression_ratio',
  );
  const comparison = {
    factor: factorOf(provisionedByOtherProfile),
    bytes: textWithoutRange(provisionedByOtherProfile),
    share: printShare(compression?.mid ?? 1),
  };
  const [ifEstimated, ifGiven] = isTextbook
    ? [messages.compressed]
    : [messages.usualFactor, messages.measured];
  // The size is an estimate if its formula has a compression ratio. Otherwise it is given, by the plan or by PD. PD's
  // count is the same under both profiles, so there is then nothing to compare.
  const template = compression
    ? ifEstimated
    : provisionedByOtherProfile.value === provisioned.value
      ? messages.counted
      : ifGiven;
  return {
    label: format(messages.storage),
    text: format(
      kind === 'data' ? messages.product : kind === 'sizeOnDisk' ? messages.stored : messages.converted,
      {
        data: kind === 'data' ? textWithoutRange(data) : dataAmount(data.value, result.dataUnit),
        replicas: printNumber(replicated.value / data.value),
        factor: factorOf(provisioned),
        stored: textWithoutRange(provisioned),
      },
    ),
    note: template && format(template, comparison),
  };
}

function memoryLine({ budgetsToday }: QuickSizeResult, language: Language): SummaryFigure | undefined {
  const format = formatIn(language);
  const budget = tightestBudgetOf(budgetsToday, 'memory', 'tikv');
  if (budget === undefined || !isMainPartKnown(budget)) return undefined;
  // Omit parts below a thousandth of the total, such as the queries of an idle store, to keep the line short.
  const parts = namedParts(budget, language).filter(({ bytes }) => bytes > budget.neededBytes.mid / 1000);
  // Print all parts in the unit of the first part, and name the unit only once.
  const [first] = parts;
  const bytesPerUnit = first ? first.bytes / Number.parseFloat(first.text.replaceAll(',', '')) : 1;
  const texts = parts.map(
    ({ label, text, bytes }, index) =>
      `${label} ${index === 0 ? text : printNumber(Number((bytes / bytesPerUnit).toPrecision(2)))}`,
  );
  const cache = parts.find(({ name }) => name === 'block-cache');
  const total = budget.totalBytes;
  const share = cache && total ? printShare(cache.bytes / total) : undefined;
  const partsText = texts.join(punctuation(language).comma);
  const defaultShareText = printShare(defaultCacheShare);
  const defaultCacheSize = printBudgetBytes(budget, (total ?? 0) * defaultCacheShare);
  return {
    label: format(messages.memory),
    text:
      budget.limitBytes === null
        ? partsText
        : format(messages.limited, { parts: partsText, limit: printBudgetBytes(budget, budget.limitBytes) }),
    note:
      share &&
      format(share?.text === defaultShareText.text ? messages.sameCache : messages.usualCache, {
        usual: defaultShareText,
        bytes: defaultCacheSize,
        share,
      }),
  };
}

function s3Line(result: QuickSizeResult, language: Language): SummaryFigure | undefined {
  const format = formatIn(language);
  const budget = result.budgetsToday.find(({ resource }) => resource === 's3');
  if (budget === undefined || !isMainPartKnown(budget)) return undefined;
  const [bytes, bytesAtHorizon] = [budget, budgetAtHorizon(result, budget) ?? budget].map((one) =>
    printBudgetBytes(one, one.neededBytes.mid),
  );
  return {
    label: 'S3',
    text: format(messages.bucket, { bytes: bytes ?? '', bucket: budget.scope }),
    note:
      bytesAtHorizon === bytes
        ? undefined
        : format(messages.bucketLater, { bytes: bytesAtHorizon ?? '', month: horizonMonthsOf(result) }),
  };
}

function hotDataLine(result: QuickSizeResult, language: Language): SummaryFigure | undefined {
  const format = formatIn(language);
  const cachedShareText = (name: string, template: Template) => {
    const figure = figureNamed(result, name);
    return figure === undefined ? [] : [format(template, { share: printShare(figure.value) })];
  };
  const texts = [
    ...cachedShareText('memory.cacheShare', messages.blockCaches),
    ...cachedShareText('tiflash.hotCacheShare', messages.computeCaches),
  ];
  const text = texts.join(punctuation(language).semicolon);
  return text === '' ? undefined : { label: format(messages.hot), text };
}

function figureNamed({ figures }: QuickSizeResult, name: string): Figure | undefined {
  return figures.find((figure) => figure.name === name);
}

/** Returns a figure's text without its range, in the units that the plan uses. */
function textWithoutRange({ text }: Figure): string {
  return text.replace(/ \(.*/, '');
}

/** Returns the step with this name in the tree of a figure's calculation. */
function findInDerivation(derivation: Derivation, name: string): Derivation | undefined {
  return derivation.name === name
    ? derivation
    : derivation.children.flatMap((child) => findInDerivation(child, name) ?? [])[0];
}
