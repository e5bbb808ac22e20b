/** Dates the amount of data that a form or a question has written into a plan. */

import { parseFile } from '../../base/text/parse';
import type { Day } from '../../base/units/day';
import { measuredOnDay } from '../../edits/measured-on-day';
import { withPlanEntries } from '../../input/formats/plan/entries';
import { readPlan } from '../../input/formats/plan/read';
import type { InputFile } from '../../workspace/files';
import { writtenAt } from './field';
import type { PlannedCluster } from './question';

/**
 * Returns the text of a plan that has just got a new amount of data, with `today` as the day of its figures. The amount
 * of a cluster that does not run yet is no measurement, so that text stays as it is.
 */
export function withMeasuredDay(before: PlannedCluster, { path, text }: InputFile, today: Day): string {
  const { plan } = readPlan(parseFile(path, text));
  const runs =
    plan.workload.dataFrom === 'sizeOnDisk' ||
    [plan.asOf, before.cluster.running].some(Boolean) ||
    [plan, before.plan].some((one) => writtenAt(one, 'observed') !== '');
  if (!runs) return text;
  // A QPS that was entered together with the amount is today's already.
  const entered = ['workload.qps', 'observed.qps'].flatMap((key) => {
    const yaml = writtenAt(plan, key);
    return yaml === writtenAt(before.plan, key) ? [] : { path: key.split('.'), yaml };
  });
  const dated = withPlanEntries(path, text, measuredOnDay(before, today, entered));
  return dated.ok ? dated.result : text;
}
