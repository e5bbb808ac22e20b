/** Sizes in the few columns of a lens. */

import { printBytes, printNumber, roundFamily } from '../../base/units/print';
import type { ByteFamily } from '../../base/units/unit';

/** Two digits, or as many as stand before the point: `1.6 TB`, `473 GB`. */
export function printRoughly(bytes: number, family: ByteFamily): string {
  const unit = unitOf(bytes, family);
  const step = bytes < 10 * unit ? unit / 10 : unit;
  return printBytes(Math.round(bytes / step) * step, family);
}

/** A part and its whole, with one unit where that reads well: `1.6` of `3 TB`, but `21 GB` of `2 TB`. */
export function printPart(bytes: number, totalBytes: number): { part: string; total: string } {
  const family = roundFamily(totalBytes);
  const inUnits = bytes / unitOf(totalBytes, family);
  const part =
    inUnits < 0.1 || inUnits >= 999.5
      ? printRoughly(bytes, family)
      : printNumber(inUnits < 10 ? Number(inUnits.toPrecision(2)) : Math.round(inUnits));
  return { part, total: printBytes(totalBytes, family) };
}

/** The size of the unit that `printBytes` chooses. */
function unitOf(bytes: number, family: ByteFamily): number {
  const base = family === 'binary' ? 1024 : 1000;
  let unit = 1;
  while (bytes / (unit * base) >= 0.9995 && unit < base ** 6) unit *= base;
  return unit;
}
