/** Recognises a growth that is given in rows, such as `40M rows/day`, and converts it to bytes. */

import { parseQuantity } from './parse-quantity';
import { printBytes } from './print';
import { rowRatePattern } from './spelling';

/** Returns the same growth in bytes, such as `40 GB/day`, or undefined if `text` is no number of rows in a period. */
export function rowRateInBytes(text: string, rowBytes: number): string | undefined {
  const [, number = '', period = ''] = rowRatePattern.exec(text.trim()) ?? [];
  const rows = parseQuantity(number, 'count');
  if (!rows.ok) return undefined;
  const rate = parseQuantity(`${printBytes(rows.value.mid * rowBytes)}/${period}`, 'byteRate', 'calendar');
  return rate.ok ? rate.spelling : undefined;
}
