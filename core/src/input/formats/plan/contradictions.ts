/** Keys of a plan that are each valid, but contradict one another. */
import type { Finding } from '../../../base/findings/finding';
import { tr } from '../../../base/messages/message';
import { printShare } from '../../../base/units/print';
import { type Codes, schemaError } from '../schema/messages';
import type { Plan } from './plan';

const messages = {
  zone: tr('The application’s zone “{zone}” is not in `sites`. Add it there, or name one of {zones}'),
  budget: tr(
    'A budget needs prices, and this catalogue has none. Write `catalogue: aws`, or give each machine a price',
  ),
  sum: tr('The statements add up to {sum}, not to 100 %'),
  reads: tr('reads is {reads}, but the statements read {sum}; leave one of them out'),
};

/** Half a percent is left to rounding. */
const slack = 0.005;

/** Errors for keys that are valid alone but contradict each other. */
export function checkContradictions(plan: Plan, codes: Codes): Finding[] {
  const { workload, objectives, sites, catalogue, catalogueName, prices } = plan;
  const findings: Finding[] = [];
  const zones = sites.map(({ zone }) => zone);
  const { zone } = workload;
  if (zone?.at && zones.length > 0 && !zones.some((one) => one.toLowerCase() === zone.value.toLowerCase()))
    findings.push(
      schemaError(codes.value, zone.at, messages.zone, { zone: zone.value, zones: zones.join(', ') }),
    );
  const isUnpriced =
    catalogueName?.value === 'generic' ||
    (catalogue.length > 0 && catalogue.every(({ price }) => price === undefined));
  // `design --from` takes the prices of today's nodes from `prices`.
  if (objectives.budget?.at && isUnpriced && prices.nodes.size === 0)
    findings.push(schemaError(codes.value, objectives.budget.at, messages.budget));
  return findings;
}

/** Findings for shares of statements that do not add up to 100 %. */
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
