/** All that `size` takes from the published runs. */
import { band } from './errors';
import type { Run } from './points';
import { Predictor } from './predictor';

/** The coefficients, the 80 % bands of their errors as factors, and the reports. */
export function calibrationOf(runs: readonly Run[]) {
  const predictor = new Predictor(runs);
  return {
    coefficients: predictor.fit.coefficients,
    cpuError: predictor.cpuError(),
    pointError: predictor.pointError(),
    latencyError: band(predictor.ratiosAbroad('p95')),
    loadError: band(acrossLoads(runs)),
    reports: [...new Set(runs.map(({ report }) => report))],
  };
}

/** The CPU time of a query, by that of the same benchmark under another load. */
function acrossLoads(runs: readonly Run[]): number[] {
  return runs.flatMap((a) =>
    runs.flatMap((b) =>
      a.cpu && b.cpu && a.benchmark === b.benchmark && a.threads < b.threads ? [a.cpu / b.cpu] : [],
    ),
  );
}
