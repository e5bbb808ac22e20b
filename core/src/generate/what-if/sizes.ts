/** Provides round values for the steps of a control, and formats sizes for files. */

import { printBytes } from '../../base/units/print';
import type { ByteFamily } from '../../base/units/unit';

const digits = [10, 12, 15, 20, 25, 30, 40, 50, 60, 80];

/** Returns the round numbers from `least` to `most` in ascending order, ten for each power of ten. */
export function roundNumbers(least: number, most: number): number[] {
  const found: number[] = [];
  for (let power = Math.floor(Math.log10(least)) - 1; 10 ** power <= most; power++)
    found.push(...digits.map((digit) => Number(`${digit}e${power}`)));
  return found.filter((value) => value >= least && value <= most);
}

/** Converts a number of GB to bytes. In the binary family, 500 means 500 GiB and 2000 means 2 TiB. */
export function gigabytes(count: number, family: ByteFamily): number {
  if (family === 'decimal') return Math.round(count * 1e9);
  const power = Math.floor(Math.log10(count) / 3);
  return Math.round((count / 1000 ** power) * 1024 ** (power + 3));
}

/** Formats a size for the plan, such as `1.5 TB`. Commas are removed, because they would end the value in a flow map. */
export function sizeYaml(bytes: number, family = familyOf(bytes)): string {
  return printBytes(bytes, family).replaceAll(',', '');
}

/** Guesses whether a size was written in decimal or binary units. Decimal sizes are recognised down to whole MB. */
export function familyOf(bytes: number): ByteFamily {
  return bytes % 1e6 === 0 && bytes % 2 ** 30 !== 0 ? 'decimal' : 'binary';
}

const kubernetesUnits = [
  ['Ti', 2 ** 40],
  ['Gi', 2 ** 30],
  ['T', 1e12],
  ['G', 1e9],
] as const;

/** Formats a size for a manifest, such as `1536Gi`. A size that is not whole in any unit is rounded down to MiB. */
export function kubernetesSize(bytes: number): string {
  const [unit, size] = kubernetesUnits.find(([, whole]) => bytes % whole === 0) ?? ['Mi', 2 ** 20];
  return `${Math.floor(bytes / size)}${unit}`;
}
