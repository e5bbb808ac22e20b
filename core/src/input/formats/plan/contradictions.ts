/** Reports keys of a plan that are each valid but contradict one another. */

import type { Finding } from '../../../base/findings/finding';
import { tr } from '../../../base/messages/message';
import { find, firstToken } from '../../../base/text/tree/walk';
import { printShare } from '../../../base/units/print';
import { type Codes, schemaError } from '../schema/messages';
import type { Plan } from './plan';
import { currencyOf, pricesOf } from './plan';

const messages = {
  currencies: tr('The other prices are in {currency}. Give all in one currency.'),
  zone: tr('The application’s zone “{zone}” is not in `sites`. Add it there, or name one of {zones}'),
  budget: tr(
    'A budget needs prices, and this catalogue has none. Write `catalogue: aws`, or give each machine a price',
  ),
  noCost: tr('This query has no cost. Add `rows`, the rows that it scans, or `cpuTime`'),
  noRate: tr('This query adds no load. Add `perHour`, or a deadline as `within`'),
  deadline: tr('No number of TiFlash nodes can promise less than a second. Write `within: 1 s` or more'),
  sum: tr('The statements add up to {sum}, not to 100 %'),
  reads: tr('reads is {reads}, but the statements read {sum}; leave one of them out'),
};

/** The tolerance for rounding in a sum of shares. */
const slack = 0.005;

/** Returns errors for an unknown zone, mixed currencies, and a budget without prices. */
export function checkContradictions(plan: Plan, codes: Codes): Finding[] {
  const { workload, objectives, sites, catalogue, catalogueName, prices } = plan;
  const findings: Finding[] = [];
  const zones = sites.map(({ zone }) => zone);
  const { zone } = workload;
  if (zone?.at && zones.length > 0 && !zones.some((one) => one.toLowerCase() === zone.value.toLowerCase()))
    findings.push(
      schemaError(codes.value, zone.at, messages.zone, { zone: zone.value, zones: zones.join(', ') }),
    );
  const currency = currencyOf(plan);
  for (const { value, at } of pricesOf(plan))
    if (at && value.high > 0 && (value.currency ?? 'USD') !== currency)
      findings.push(schemaError(codes.value, at, messages.currencies, { currency }));
  const isUnpriced =
    catalogueName?.value === 'generic' ||
    (catalogue.length > 0 && catalogue.every(({ price }) => price === undefined));
  // `design --from` takes the prices of today's nodes from `prices`.
  if (objectives.budget?.at && isUnpriced && prices.nodes.size === 0)
    findings.push(schemaError(codes.value, objectives.budget.at, messages.budget));
  return findings;
}

/** Returns errors if the shares of statements do not add up to 100 %, or contradict `reads`. */
export function checkStatements({ workload }: Plan, codes: Codes): Finding[] {
  const { statements, reads } = workload;
  if (statements === undefined) return [];
  const { pointGet, rangeScan, write } = statements;
  const all = [pointGet, rangeScan, write].filter((share) => share !== undefined);
  const [first] = all;
  if (first?.at === undefined || all.some(({ value }) => value.low !== value.high)) return [];
  const sum = all.reduce((total, { value }) => total + value.mid, 0);
  if (Math.abs(sum - 1) > slack)
    return [schemaError(codes.value, first.at, messages.sum, { sum: printShare(sum) })];
  const reading = 1 - (write?.value.mid ?? 0);
  if (reads?.at === undefined || Math.abs(reads.value.mid - reading) <= slack) return [];
  const args = { reads: printShare(reads.value.mid), sum: printShare(reading) };
  return [schemaError(codes.value, reads.at, messages.reads, args)];
}

/**
 * The shortest deadline allowed. More cores have diminishing returns: twelve times as many made ClickBench 2.8 times
 * as fast.
 */
const deadlineLeastMs = 1000;

/** Returns errors for analytic queries that give no load, or whose deadline no cluster can meet. */
export function checkAnalytics({ workload }: Plan, codes: Codes): Finding[] {
  return workload.analytics.flatMap(({ place, within }) => {
    const at = firstToken(place);
    // A value that cannot be read has its own error, so only absent keys count here.
    const lacks = (...keys: string[]) => keys.every((key) => find(place, key) === undefined);
    if (lacks('rows', 'cpuTime')) return schemaError(codes.value, at, messages.noCost);
    if (lacks('perHour', 'within')) return schemaError(codes.value, at, messages.noRate);
    return within?.at && within.value.mid < deadlineLeastMs
      ? schemaError(codes.value, within.at, messages.deadline)
      : [];
  });
}
