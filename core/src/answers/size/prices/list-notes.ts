/** Says where the prices of a bill come from, and which prices are missing. */

import type { PriceList } from '../../../base/facts/clouds/cloud';
import { type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { followsHardware, pricesOf, statedPrice } from '../../../input/formats/plan/plan';
import { priceListOf } from '../../../input/formats/plan/price-list';
import type { Description } from '../../../model/description/describe';
import { exceedsRegionOf, lacksTrafficPrice } from '../../../model/network/traffic-price';
import { ownersOf } from './machine-groups';
import { knownCosts, listedOffers } from './machines';

const messages = {
  own: tr('The prices come from the plan file.'),
  noRole: tr('The cost of the whole cluster is unknown until you also set {keys}.'),
  list: tr('The costs are {cloud} list prices for {region}, on demand, as of {date}.'),
  discounted: tr(
    'The costs are {cloud} list prices for {region}, on demand with the discount for a full month, as of {date}.',
  ),
  overridden: tr('Where the plan file states a price, that one is used.'),
  unknownDisks: tr('Disks of unknown size are not included.'),
  otherVolumes: tr(
    'The volumes of {types} are priced as {volume}, although such machines need another kind.',
  ),
  oneRegion: tr('The machines of all regions are priced as in {region}.'),
  noType: tr(
    'The cost is unknown, because the list of {cloud} for {region} has no price for {types}. State the price of those machines under `prices`.',
  ),
  noTraffic: tr(
    'The cost is unknown, because the list of {cloud} has no price for traffic between regions. Set `prices.traffic`.',
  ),
};

/** Returns true if the cluster has traffic for which neither the plan nor its list has a price. */
export function hasUnpricedTraffic({ demand: { subject } }: Description): boolean {
  return (
    (subject.workload.knowsQueries || subject.plan?.observed.ingest !== undefined) &&
    lacksTrafficPrice(subject)
  );
}

/** Returns a sentence for each kind of price that the bill needs and the plan's list lacks. */
export function missingPrices(described: Description): Message[] {
  const { cluster, plan } = described.demand.subject;
  const list = priceListOf(plan);
  if (list === undefined) return [];
  const types = listedOffers(cluster, plan).flatMap(({ name, hourly }) => (hourly === undefined ? name : []));
  const cloud = list.cloud.titles.cloud;
  return [
    ...(types.length > 0
      ? [message(messages.noType, { cloud, region: list.region, types: types.join(', ') })]
      : []),
    ...(hasUnpricedTraffic(described) ? [message(messages.noTraffic, { cloud })] : []),
  ];
}

/** Returns the sentences on prices that the plan states without a list, with the keys that the bill still needs. */
export function ownSentences({ demand: { subject } }: Description): Message[] {
  const roles = knownCosts(subject).unpriced.flatMap((nodes) => ownersOf(nodes).map(({ role }) => role));
  const keys = [...new Set(roles)].flatMap((role) =>
    statedPrice(subject.plan, role) ? [] : `\`prices.${role}\``,
  );
  return [
    message(messages.own),
    ...(keys.length > 0 ? [message(messages.noRole, { keys: listOf(keys) })] : []),
  ];
}

/** Returns the sentences on the list's region and date, and on where the bill departs from the list. */
export function listSentences({ demand: { subject } }: Description, list: PriceList): Message[] {
  const { cluster, plan } = subject;
  const { cloud, region } = list;
  const lacksDisk = cluster.instances.some(
    ({ role, resources }) =>
      (role === 'tikv' || role === 'tiflash') && !resources.diskBytes && followsHardware(plan, role),
  );
  const isOverridden = plan && pricesOf(plan).some(({ at }) => at !== plan.prices.list?.at);
  const types = listedOffers(cluster, plan).flatMap(({ name, hasOtherVolumes }) =>
    hasOtherVolumes ? name : [],
  );
  return [
    message(cloud.hasMonthDiscount ? messages.discounted : messages.list, {
      cloud: cloud.titles.cloud,
      region,
      date: cloud.origins.instances.date,
    }),
    ...(isOverridden ? [message(messages.overridden)] : []),
    ...(lacksDisk ? [message(messages.unknownDisks)] : []),
    ...(types.length > 0
      ? [message(messages.otherVolumes, { types: types.join(', '), volume: cloud.volume.name })]
      : []),
    ...(exceedsRegionOf(list, subject) ? [message(messages.oneRegion, { region })] : []),
  ];
}
