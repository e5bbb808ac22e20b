/** Round values for the steps of a control, and how files spell a size. */

import { printBytes } from '../../base/units/print';
import type { ByteFamily } from '../../base/units/unit';

const digits = [10, 12, 15, 20, 25, 30, 40, 50, 60, 80];

/** Ten round numbers for each power of ten, rising. */
export function roundNumbers(least: number, most: number): number[] {
  const found: number[] = [];
  for (let power = Math.floor(Math.log10(least)) - 1; 10 ** power <= most; power++)
    found.push(...digits.map((digit) => Number(`${digit}e${power}`)));
  return found.filter((value) => value >= least && value <= most);
}

/** The bytes of so many GB. In the binary family 500 stands for 500 GiB, and 2000 for 2 TiB. */
export function gigabytes(count: number, family: ByteFamily): number {
  if (family === 'decimal') return Math.round(count * 1e9);
  const power = Math.floor(Math.log10(count) / 3);
  return Math.round((count / 1000 ** power) * 1024 ** (power + 3));
}

/** `1.5 TB`, for the plan. A comma would end the value in a flow map. */
export function sizeYaml(bytes: number, family = familyOf(bytes)): string {
  return printBytes(bytes, family).replaceAll(',', '');
}

/** The family in which a size was written, down to whole MB. */
export function familyOf(bytes: number): ByteFamily {
  return bytes % 1e6 === 0 && bytes % 2 ** 30 !== 0 ? 'decimal' : 'binary';
}

const kubernetesUnits = [
  ['Ti', 2 ** 40],
  ['Gi', 2 ** 30],
  ['T', 1e12],
  ['G', 1e9],
] as const;

/** `1536Gi`, for a manifest. A size that is round in no unit is cut to whole MiB. */
export function kubernetesSize(bytes: number): string {
  const [unit, size] = kubernetesUnits.find(([, whole]) => bytes % whole === 0) ?? ['Mi', 2 ** 20];
  return `${Math.floor(bytes / size)}${unit}`;
}
