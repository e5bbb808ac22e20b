/** Describes the defaults behind the disk sizes and the traffic of a design, each with the plan key that overrides it. */

import { costIn } from '../../../answers/size/bill';
import { type Message, message, tr } from '../../../base/messages/message';
import { printBytes, printNumber, printShare } from '../../../base/units/print';
import type { Interval } from '../../../base/units/quantity';
import { grows } from '../../../model/capacity/limit/deciding';
import { billedMonthInputs } from '../../../model/sizing/billed-month';
import { demandOf } from '../../../model/sizing/demand';
import type { Found } from '../attempt';
import { changed, type Wish } from '../wish';

const messages = {
  compression: tr(
    'The data shrinks to {share} on disk (formulas.compression_ratio), so all copies take {own} today. With `profile: textbook`, the capacity-planning text asks for {textbook}.',
  ),
  noGrowth: tr('Neither the data nor the QPS grows. Give workload.growth and workload.qpsGrowth if they do.'),
  wideTraffic: tr(
    'Traffic is uncertain by a factor of {before}. The bytes of a mean query (formulas.query_bytes; in MySQL, Bytes_sent ÷ Questions) narrow that to {after}.',
  ),
  traffic: tr(
    'Traffic is billed for rows of {row} (workload.tables), {rows} rows a query (workload.statements), and a mean load of {load} of the peak (formulas.mean_load).',
  ),
};

/** The ratio of high to low above which an estimate of the traffic is too wide to be useful. */
const trafficSpreadMost = 10;

/** Returns a note on the measurement that would narrow a wide estimate of the traffic, if it halves the ratio. */
export function trafficNotes(wish: Wish, { cluster, design }: Found, horizon: number): Message[] {
  const spreadOf = (cost: Interval | undefined) => (cost && cost.low > 0 ? cost.high / cost.low : 1);
  const before = spreadOf(design.bill.find(({ what }) => what === 'traffic')?.costPerMonth);
  if (before <= trafficSpreadMost) return [];
  const { subject, sheet } = cluster.demand;
  const { plan } = changed(wish, {
    'formulas.query_bytes': `${Math.round(sheet.value('query_bytes')?.mid ?? 0)} B`,
  });
  const measured = { ...subject, plan: subject.plan && { ...subject.plan, formulas: plan.formulas } };
  const known = demandOf(measured);
  const after = spreadOf(known.sheet.with(billedMonthInputs(known, horizon)).value('traffic_cost'));
  return after > before / 2
    ? []
    : [message(messages.wideTraffic, { before: Math.round(before), after: Math.round(after) })];
}

/** Returns the assumptions behind the bill, except those that the plan measures or overrides. */
export function billAssumptions({ cluster, design }: Found): Message[] {
  const { subject, sheet } = cluster.demand;
  const { plan } = subject;
  const mid = (name: string) => sheet.value(name)?.mid ?? 0;
  const isSet = (formula: string) => plan?.formulas.some(({ name }) => name === formula);
  const assumed: Message[] = [];
  if (
    mid('compression_ratio') > 0 &&
    !isSet('compression_ratio') &&
    subject.measured.usedBytes === undefined
  ) {
    const textbook = demandOf(subject, 'textbook').sheet.value('storage_provisioned')?.mid ?? 0;
    assumed.push(
      message(messages.compression, {
        share: printShare(mid('compression_ratio')),
        own: printBytes(mid('storage_provisioned'), 'decimal'),
        textbook: printBytes(textbook, 'decimal'),
      }),
    );
  }
  if (!grows(cluster.demand)) assumed.push(message(messages.noGrowth));
  if (costIn(design, 'traffic') > 0 && subject.workload.knowsQueries && !isSet('crossing_traffic'))
    assumed.push(
      message(messages.traffic, {
        row: printBytes(mid('row_bytes'), 'decimal'),
        rows: printNumber(mid('query_bytes') / mid('row_bytes')),
        load: printShare(mid('mean_load')),
      }),
    );
  return assumed;
}
