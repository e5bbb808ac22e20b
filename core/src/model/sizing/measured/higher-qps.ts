/** Finds a measured QPS that is well above the planned one. The planned one may be out of date, and hide a shortage. */

import { type Message, message, tr } from '../../../base/messages/message';
import { printNumber } from '../../../base/units/print';
import type { Plan } from '../../../input/formats/plan/plan';

const both = tr(
  'The plan file has {planned} QPS in workload.qps, but {measured} were measured (observed.qps).',
);

export interface HigherQps {
  /** The same plan with the measured QPS in place of the planned one. */
  readonly plan: Plan;
  /** The measured QPS, as text. */
  readonly qps: string;
  /** The measured QPS, divided by the planned one. */
  readonly factor: number;
  /** A sentence with both figures. */
  readonly note: Message;
}

/** Returns that QPS if `workload.qps` is more than a tenth below it. A QPS that a proposal tries is meant to differ. */
export function higherQpsOf(plan: Plan | undefined): HigherQps | undefined {
  const [planned, measured] = [plan?.workload.qps, plan?.observed.qps];
  if (!plan || !planned || !measured || plan.triesQps || measured.origin === 'derived') return undefined;
  if (planned.value.mid >= 0.9 * measured.value.mid) return undefined;
  const qps = printNumber(measured.value.mid);
  return {
    plan: { ...plan, workload: { ...plan.workload, qps: measured } },
    qps,
    factor: measured.value.mid / planned.value.mid,
    note: message(both, { planned: printNumber(planned.value.mid), measured: qps }),
  };
}
