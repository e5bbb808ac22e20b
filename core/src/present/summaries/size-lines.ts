/** The lines below the table of `size`: how storage and memory add up, each beside the usual rule, then S3 and hot data. */

import { formatIn, type Language, type Template } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printNumber, printShare } from '../../base/units/print';
import type { Derivation } from '../../engines/formula/derivation';
import type { Figure, SizeGlance } from '../../model/results/size-result';
import type { SummaryFigure } from '../summary';
import { atHorizon, bytesOf, isSized, namedParts, tightest } from './size-budgets';

const messages = {
  storage: { en: 'Storage', 'zh-cn': '存储' },
  product: {
    en: '{data} × {replicas} replicas × {factor} = {stored} today',
    'zh-cn': '{data} × {replicas} 副本 × {factor} = 当前 {stored}',
  },
  usualFactor: {
    en: 'the usual factor of {factor} gives {bytes}: it adds a reserve and ignores compression to {share}',
    'zh-cn': '按常用系数 {factor} 为 {bytes}：该系数含预留空间，且未计入压缩至 {share}',
  },
  compressed: {
    en: 'the usual factor; with compression to {share} and no reserve it is {bytes}',
    'zh-cn': '按常用系数；计入压缩至 {share} 且不含预留空间时为 {bytes}',
  },
  measured: {
    en: 'measured or set in the plan; the usual factor of {factor} gives {bytes}',
    'zh-cn': '来自实测或规划文件；按常用系数 {factor} 为 {bytes}',
  },
  counted: { en: 'as PD counts it', 'zh-cn': '来自 PD 的统计' },
  memory: { en: 'TiKV memory', 'zh-cn': 'TiKV 内存' },
  usualCache: {
    en: 'the usual rule counts only a cache of {usual}, or {bytes}; here it takes {share}',
    'zh-cn': '常用规则只计 {usual} 的 block cache，即 {bytes}；此处为 {share}',
  },
  sameCache: {
    en: 'the usual rule counts only the cache, at {usual}',
    'zh-cn': '常用规则只计 {usual} 的 block cache，不含其余各项',
  },
  bucket: { en: '{bytes} in {bucket} today', 'zh-cn': '{bucket} 中当前有 {bytes}' },
  bucketLater: { en: '{bytes} in month {month}', 'zh-cn': '第 {month} 个月为 {bytes}' },
  hot: { en: 'Hot data', 'zh-cn': '热数据' },
  blockCaches: { en: 'TiKV’s block caches hold {share}', 'zh-cn': 'TiKV 的 block cache 可容纳 {share}' },
  computeCaches: {
    en: 'the caches of the Compute Nodes hold {share}',
    'zh-cn': 'Compute Node 的缓存可容纳 {share}',
  },
} satisfies Record<string, Template>;

/** Of a machine's memory. Source: TiKV, `storage.block-cache.capacity`. */
const usualCacheShare = 0.45;

/** A line that has nothing to say is undefined. Its `note` has the usual rule. */
export function sizeLines(
  result: SizeGlance,
  language: Language,
): Record<'storage' | 'memory' | 's3' | 'hot', SummaryFigure | undefined> {
  return {
    storage: storageLine(result, language),
    memory: memoryLine(result, language),
    s3: s3Line(result, language),
    hot: hotLine(result, language),
  };
}

/** The last month that the answer looks at. */
export function horizonOf({ needs }: SizeGlance): number {
  return needs[0]?.byMonth.at(-1)?.month ?? 0;
}

function storageLine(result: SizeGlance, language: Language): SummaryFigure | undefined {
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
  // Both profiles take what PD has counted, so the usual factor is in neither.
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

function memoryLine({ budgetsToday }: SizeGlance, language: Language): SummaryFigure | undefined {
  const format = formatIn(language);
  const budget = tightest(budgetsToday, 'memory', 'tikv');
  if (budget === undefined || !isSized(budget)) return undefined;
  const parts = namedParts(budget, language);
  // All parts are in the unit of the first.
  const [first] = parts;
  const unit = first ? first.bytes / Number.parseFloat(first.text.replaceAll(',', '')) : 1;
  const texts = parts.map(
    ({ label, text, bytes }, at) =>
      `${label} ${at === 0 ? text : printNumber(Number((bytes / unit).toPrecision(2)))}`,
  );
  const cache = parts.find(({ name }) => name === 'block-cache');
  const total = budget.totalBytes;
  const share = cache && total ? printShare(cache.bytes / total) : undefined;
  const usual = printShare(usualCacheShare);
  const bytes = bytesOf(budget, (total ?? 0) * usualCacheShare);
  return {
    label: format(messages.memory),
    text: texts.join(punctuation[language].comma),
    note:
      share && format(share === usual ? messages.sameCache : messages.usualCache, { usual, bytes, share }),
  };
}

function s3Line(result: SizeGlance, language: Language): SummaryFigure | undefined {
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

function hotLine(result: SizeGlance, language: Language): SummaryFigure | undefined {
  const format = formatIn(language);
  const held = (name: string, template: Template) => {
    const figure = figureNamed(result, name);
    return figure === undefined ? [] : [format(template, { share: printShare(figure.value) })];
  };
  const texts = [
    ...held('memory.cacheShare', messages.blockCaches),
    ...held('tiflash.hotCacheShare', messages.computeCaches),
  ];
  const text = texts.join(punctuation[language].semicolon);
  return text === '' ? undefined : { label: format(messages.hot), text };
}

function figureNamed({ figures }: SizeGlance, name: string): Figure | undefined {
  return figures.find((figure) => figure.name === name);
}

/** The text without its range, in the units that the plan uses. */
function middleOf({ text }: Figure): string {
  return text.replace(/ \(.*/, '');
}

function find(derivation: Derivation, name: string): Derivation | undefined {
  return derivation.name === name
    ? derivation
    : derivation.children.flatMap((child) => find(child, name) ?? [])[0];
}
