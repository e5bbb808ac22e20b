/**
 * The second step of `npm run calibrate` writes the factors of `workload.costPerQuery`. It is a program of its own,
 * because it must load the coefficients that the first step has just written.
 */

import { readFileSync } from 'node:fs';
import { measurementsOf } from '../../conformance/measurements';
import { runCalibration, shortJson, write } from '../output';
import { factorsOf } from './factors';
import type { Run } from './runs';

runCalibration(() => {
  const runs: Run[] = JSON.parse(readFileSync(`${measurementsOf('applications')}/runs.json`, 'utf8'));
  const factors = { tidb: factorsOf(runs, 'tidb'), tikv: factorsOf(runs, 'tikv') };
  write(
    'core/src/base/facts/generated/application-factors.ts',
    `// Written by \`npm run calibrate\` from measured applications. Do not edit.
// tools/calibrate/applications/factors.ts gives the method.
export const applicationFactors = ${shortJson(factors, 2)} as const;
`,
  );
});
