/** `npm run calibrate` fits the model to the published benchmarks, and writes the coefficients and the plot. */
import { calibrationOf } from './calibration';
import { holdOut, kinds } from './held-out';
import { runCalibration, shortJson, write } from './output';
import { plot } from './plot';
import { fittedRuns } from './points';

const note =
  "// Written by `npm run calibrate` from the benchmark reports in TiDB's documentation. Do not edit.";

function calibrate(): void {
  const runs = fittedRuns();
  const heldOut = holdOut(runs, runs);
  const lacking = Object.entries(kinds).flatMap(([kind, is]) => (heldOut.some(is) ? [] : [kind]));
  if (lacking.length > 0) throw new Error(`there are no points of these kinds: ${lacking.join(', ')}`);
  const data = shortJson(calibrationOf(runs), 3);
  const units = '// tools/calibrate/model.ts and calibration.ts give the meanings and units.';
  write(
    'core/src/engines/formula/generated/calibration.ts',
    `${note}\n${units}\nexport const calibration = ${data} as const;\n`,
  );
  write('docs/images/sizing-published.svg', plot(heldOut));
}

runCalibration(calibrate);
