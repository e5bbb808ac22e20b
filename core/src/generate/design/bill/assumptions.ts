/** Describes the defaults behind the disk sizes and the traffic of a design, each with the plan key that overrides it. */

import { costIn } from '../../../answers/size/prices/bill';
import { type Message, message, tr } from '../../../base/messages/message';
import { printBytes, printNumber, printShare } from '../../../base/units/print';
import type { Interval } from '../../../base/units/quantity';
import { hasGrowth } from '../../../model/capacity/limit/deciding';
import { billedMonthInputs } from '../../../model/sizing/billed-month';
import { demandOf } from '../../../model/sizing/demand';
import type { FoundDesign } from '../attempt';
import { type Wish, withPlanChanges } from '../wish';

const messages = {
  compression: tr(
    'The data shrinks to {share} on disk (formulas.compression_ratio), so all replicas take {own} today. With `profile: textbook`, the fixed rules of thumb give {textbook}.',
  ),
  noGrowth: tr('Neither the data nor the QPS grows. Give workload.growth and workload.qpsGrowth if they do.'),
  wideTraffic: tr(
    'Traffic is uncertain by a factor of {before}. The bytes of a mean query (formulas.query_bytes; in MySQL, Bytes_sent ÷ Questions) narrow that to {after}.',
  ),
  traffic: tr(
    'Traffic is billed for rows of {row} (workload.tables), {rows} rows a query (workload.statements), and a mean load of {load} of the peak (formulas.mean_load).',
  ),
};

/** An estimate of the traffic cost is too wide to be useful if its spread (high ÷ low) exceeds this. */
const maxTrafficSpread = 10;

/**
 * Returns a note that advises measuring `query_bytes`. The note is given only if the estimate of the traffic cost is
 * too wide and measuring would at least halve its spread.
 */
export function trafficNotes(wish: Wish, { described, design }: FoundDesign, horizon: number): Message[] {
  const spreadOf = (cost: Interval | undefined) => (cost && cost.low > 0 ? cost.high / cost.low : 1);
  const currentSpread = spreadOf(design.bill.find(({ what }) => what === 'traffic')?.costPerMonth);
  if (currentSpread <= maxTrafficSpread) return [];
  const { subject, sheet } = described.demand;
  // Pretend that `query_bytes` was measured at its middle estimate.
  const { plan } = withPlanChanges(wish, {
    'formulas.query_bytes': `${Math.round(sheet.value('query_bytes')?.mid ?? 0)} B`,
  });
  const measuredSubject = { ...subject, plan: subject.plan && { ...subject.plan, formulas: plan.formulas } };
  const measuredDemand = demandOf(measuredSubject);
  const narrowedSpread = spreadOf(
    measuredDemand.sheet.with(billedMonthInputs(measuredDemand, horizon)).value('traffic_cost'),
  );
  return narrowedSpread > currentSpread / 2
    ? []
    : [
        message(messages.wideTraffic, {
          before: Math.round(currentSpread),
          after: Math.round(narrowedSpread),
        }),
      ];
}

/** Returns the assumptions behind the bill, except those that the plan measures or overrides. */
export function billAssumptions({ described, design }: FoundDesign): Message[] {
  const { subject, sheet } = described.demand;
  const { plan } = subject;
  const midValueOf = (name: string) => sheet.value(name)?.mid ?? 0;
  const isOverridden = (formula: string) => plan?.formulas.some(({ name }) => name === formula);
  const assumptions: Message[] = [];
  if (
    midValueOf('compression_ratio') > 0 &&
    !isOverridden('compression_ratio') &&
    subject.measured.usedBytes === undefined
  ) {
    const textbookBytes = demandOf(subject, 'textbook').sheet.value('storage_provisioned')?.mid ?? 0;
    assumptions.push(
      message(messages.compression, {
        share: printShare(midValueOf('compression_ratio')),
        own: printBytes(midValueOf('storage_provisioned'), 'decimal'),
        textbook: printBytes(textbookBytes, 'decimal'),
      }),
    );
  }
  if (!hasGrowth(described.demand)) assumptions.push(message(messages.noGrowth));
  if (costIn(design, 'traffic') > 0 && subject.workload.knowsQueries && !isOverridden('crossing_traffic'))
    assumptions.push(
      message(messages.traffic, {
        row: printBytes(midValueOf('row_bytes'), 'decimal'),
        rows: printNumber(midValueOf('query_bytes') / midValueOf('row_bytes')),
        load: printShare(midValueOf('mean_load')),
      }),
    );
  return assumptions;
}
