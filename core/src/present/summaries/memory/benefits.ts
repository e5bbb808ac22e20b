/** Words what today's memory buys: as a table's cell, as a lens's titles, and as the arithmetic behind both. */

import { type Format, formatIn, type Language, message, tr } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import {
  naturalByteFamily,
  printBytes,
  printHardwareBytes,
  printNumber,
  printShare,
} from '../../../base/units/print';
import type {
  CachedData,
  MemoryBenefit,
  TidbBenefit,
  TikvBenefit,
} from '../../../model/results/size/memory-benefits';
import type { Value } from '../../summary';

const cells = {
  all: tr('{total}, caches {share} of the data'),
  hot: tr('{total}, caches {share} of hot data'),
  cache: tr('{total}, {bytes} of block cache'),
  fits: tr('{total}, fits {queries}'),
};

/** What a cell says, as a sentence for a table that is too wide. */
const belowTable = {
  all: tr('TiKV’s memory caches {share} of the data.'),
  hot: tr('TiKV’s memory caches {share} of the hot data.'),
  cache: tr('A TiKV’s memory has {bytes} of block cache.'),
  fits: tr('A TiDB’s memory fits {queries}.'),
};

const titles = {
  all: [
    tr('Memory caches {share} of the data'),
    tr('Memory caches {share} of data'),
    tr('Data {share} cached'),
  ],
  hot: [tr('Memory caches {share} of hot data'), tr('Hot data {share} cached')],
  cache: tr('Memory has {bytes} of block cache'),
  shortCache: tr('Memory has {bytes} of cache'),
  fits: tr('Memory fits {queries}'),
};

const queries = {
  one: tr('1 query of {bytes}'),
  many: tr('{count} queries of {bytes}'),
  guessed: tr('about {count} queries of {bytes}'),
};

const sentences = {
  caches: tr(
    'The {stores} TiKV that serve reads have {caches} of block cache together. Data is assumed to fill {part} of it, which is {held}.',
  ),
  all: tr('That is {share} of the {data} of data before compression.'),
  hot: tr('That is {share} of the {data} of hot data before compression.'),
  enough: tr('That is enough for all {data}.'),
  copies: tr('The data counts {copies} times, because each replica that serves reads caches it.'),
  queries: tr(
    'The TiDB on {scope} can use {usable}, and needs an estimated {base} without large queries. The rest fits {queries}, which is the default of `tidb_mem_quota_query`.',
  ),
  guess: tr('The estimate includes a guess of {bytes} for its {count} connections.'),
};

/** Prints the block cache of a machine or Pod in the units of its memory. */
export function printCacheBytes({ cacheBytes, totalBytes }: TikvBenefit) {
  return printBytes(cacheBytes, naturalByteFamily(totalBytes), 'rough');
}

function queriesText({ queries: count, queryBytes, guessedBytes }: TidbBenefit) {
  const template = count === 1 ? queries.one : guessedBytes > 0 ? queries.guessed : queries.many;
  return message(template, { count: printNumber(count), bytes: printHardwareBytes(queryBytes) });
}

/** Returns a cell such as `64 GiB, caches 3 % of the data`. */
export function benefitCell(benefit: MemoryBenefit, language: Language): Value {
  const [format, total] = [formatIn(language), printHardwareBytes(benefit.totalBytes)];
  const cell = (kind: keyof typeof cells, args: Parameters<Format>[1]) => ({
    text: format(cells[kind], { total, ...args }),
    narrow: { text: total, sentence: format(belowTable[kind], args) },
  });
  if (benefit.role === 'tidb') return cell('fits', { queries: queriesText(benefit) });
  const { cached } = benefit;
  return cached
    ? cell(cached.isHot ? 'hot' : 'all', { share: printShare(cached.share, 'rough') })
    : cell('cache', { bytes: printCacheBytes(benefit) });
}

/** Returns the titles of a lens, from the longest to the shortest. */
export function benefitTitles(benefit: MemoryBenefit, language: Language): string[] {
  const format = formatIn(language);
  if (benefit.role === 'tidb') return [format(titles.fits, { queries: queriesText(benefit) })];
  const { cached } = benefit;
  return cached
    ? (cached.isHot ? titles.hot : titles.all).map((title) =>
        format(title, { share: printShare(cached.share, 'rough') }),
      )
    : [titles.cache, titles.shortCache].map((title) => format(title, { bytes: printCacheBytes(benefit) }));
}

/** Returns the arithmetic of each benefit. That of the caches is about all TiKV, so it stands once. */
export function benefitSentences(benefits: readonly MemoryBenefit[], language: Language): string[] {
  const texts = benefits.map((benefit) =>
    benefit.role === 'tidb'
      ? querySentences(benefit, language)
      : benefit.cached && cacheSentences(benefit.cached, language),
  );
  return [...new Set(texts.flatMap((text) => text?.join(punctuation(language).sentence) ?? []))];
}

function cacheSentences(cached: CachedData, language: Language): string[] {
  const { share, stores, cachesBytes, dataShare, dataBytes, isHot, readCopies } = cached;
  const format = formatIn(language);
  // All sizes have the units of the data, so that a reader can divide them.
  const print = (bytes: number) => printBytes(bytes, naturalByteFamily(dataBytes));
  return [
    format(sentences.caches, {
      stores,
      caches: print(cachesBytes),
      part: printShare(dataShare),
      held: print(cachesBytes * dataShare),
    }),
    format(share >= 1 ? sentences.enough : isHot ? sentences.hot : sentences.all, {
      share: printShare(share, 'rough'),
      data: print(dataBytes),
    }),
    ...(readCopies > 1 ? [format(sentences.copies, { copies: readCopies })] : []),
  ];
}

function querySentences(benefit: TidbBenefit, language: Language): string[] {
  const { scope, usableBytes, baseBytes, guessedBytes, connections } = benefit;
  const format = formatIn(language);
  const print = (bytes: number) => printBytes(bytes, 'binary');
  const [usable, base] = [print(usableBytes), print(baseBytes)];
  return [
    format(sentences.queries, { scope, usable, base, queries: queriesText(benefit) }),
    ...(guessedBytes > 0
      ? [format(sentences.guess, { bytes: print(guessedBytes), count: printNumber(connections) })]
      : []),
  ];
}
