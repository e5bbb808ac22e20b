/** Decides which series of a history are used space, and so are added up. */

import { sum } from '../../../../base/collections/sum';

export interface SizeSeries {
  readonly name: string;
  /** The bytes at each time of the file, in order. NaN if the series has no value then. */
  readonly bytes: Float64Array;
  /** The smallest change that its newest value can show. */
  readonly roundingBytes: number;
}

const words = (latin: string, chinese: string) =>
  new RegExp(`(?<![a-z])(?:${latin})(?![a-z])|${chinese}`, 'i');
const usedWords = words('used|belegt', '已用|已使用|使用量|占用');
const spaceWords = words(
  'capacity|avail|available|free|unused|remaining|quota|limit|kapazität|frei|verfügbar',
  '容量|可用(?!区)|剩余|空闲',
);
/** PD's panels name a TiFlash only by its port. */
const otherWords = words(
  'growth|delta|change|diff|increase|zuwachs|average|avg|mean|forecast|rows|qps|tiflash',
  '增长|增量|平均|:3930\\b',
);
const totalWords = words('total|sum|summe|gesamt', '合计|总');

/** Returns whether a name says that it is about used space. */
export const namesUsedSpace = (name: string) => usedWords.test(name);

/** Returns whether a name says that it is about the capacity or the available space. */
export const namesOtherSpace = (name: string) => spaceWords.test(name) && !namesUsedSpace(name);

/** Returns whether a name is that of one store: an address, a Pod, or a numbered store. */
export const namesStore = (name: string) =>
  /\d\.\d+\.\d+\.\d|\S:\d{4,5}\b|(?:kv|store|node)[-_ ]?\d/i.test(name);

/** Even an empty store takes more. Smaller figures are counts, or lack their unit. */
const minBytes = 1e7;
const maxBytes = 1e17;

const mostOf = ({ bytes }: SizeSeries) => bytes.reduce((most, value) => Math.max(most, value || 0), 0);
const countOf = ({ bytes }: SizeSeries) => bytes.reduce((count, value) => count + Number(value > 0), 0);
const distinctOf = ({ bytes }: SizeSeries) => new Set(bytes.filter((value) => value > 0)).size;

/** Returns the series to add up, and the one that states their total, if there is one. */
export function usedSeriesOf(all: readonly SizeSeries[]): { added: SizeSeries[]; total?: SizeSeries } {
  const sizes = all
    .map((series) => ({ series, most: mostOf(series) }))
    .filter(
      ({ series: { name }, most }) =>
        !namesOtherSpace(name) && !otherWords.test(name) && most >= minBytes && most <= maxBytes,
    )
    .sort((a, b) => b.most - a.most);
  const [largest, ...parts] = sizes.map(({ series }) => series);
  if (largest === undefined) return { added: [] };
  if (namesStore(largest.name) && !totalWords.test(largest.name)) return { added: [largest, ...parts] };
  const isNamedTotal = totalWords.test(largest.name);
  if ((parts.length > 1 || isNamedTotal) && isSumOf(largest, parts))
    // The parts also show when stores come or go.
    return {
      added: parts.some((part) => countOf(part) >= countOf(largest)) ? parts : [largest],
      total: largest,
    };
  // As in the output of `df`, a column such as `Size` or `Total` may be the capacity. It hardly ever changes.
  const isCapacity =
    parts.some((part) => distinctOf(part) > 3 * distinctOf(largest)) &&
    (isNamedTotal || mostOf(largest) > sum(parts.map(mostOf)));
  if (isCapacity) return usedSeriesOf(parts);
  return isNamedTotal ? { added: [largest], total: largest } : { added: [largest, ...parts] };
}

function isSumOf(total: SizeSeries, parts: readonly SizeSeries[]): boolean {
  const rounding = sum([total, ...parts].map(({ roundingBytes }) => roundingBytes)) / 2;
  const agreeing = total.bytes.filter(
    (bytes, at) => Math.abs(bytes - sum(parts.map((part) => part.bytes[at] || 0))) <= rounding + bytes / 1000,
  );
  return agreeing.length >= 0.8 * countOf(total);
}
