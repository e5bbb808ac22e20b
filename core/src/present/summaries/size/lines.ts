/**
 * Builds the lines below the table of the `size` command: storage, memory, waits, S3, hot data and headroom. Also
 * compares the first two with the usual rules of thumb, which the `textbook` profile computes.
 */

import { isGuessDoubted } from '../../../answers/size/remarks';
import { sum } from '../../../base/collections/sum';
import {
  formatIn,
  type Language,
  type Message,
  message,
  type Template,
  tr,
} from '../../../base/messages/message';
import { paragraph, punctuation } from '../../../base/messages/punctuation';
import { byteUnitOf, printBytes, printNumber, printShare } from '../../../base/units/print';
import { type Derivation, printFigure } from '../../../engines/formula/derivation';
import type { Budget } from '../../../model/results/budget';
import { dateAfter, monthName } from '../../../model/results/size/dates';
import type { Figure, QuickSizeResult, SizeResult } from '../../../model/results/size-result';
import { mainFiguresOf } from '../../../model/results/size-result';
import { dataAmount } from '../../../model/sizing/data-unit';
import type { Section, SummaryFigure } from '../../summary';
import { guessText } from '../parts';
import {
  budgetAtHorizon,
  componentName,
  isMainPartKnown,
  printBudgetBytes,
  tightestBudgetOf,
  unitFamilyOf,
} from './budgets';

const messages = {
  storage: tr('Storage'),
  stored: tr('{stored} on disk in {replicas} replicas today'),
  expected: tr('about {stored} on disk in {replicas} replicas today'),
  converted: tr('{data} take {stored} in {replicas} replicas'),
  inYear: tr('{today}, {stored} in a year'),
  inMonths: tr('{today}, {stored} in {months} months'),
  memory: tr('TiKV memory'),
  machineMemory: tr('Machine memory'),
  parts: tr('{bytes}: block cache {cache}, the rest {rest}'),
  sharedBy: tr('{bytes} for {names}'),
  comparison: tr('Compared with the rules of thumb'),
  product: tr('Storage is {data} × {replicas} replicas × {factor} = {stored}.'),
  usualFactor: tr(
    'The usual factor of {factor} gives {bytes}: it adds a reserve and ignores compression to {share}.',
  ),
  compressed: tr('This is the usual factor. With compression to {share} and no reserve, it is {bytes}.'),
  measured: tr('This is measured or set in the plan file. The usual factor of {factor} gives {bytes}.'),
  counted: tr('This is as PD counts it.'),
  usualCache: tr(
    'The usual rule for memory counts only a block cache of {usual}, or {bytes}. Here it takes {share}.',
  ),
  bucket: tr('{bytes} in bucket “{bucket}” today'),
  bucketLater: tr('{bytes} in month {month}'),
  hot: tr('Hot data'),
  blockCaches: tr('TiKV’s block caches hold {share}'),
  computeCaches: tr('the caches of the Compute Nodes hold {share}'),
};

const sentences = {
  stored: tr('With {replicas}, the data takes {stored} on disk.'),
  expected: tr('With {replicas}, the data takes about {stored} on disk.'),
  converted: tr('The data is {data}. With {replicas}, it takes about {stored} on disk.'),
  replicas: tr('{replicas} replicas'),
  oneReplica: tr('1 replica'),
  figure: tr('{stored} on disk with {replicas}'),
  estimatedFigure: tr('about {stored} on disk with {replicas}'),
  ofData: tr('{data}, or {figure}'),
  datedFigure: tr('{figure} ({stored} by {when})'),
  dated: tr('By {when}, that grows to {stored}.'),
  later: tr('In {months} months, that grows to {stored}.'),
};

/** The default block cache as a fraction of the machine's memory. Source: TiKV, `storage.block-cache.capacity`. */
const defaultCacheShare = 0.45;

/** Returns the lines. A line with nothing to report is undefined. */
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

/** Returns true if the CPU time of a query sets a QPS in the headline, decides an order, or could end a ✓. */
export function isQueryCostDecisive({ needs, holdings }: SizeResult): boolean {
  if (needs.some(({ short }) => short)) return needs.some(({ short, because }) => short && because === 'cpu');
  return (
    holdings === undefined &&
    needs.some(
      ({ component, because, present, count }) =>
        (component === 'tidb' || because === 'cpu') && count.high > present,
    )
  );
}

/** Returns the sentences on the guesses that an order or the mark rests on, and on how to measure them. */
export function guessSentences(result: SizeResult, language: Language): string | undefined {
  const [{ guess }, doubt] = [result.outcome, result.queryCost?.doubt];
  const own = guess && !isGuessDoubted(result) ? [guessText(guess, language)] : [];
  return [...own, ...(doubt ? [doubt] : [])].join(punctuation(language).sentence) || undefined;
}

/** Returns the last month that the result covers. */
export function horizonMonthsOf({ needs }: QuickSizeResult): number {
  return needs[0]?.byMonth.at(-1)?.month ?? 0;
}

/** Returns the printed amounts of the storage. `later` is set if it grows. */
function storageOf(result: QuickSizeResult) {
  const { dataUnit, dataGrowth, storageGrowth } = result;
  const [data, replicated, stored] = ['logical', 'replicated', 'provisioned'].map(
    (name) => figureNamed(result, `storage.${name}`)?.value,
  );
  if (!data || !replicated || !stored) return undefined;
  const { dataFactor = 1, storageFactor = 1 } = result.expected ?? {};
  const later = {
    months: horizonMonthsOf(result),
    stored: printBytes(stored * storageGrowth, dataUnit.family),
  };
  return {
    isOnDisk: dataUnit.kind === 'sizeOnDisk',
    isExpected: dataFactor !== 1,
    args: {
      data: dataAmount(data * dataFactor, dataUnit),
      replicas: printNumber(dataUnit.measuredCopies ?? replicated / data),
      stored: printBytes(stored * storageFactor, dataUnit.family),
    },
    later: dataGrowth === dataFactor ? undefined : later,
  };
}

function storageLine(result: QuickSizeResult, language: Language): SummaryFigure | undefined {
  const format = formatIn(language);
  const storage = storageOf(result);
  if (storage === undefined) return undefined;
  const { isOnDisk, isExpected, args, later } = storage;
  const today = format(
    isOnDisk ? (isExpected ? messages.expected : messages.stored) : messages.converted,
    args,
  );
  return {
    label: format(messages.storage),
    text: later
      ? format(later.months === 12 ? messages.inYear : messages.inMonths, { today, ...later })
      : today,
  };
}

/**
 * Says how much space the data takes, today and at the horizon: in sentences, and as a figure. It is undefined if the
 * amount of data is unknown.
 */
export function storageTexts(result: QuickSizeResult): Record<'sentence' | 'figure', Message> | undefined {
  const storage = storageOf(result);
  if (storage === undefined) return undefined;
  const { isOnDisk, isExpected, later } = storage;
  const replicas = message(
    storage.args.replicas === '1' ? sentences.oneReplica : sentences.replicas,
    storage.args,
  );
  const args = { ...storage.args, replicas };
  const month = horizonMonthsOf(result);
  const when = monthName({ month, date: dateAfter(result.today, month) });
  const stored = message(isOnDisk && !isExpected ? sentences.figure : sentences.estimatedFigure, args);
  const figure = isOnDisk ? stored : message(sentences.ofData, { ...args, figure: stored });
  return {
    sentence: paragraph([
      message(isOnDisk ? (isExpected ? sentences.expected : sentences.stored) : sentences.converted, args),
      later ? message(result.today ? sentences.dated : sentences.later, { when, ...later }) : '',
    ]),
    figure: later ? message(sentences.datedFigure, { figure, when, ...later }) : figure,
  };
}

/** Returns the line on TiKV's memory. If other processes share the machine, the line is about the machine. */
function memoryLine({ budgetsToday }: QuickSizeResult, language: Language): SummaryFigure | undefined {
  const format = formatIn(language);
  const budget = tightestBudgetOf(budgetsToday, 'memory', 'tikv');
  if (budget === undefined || !isMainPartKnown(budget)) return undefined;
  const { components, neededBytes, parts } = budget;
  const storeCount = parts.filter(({ name }) => name === 'block-cache').length;
  const isShared = components.length > 1 || storeCount > 1;
  const names = components
    .map((one) => (one === 'tikv' && storeCount > 1 ? `${storeCount} ` : '') + componentName(one, language))
    .join(' + ');
  const bytes = printBudgetBytes(budget, neededBytes.mid);
  // The parts are in the unit of the total, which names it once.
  const { size } = byteUnitOf(neededBytes.mid, unitFamilyOf(budget));
  const inUnit = (value: number) => printNumber(Number((value / size).toFixed(1)));
  return {
    label: format(isShared ? messages.machineMemory : messages.memory),
    text: format(messages.parts, {
      bytes: isShared ? format(messages.sharedBy, { bytes, names }) : bytes,
      cache: inUnit(blockCacheBytes(budget)),
      rest: inUnit(neededBytes.mid - blockCacheBytes(budget)),
    }),
  };
}

function blockCacheBytes({ parts }: Pick<Budget, 'parts'>): number {
  return sum(parts.map(({ name, bytes }) => (name === 'block-cache' ? bytes.mid : 0)));
}

/** Returns the section that compares storage and TiKV's memory with the rules of thumb. */
export function comparisonSection(
  result: QuickSizeResult,
  language: Language,
): Section & { items: string[] } {
  const budget = tightestBudgetOf(result.budgetsToday, 'memory', 'tikv');
  return {
    id: 'rules-of-thumb',
    title: formatIn(language)(messages.comparison),
    items: [...storageComparison(result, language), ...(budget ? cacheComparison(budget, language) : [])],
  };
}

/** Returns a text that compares the storage with the usual factor. Empty if the amount of data is unknown. */
export function storageComparison(
  result: Pick<QuickSizeResult, 'profile' | 'figures' | 'dataUnit'>,
  language: Language,
  extent: 'comparison' | 'product' = 'comparison',
): string[] {
  const format = formatIn(language);
  const isTextbook = result.profile === 'textbook';
  const [data, replicated, provisioned, provisionedByOtherProfile] = [
    'logical',
    'replicated',
    'provisioned',
    // The suffix `@profile` selects a figure's value under that profile.
    isTextbook ? 'provisioned@physical' : 'provisioned@textbook',
  ].map((name) => figureNamed(result, `storage.${name}`));
  if (!data?.value || !replicated || !provisioned || !provisionedByOtherProfile) return [];
  const compression = findInDerivation(
    (isTextbook ? provisionedByOtherProfile : provisioned).derivation,
    'compression_ratio',
  );
  const comparison = {
    factor: printNumber(provisionedByOtherProfile.value / replicated.value),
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
  const copies = result.dataUnit.measuredCopies ?? replicated.value / data.value;
  const product = format(messages.product, {
    data: textWithoutRange(data),
    replicas: printNumber(copies),
    factor: printNumber(provisioned.value / data.value / copies),
    stored: textWithoutRange(provisioned),
  });
  if (extent === 'product') return [product];
  return [template ? product + punctuation(language).sentence + format(template, comparison) : product];
}

/** Returns a text that compares the block cache with its default. Empty if the cache or the memory is unknown. */
export function cacheComparison(budget: Omit<Budget, 'count'>, language: Language): string[] {
  const [cacheBytes, { totalBytes }] = [blockCacheBytes(budget), budget];
  if (cacheBytes === 0 || !totalBytes) return [];
  const bytes = printBytes(totalBytes * defaultCacheShare, unitFamilyOf(budget));
  const args = { usual: printShare(defaultCacheShare), bytes, share: printShare(cacheBytes / totalBytes) };
  return [formatIn(language)(messages.usualCache, args)];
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
    text: bucketText(budget, language),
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

function figureNamed(result: Pick<QuickSizeResult, 'figures'>, name: string): Figure | undefined {
  return mainFiguresOf(result).find((figure) => figure.name === name);
}

/** Returns a figure's text without its range, in the units that the plan uses. */
function textWithoutRange({ value, unit, family }: Figure): string {
  return printFigure(value, unit, family);
}

/** Returns the step with this name in the tree of a figure's calculation. */
function findInDerivation(derivation: Derivation, name: string): Derivation | undefined {
  return derivation.name === name
    ? derivation
    : derivation.children.flatMap((child) => findInDerivation(child, name) ?? [])[0];
}

/** Returns what a bucket holds today, with its name. */
export function bucketText(budget: Budget, language: Language): string {
  return formatIn(language)(messages.bucket, {
    bytes: printBudgetBytes(budget, budget.neededBytes.mid),
    bucket: budget.scope,
  });
}
