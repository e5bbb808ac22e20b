/** Each report predicted by a fit that has not seen it. */
import type { Interval } from '#core/base/units/quantity';
import { general, modelOf } from './model';
import { nearestFigure } from './neighbours';
import { type Measure, measures, type Run } from './points';
import { foldOf, Predictor } from './predictor';

export interface HeldOut {
  readonly run: Run;
  readonly measure: Measure;
  readonly measured: number;
  readonly predicted: Interval;
  readonly neighbour: number | undefined;
  /** Another report of the fit is from the same environment. */
  readonly isSeen: boolean;
  readonly predictor: Predictor;
}

/** `known`: the runs to fit to. Those of the report that is judged are taken out of them. */
export function holdOut(judged: readonly Run[], known: readonly Run[]): HeldOut[] {
  return [...new Set(judged.map(foldOf))].flatMap((fold) => {
    const others = known.filter((run) => foldOf(run) !== fold);
    const predictor = new Predictor(others);
    const judge = (run: Run, measure: Measure): HeldOut[] => {
      const measured = run[measure];
      if (measured === undefined) return [];
      const predicted = predictor.predict(run, measure);
      const neighbour = nearestFigure(others, run, measure);
      return [{ run, measure, measured, predicted, neighbour, isSeen: predictor.hasSeen(run), predictor }];
    };
    return judged
      .filter((run) => foldOf(run) === fold)
      .flatMap((run) => measures.flatMap((measure) => judge(run, measure)));
  });
}

/** Predicted by measured. */
export function ratioOf({ predicted, measured }: HeldOut): number {
  return predicted.mid / measured;
}

/** The capacity as `size` has it, which knows nothing of the environment, by the measured peak. */
export function capacityRatio({ run, predictor, measured }: HeldOut): number {
  return modelOf(run)(predictor.fit.coefficients, general).capacity / predictor.cpuError().mid / measured;
}

/** The kinds of predictions whose errors are told apart. */
export const kinds = {
  seen: ({ measure, isSeen }) => measure === 'throughput' && isSeen,
  unseen: ({ measure, isSeen }) => measure === 'throughput' && !isSeen,
  p95: ({ measure, run }) => measure === 'p95' && run.benchmark !== 'point_select',
  pointP95: ({ measure, run }) => measure === 'p95' && run.benchmark === 'point_select',
  cpu: ({ measure }) => measure === 'cpu',
  peak: ({ measure, run }) => measure === 'throughput' && run.isPeak,
} satisfies Record<string, (one: HeldOut) => boolean>;
