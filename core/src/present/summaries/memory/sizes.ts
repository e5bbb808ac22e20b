/** Builds the table of what TiKV's memory buys, for the `size` command, the memory hover and the tab *Capacity*. */

import { lazyFields, withFields } from '../../../base/collections/lazy-fields';
import { formatIn, type Language, render, tr } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import {
  naturalByteFamily,
  printBytes,
  printHardwareBytes,
  printNumber,
  printShare,
} from '../../../base/units/print';
import type { Interval } from '../../../base/units/quantity';
import { statusMarks } from '../../../model/results/outcome';
import type { MemoryBasis, MemorySize } from '../../../model/results/size/memory-sizes';
import type { SizeResult } from '../../../model/results/size-result';
import type { Cell, Section, Table } from '../../summary';
import { leftColumn, rightColumn } from '../parts';

const messages = {
  title: tr('What memory buys'),
  memory: tr('Memory of a TiKV'),
  cache: tr('Block cache'),
  hot: tr('Hot data cached'),
  all: tr('Data cached'),
  reads: tr('Disk reads/s, no node down'),
  stated: tr('{bytes}, today'),
  requested: tr('{bytes} requested'),
  recommended: tr('{bytes} recommended'),
  range: tr('{reads} ({low} to {high})'),
  estimated: [
    tr('The reads of the busiest store are estimated.'),
    tr('`observed.cacheHitRate` replaces the estimate.'),
  ],
  measured: tr('The reads of the busiest store follow from the measured hit rate of {share}.'),
  fits: [tr('The hot data is assumed to fit.'), tr('`workload.hotData` gives its size.')],
  onlyHot: tr('The cache needs to hold only the hot data, which is the part that is read often.'),
  blocks: tr('Hot data counts in whole blocks of 32 KiB, so scattered hot rows make all data hot.'),
};

/** The key of the plan that replaces the estimate of the disk reads. */
export const hitRateKey = 'observed.cacheHitRate';

type Sizes = Pick<SizeResult, 'memorySizes' | 'memoryBasis'>;

/** Returns the section, or none if there are no sizes. They are computed only if its table or its items are read. */
export function memorySizesSections(result: Sizes, language: Language, namesKeys = true): Section[] {
  const basis = result.memoryBasis;
  if (basis === undefined) return [];
  const format = formatIn(language);
  const items = () => {
    const { hitRate, hasHotData } = basis;
    if (!result.memorySizes[0]?.diskReads) return [];
    if (hitRate !== null) return [format(messages.measured, { share: printShare(hitRate, 'exact') })];
    const sentences = [messages.estimated, ...(hasHotData ? [] : [messages.fits])].flatMap((factAndKey) =>
      factAndKey.slice(0, namesKeys ? 2 : 1),
    );
    return [sentences.map((one) => format(one)).join(punctuation(language).sentence)];
  };
  const table = () => sizesTable(result.memorySizes, basis, language);
  const heading = {
    id: 'memory-sizes',
    title: format(messages.title),
    text: format(basis.hasHotData ? messages.blocks : messages.onlyHot),
  };
  return [withFields(heading, lazyFields({ table, items }))];
}

/** Returns true if the table has disk reads that a measured hit rate would replace. */
export function hasEstimatedReads({ memoryBasis, memorySizes }: Sizes): boolean {
  return memoryBasis?.hitRate === null && Boolean(memorySizes[0]?.diskReads);
}

function sizesTable(sizes: readonly MemorySize[], basis: MemoryBasis, language: Language): Table {
  const format = formatIn(language);
  const family = naturalByteFamily(sizes[1]?.memoryBytes ?? 0);
  const rough = (count: number) => printNumber(Number(count.toPrecision(2)));
  const printReads = (reads: Interval) => {
    const [low, mid, high] = [rough(reads.low), rough(reads.mid), rough(reads.high)];
    return low === high ? mid : format(messages.range, { reads: mid, low, high });
  };
  const rows = sizes.map(({ memoryBytes, cacheBytes, cachedShare, diskReads, status }, index): Cell[] => {
    const bytes = printHardwareBytes(memoryBytes);
    return [
      index === 1 ? format(messages[basis.memory], { bytes }) : bytes,
      printBytes(cacheBytes, family, 'rough'),
      { text: render(printShare(cachedShare, 'rough'), language), bar: cachedShare },
      ...(diskReads ? [printReads(diskReads)] : []),
      { text: statusMarks[status], status },
    ];
  });
  return {
    columns: [
      leftColumn(format(messages.memory)),
      rightColumn(format(messages.cache)),
      rightColumn(format(basis.hasHotData ? messages.hot : messages.all)),
      ...(sizes[0]?.diskReads ? [leftColumn(format(messages.reads))] : []),
      leftColumn(''),
    ],
    rows,
  };
}
