/** Formats a measured size for the plan. */

import { byteUnitOf } from '../../base/units/print';
import type { ByteFamily } from '../../base/units/unit';

/** Formats a size with five digits. With three, a deadline could move by days. */
export function preciseSize(bytes: number, family: ByteFamily = 'binary'): string {
  const { symbol, size } = byteUnitOf(bytes, family);
  return `${Number((bytes / size).toPrecision(5))} ${symbol}`;
}
