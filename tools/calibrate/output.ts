/** Writes the files of `npm run calibrate`, and reports its errors. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

/** Returns indented JSON in which each number has `digits` significant digits. */
export function shortJson(data: unknown, digits: number): string {
  const short = (_: string, value: unknown) =>
    typeof value === 'number' ? Number(value.toPrecision(digits)) : value;
  return JSON.stringify(data, short, 2);
}

export function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  process.stdout.write(`wrote ${path}\n`);
}

/** Runs one step. If it throws, the message is printed and the program ends with code 1. */
export function runCalibration(step: () => void): void {
  try {
    step();
  } catch (error) {
    process.stderr.write(`calibrate: ${error instanceof Error ? error.message : error}\n`);
    process.exitCode = 1;
  }
}
