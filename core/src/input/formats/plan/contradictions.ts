/** Keys of a plan that are right alone, and cannot hold together. */
import type { Finding } from '../../../base/findings/finding';
import type { Template } from '../../../base/messages/message';
import { type Codes, schemaError } from '../schema/messages';
import type { Plan } from './plan';

const messages = {
  zone: {
    en: 'The application’s zone “{zone}” is not in `sites`. Add it there, or name one of {zones}',
    'zh-cn': '应用所在的可用区“{zone}”不在 `sites` 中。请将其加入，或改为 {zones} 之一',
  },
  budget: {
    en: 'A budget needs prices, and this catalogue has none. Write `catalogue: aws`, or give each machine a price',
    'zh-cn': '预算需要价格，而此 catalogue 没有价格。请写为 `catalogue: aws`，或为每种机型填写价格',
  },
} satisfies Record<string, Template>;

/** The errors of keys that contradict each other. */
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
