/** Builds formulas for the constants that `npm run calibrate` fits to published benchmarks. */

import { type Template, tr } from '../../../base/messages/message';
import type { Interval } from '../../../base/units/quantity';
import { constantExpression, type Formula } from '../formula';
import { calibration } from '../generated/calibration';

/** The citation that every fitted formula gives as its source. */
export const fittedSource = tr('fitted to {count} benchmark reports in TiDB’s documentation', {
  count: calibration.reports.length,
});

/**
 * Returns the formula of one fitted coefficient, as an exact value. Its uncertainty is a separate formula, shared by
 * several coefficients: see `fittedError`.
 */
export function fittedCoefficient(name: string, value: number, unit: string, title: Template): Formula {
  return {
    name,
    unit,
    expression: unit === 'factor' ? `${value}` : `${value} ${unit}`,
    title,
    explanation: tr('For prepared statements like those of sysbench.'),
    source: fittedSource,
  };
}

/** Returns the formula of an error factor whose range covers 80 % of the errors of the fit. */
export function fittedError(name: string, error: Interval, title: Template, explanation: Template): Formula {
  return {
    name,
    unit: 'factor',
    expression: constantExpression(error),
    title,
    explanation,
    source: fittedSource,
  };
}
