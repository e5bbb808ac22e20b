/** Predictions with 80 % intervals, from some runs and nothing else. */

import type { Interval } from '#core/base/units/quantity';
import { cpuLimit } from '#core/engines/formula/catalogue/compute';
import { band, quantile } from './errors';
import { type Fit, fitTo } from './fit';
import { distance, releaseOf } from './neighbours';
import type { Measure, Run, Setup } from './points';

/** What is left out together: a report. CPU times are all from one report, which is split by row. */
export function foldOf(run: Run): string {
  return run.cpu === undefined ? run.report : `${run.report} ${run.benchmark} ${run.threads} ${run.cpu}`;
}

/** Every run, with what a fit without its environment makes of it. */
function inNewEnvironments(runs: readonly Run[]) {
  return [...new Set(runs.map(({ environment }) => environment))].flatMap((left) => {
    const { model } = fitTo(runs.filter(({ environment }) => environment !== left));
    return runs
      .filter(({ environment }) => environment === left)
      .map((run) => ({ run, modelled: model(run) }));
  });
}

/** A run within this distance is of the same or the next minor release, on the same cluster with the same threads. */
const near = 0.15;

/** The model, corrected by how it erred on similar runs in the same environment, as `observed` corrects `size`. */
export class Predictor {
  readonly fit: Fit;
  private readonly fitted;
  private abroad: ReturnType<typeof inNewEnvironments> | undefined;
  private readonly atHome = new Map<Measure, { ratio: number; isNear: boolean }[]>();

  constructor(private readonly runs: readonly Run[]) {
    this.fit = fitTo(runs);
    this.fitted = runs.map((run) => ({ run, fold: foldOf(run), modelled: this.fit.model(run) }));
  }

  hasSeen(setup: Setup): boolean {
    return this.runs.some(({ environment }) => environment === setup.environment);
  }

  /** The interval is as wide as the errors on those of its own runs of which as much was known. */
  predict(setup: Setup, measure: Measure): Interval {
    const modelled = this.fit.model(setup)[measure];
    const known = this.correction(setup, measure);
    if (known === undefined) return band(this.ratiosAbroad(measure), modelled);
    const all = this.ratiosAtHome(measure);
    const alike = all.filter(({ isNear }) => isNear === known.isNear);
    return band(
      (alike.length < 10 ? all : alike).map(({ ratio }) => ratio),
      modelled * known.factor,
    );
  }

  /**
   * The factor on CPU times in a new environment. Too few machines cost more than too many, so its middle is the least
   * with which nine of ten peaks reach the load that is allowed at the CPU limit.
   */
  cpuError(): Interval {
    const ratios = this.peakRatios(() => true);
    const high = quantile(ratios, 0.9);
    return { low: quantile(ratios, 0.1), mid: Math.max(quantile(ratios, 0.5), high * cpuLimit), high };
  }

  /**
   * Returns the further factor on TiDB's time of a point get. Point gets vary more between environments than other queries,
   * and on the fastest machines they lie below `cpuError`. The low ends of both factors multiply to the lowest tenth of their peaks.
   */
  pointError(): Interval {
    const ratios = this.peakRatios(({ benchmark }) => benchmark === 'point_select');
    return { low: Math.min(1, quantile(ratios, 0.1) / this.cpuError().low), mid: 1, high: 1 };
  }

  /** Returns the modelled capacity by the measured one for some peaks, each by a fit without its environment. */
  private peakRatios(isWanted: (run: Run) => boolean): number[] {
    this.abroad ??= inNewEnvironments(this.runs);
    return this.abroad.flatMap(({ run, modelled }) =>
      run.isPeak && run.throughput !== undefined && isWanted(run) ? [modelled.capacity / run.throughput] : [],
    );
  }

  private correction(setup: Setup, measure: Measure, without?: string) {
    let [sum, weights, least] = [0, 0, Number.POSITIVE_INFINITY];
    for (const { run, fold, modelled } of this.fitted) {
      const measured = run[measure];
      if (measured === undefined || fold === without) continue;
      if (run.environment !== setup.environment || run.benchmark !== setup.benchmark) continue;
      const away = distance(run, setup);
      const weight = (near + away) ** -2 * (near + Math.abs(releaseOf(run) - releaseOf(setup))) ** -2;
      sum += weight * Math.log(measured / modelled[measure]);
      weights += weight;
      least = Math.min(least, away);
    }
    return weights === 0 ? undefined : { factor: Math.exp(sum / weights), isNear: least <= near };
  }

  private ratiosAtHome(measure: Measure) {
    const ratios =
      this.atHome.get(measure) ??
      this.fitted.flatMap(({ run, fold, modelled }) => {
        const [measured, known] = [run[measure], this.correction(run, measure, fold)];
        if (measured === undefined || known === undefined) return [];
        return [{ ratio: (modelled[measure] * known.factor) / measured, isNear: known.isNear }];
      });
    this.atHome.set(measure, ratios);
    return ratios;
  }

  /** Modelled by measured, each run by a fit without its environment. */
  ratiosAbroad(measure: Measure): number[] {
    this.abroad ??= inNewEnvironments(this.runs);
    return this.abroad.flatMap(({ run, modelled }) => {
      const measured = run[measure];
      return measured === undefined ? [] : [modelled[measure] / measured];
    });
  }
}
