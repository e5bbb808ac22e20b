/** `npm run calibrate` fits the model to the published benchmarks, and writes the coefficients and the plot. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { calibrationOf } from './calibration';
import { holdOut, kinds } from './held-out';
import { plot } from './plot';
import { fittedRuns } from './points';

const note =
  "// Written by `npm run calibrate` from the benchmark reports in TiDB's documentation. Do not edit.";

function calibrate(): void {
  const runs = fittedRuns();
  const heldOut = holdOut(runs, runs);
  const lacking = Object.entries(kinds).flatMap(([kind, is]) => (heldOut.some(is) ? [] : [kind]));
  if (lacking.length > 0) throw new Error(`there are no points of these kinds: ${lacking.join(', ')}`);
  const short = (_: string, value: unknown) =>
    typeof value === 'number' ? Number(value.toPrecision(3)) : value;
  const data = JSON.stringify(calibrationOf(runs), short, 2);
  const units = '// tools/calibrate/model.ts and calibration.ts give the meanings and units.';
  write(
    'core/src/engines/formula/generated/calibration.ts',
    `${note}\n${units}\nexport const calibration = ${data} as const;\n`,
  );
  write('docs/images/sizing-published.svg', plot(heldOut));
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  process.stdout.write(`wrote ${path}\n`);
}

try {
  calibrate();
} catch (error) {
  process.stderr.write(`calibrate: ${error instanceof Error ? error.message : error}\n`);
  process.exitCode = 1;
}
