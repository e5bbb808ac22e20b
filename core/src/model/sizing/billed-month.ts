/**
 * Collects the inputs of the cost formulas for one month. Machines, S3 and traffic must all be billed for the same
 * month.
 */

import type { GivenValue } from '../../engines/formula/sheet';
import { sources } from './assumptions';
import type { Demand } from './demand';
import { amountAfterGrowth } from './forecast/growing';
import { growsByBytes } from './forecast/rates';
import { lazyInterval } from './intervals';
import { isDisaggregated } from './subject';

/** Returns the inputs for the bill `month` months from now. */
export function billedMonthInputs(
  { subject, sheet, forecast, growing }: Demand,
  month: number,
): [string, GivenValue][] {
  const source = month === 0 ? sources.plan : sources.atHorizon;
  // Only disaggregated TiFlash keeps its data in S3, where it is billed as `object_bytes`.
  const s3BytesToday = isDisaggregated(subject.cluster) ? sheet.value('tiflash_storage') : undefined;
  // `growth_factor` scales the rate at which data is added. That rate rises if the plan's growth is a percentage, and
  // is constant if it is in bytes per day.
  const s3Bytes = lazyInterval((end) =>
    s3BytesToday === undefined ? 0 : amountAfterGrowth(s3BytesToday, growing.data, month, end),
  );
  return [
    ['object_bytes', { value: s3Bytes, source, from: ['tiflash_storage'] }],
    ['load_factor', { value: lazyInterval((end) => Math.max(0, forecast.queries.at(month, end))), source }],
    [
      'growth_factor',
      {
        value: lazyInterval((end) => (growsByBytes(subject.plan) ? 1 : forecast.data.trend(month, end))),
        source,
      },
    ],
  ];
}
