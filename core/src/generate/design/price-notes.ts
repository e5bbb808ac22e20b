/** Builds the notes about the prices of a cloud's catalogue. */

import { advisedSpeeds } from '../../answers/size/prices/offers';
import { formatIn, type Message, message, tr, trAs } from '../../base/messages/message';
import { priceListOf } from '../../input/formats/plan/price-list';
import type { Description } from '../../model/description/describe';
import { exceedsRegionOf } from '../../model/network/traffic-price';
import type { Design, PriceSource } from '../../model/results/design-result';
import type { Rank } from '../../model/results/statements/remark';
import { priceSourceText } from '../../present/summaries/design/bill';
import { catalogueListOf, hasListedTraffic, type Wish } from './wish';

const messages = {
  instances: tr('Instance'),
  volumes: tr('Volume'),
  traffic: tr('Traffic'),
  s3: trAs('storage', 'S3'),
  terms: tr('{region}, on demand'),
  discounted: tr('{region}, on demand with the discount for a full month'),
  costsLeftOut: tr('The cost leaves out boot disks, load balancers, {kubernetes}, taxes and discounts.'),
  othersLeftOut: tr(
    'The cost leaves out boot disks, load balancers, {kubernetes}, taxes and other discounts.',
  ),
  boughtSpeed: tr(
    'In a name, {volume}-2t-4k is a volume of 2 TB with 4,000 IOPS. TiKV’s volumes have {mibps} MiB/s.',
  ),
  sizedSpeed: tr(
    'In a name, {volume}-2t is a volume of 2 TB. Its speed follows its size, up to the limit of its machine.',
  ),
  local: tr('TiKV is on local disks, so a cloud instance loses its data when the machine is stopped.'),
  noTraffic: tr(
    'The cost is not the whole bill, because the list of {cloud} has no price for traffic between regions. Set `prices.traffic`.',
  ),
  noBudget: tr(
    'The budget cannot be checked, because the list of {cloud} has no price for traffic between regions. Set `prices.traffic`.',
  ),
};

/** Returns the source, terms and date of each kind of price that the user did not give. */
export function priceSourcesOf(wish: Wish): PriceSource[] {
  const list = catalogueListOf(wish);
  if (list === undefined) return [];
  const { cloud, region } = list;
  const format = formatIn(wish.options.language);
  return (['instances', 'volumes', ...(wish.listPrices ?? [])] as const).map((kind) => ({
    what: format(messages[kind]),
    terms: format(kind === 'instances' && cloud.hasMonthDiscount ? messages.discounted : messages.terms, {
      region,
    }),
    ...cloud.origins[kind],
  }));
}

/**
 * Returns the price sources as comments for the written plan, so that someone who reads the plan later can tell how
 * old its prices are.
 */
export function priceComments(wish: Wish): string[] {
  const format = formatIn(wish.options.language);
  return priceSourcesOf(wish).map((source) => `# ${format(priceSourceText, { ...source })}`);
}

/** Returns the name of the cloud whose list would have to price the cluster's traffic between regions, and cannot. */
export function cloudWithoutTrafficPrice(
  wish: Wish,
  { demand: { subject } }: Description,
): string | undefined {
  const list = catalogueListOf(wish) ?? priceListOf(wish.plan);
  return hasListedTraffic(wish) && exceedsRegionOf(list, subject) ? list?.cloud.titles.cloud : undefined;
}

/** Returns why the budget cannot be checked for this cluster, if a part of its bill has no price. */
export function uncheckedBudget(wish: Wish, cluster: () => Description): Message | undefined {
  const mayLackPrice = (catalogueListOf(wish) ?? priceListOf(wish.plan))?.cloud.pricesRegionTraffic === false;
  const cloud =
    wish.plan.objectives.budget && mayLackPrice ? cloudWithoutTrafficPrice(wish, cluster()) : undefined;
  return cloud === undefined ? undefined : message(messages.noBudget, { cloud });
}

interface Note {
  readonly id: string;
  readonly rank: Rank;
  readonly text: Message;
}

/** Returns what a buyer should know about the cloud's machines in a design, and about a price that is missing. */
export function catalogueNotes(
  wish: Wish,
  {
    design,
    described,
  }: { readonly design: Pick<Design, 'nodes' | 'costUnit'>; readonly described: Description },
): Note[] {
  const unpriced = design.costUnit === 'USD' ? cloudWithoutTrafficPrice(wish, described) : undefined;
  const missing: Note[] = unpriced
    ? [{ id: 'traffic-left-out', rank: 'vital', text: message(messages.noTraffic, { cloud: unpriced }) }]
    : [];
  const cloud = catalogueListOf(wish)?.cloud;
  if (cloud === undefined) return missing;
  // The name of a machine with a volume has a suffix, so a bare instance name means a local disk.
  const hasLocalDisks = design.nodes.some(
    ({ component, machine }) => component === 'tikv' && machine in cloud.localDisks,
  );
  const volume = cloud.volume.name;
  const volumeText = cloud.volume.paid
    ? message(messages.boughtSpeed, { volume, mibps: advisedSpeeds.tikv?.mibps ?? 0 })
    : message(messages.sizedSpeed, { volume });
  const leftOut = cloud.hasMonthDiscount ? messages.othersLeftOut : messages.costsLeftOut;
  return [
    ...missing,
    hasLocalDisks
      ? { id: 'local-disks', rank: 'vital', text: message(messages.local) }
      : { id: 'volume-names', rank: 'detail', text: volumeText },
    { id: 'costs-left-out', rank: 'detail', text: message(leftOut, { kubernetes: cloud.titles.kubernetes }) },
  ];
}
