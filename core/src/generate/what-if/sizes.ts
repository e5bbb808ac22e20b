/**
 * Provides round values for the steps of a control, and formats sizes for files. A size belongs to the decimal family
 * of units (GB) or to the binary family (GiB).
 */

import { printBytes } from '../../base/units/print';
import type { ByteFamily } from '../../base/units/unit';
import { familyOf } from '../../model/sizing/families';

/** The first two digits of the round numbers. */
const leadingDigits = [10, 12, 15, 20, 25, 30, 40, 50, 60, 80];

/** Returns the round numbers from `min` to `max` in ascending order, ten for each power of ten. */
export function roundNumbers(min: number, max: number): number[] {
  const candidates: number[] = [];
  for (let power = Math.floor(Math.log10(min)) - 1; 10 ** power <= max; power++)
    candidates.push(...leadingDigits.map((leading) => Number(`${leading}e${power}`)));
  return candidates.filter((value) => value >= min && value <= max);
}

/**
 * Converts a number of GB to bytes. In the binary family each factor of 1000 becomes 1024, so 500 means 500 GiB and
 * 2000 means 2 TiB.
 */
export function gigabytes(count: number, family: ByteFamily): number {
  if (family === 'decimal') return Math.round(count * 1e9);
  const thousands = Math.floor(Math.log10(count) / 3);
  return Math.round((count / 1000 ** thousands) * 1024 ** (thousands + 3));
}

/** Formats a size for the plan, such as `1.5 TB`. Commas are removed, because they would end the value inside `{ … }`. */
export function sizeYaml(bytes: number, family = familyOf(bytes)): string {
  return printBytes(bytes, family).replaceAll(',', '');
}

const kubernetesUnits = [
  ['Ti', 2 ** 40],
  ['Gi', 2 ** 30],
  ['T', 1e12],
  ['G', 1e9],
] as const;

/** Formats a size for a manifest, such as `1536Gi`. A size that is not whole in any unit is rounded down to MiB. */
export function kubernetesSize(bytes: number): string {
  const [unit, size] = kubernetesUnits.find(([, unitBytes]) => bytes % unitBytes === 0) ?? ['Mi', 2 ** 20];
  return `${Math.floor(bytes / size)}${unit}`;
}
