/**
 * Collects the inputs of the cost formulas for one month. Machines, S3 and traffic must all be billed for the same
 * month.
 */

import type { GivenValue } from '../../engines/formula/sheet';
import { sources } from './assumptions';
import type { Demand } from './demand';
import { grown } from './growing';
import { lazily } from './intervals';
import { isDisaggregated } from './subject';

/** Returns the inputs for the bill `month` months from now. */
export function billedMonthInputs(
  { subject, sheet, growing }: Demand,
  month: number,
): [string, GivenValue][] {
  const source = month === 0 ? sources.plan : sources.grown;
  const objects = isDisaggregated(subject.cluster) ? sheet.value('tiflash_storage') : undefined;
  // Growth in percent adds more bytes each month, and growth in bytes a day does not.
  const isCompounded = subject.plan?.workload.growth?.value.dimension === 'growth';
  const objectBytes = lazily((end) => (objects === undefined ? 0 : grown(objects, growing.data, month, end)));
  return [
    ['object_bytes', { value: objectBytes, source, from: ['tiflash_storage'] }],
    ['load_factor', { value: lazily((end) => growing.queries(month, end)), source }],
    ['growth_factor', { value: lazily((end) => (isCompounded ? growing.data(month, end) : 1)), source }],
  ];
}
