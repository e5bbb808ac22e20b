/** Defines the form fields for the prices of a cluster: no prices, the list prices of a cloud, or custom prices. */

import { listedOffers } from '../../answers/size/prices/machines';
import { priceListName } from '../../base/facts/clouds/cloud';
import { clouds, priceList } from '../../base/facts/clouds/price-lists';
import { filled, tr, verbatim } from '../../base/messages/message';
import { mapAt, entries as pairsOf } from '../../base/text/tree/walk';
import { priceListOf } from '../../input/formats/plan/price-list';
import { typedEntry } from '../../input/formats/plan/typed';
import { choice } from '../new/question';
import { type FieldDefinition, removals, writtenAt } from './field';
import { acceptWithEntries, type PlanAnswers, type PlannedCluster } from './question';

const messages = {
  prices: tr('Prices'),
  none: tr('none'),
  cloud: tr('{cloud} list'),
  region: tr('in the region'),
  own: tr('my own'),
  list: tr('On demand in {region}, as of {date}: {instances}, with {volume} for the disks of known size.'),
  node: tr('each machine'),
  anyCurrency: tr(
    'In any currency. An amount without /h or /year is that of a month. For a purchase, write “9000 EUR once”.',
  ),
};

const listKey = 'prices.list';

/**
 * Returns the form's fields: the choice of a price source and, for the user's own prices, one field for each price.
 * `before` is the cluster without the form's answers, and `after` includes the answers about its machines.
 */
export function priceFields(
  before: PlannedCluster,
  after: PlannedCluster,
  answers: PlanAnswers,
): FieldDefinition[] {
  const statedKeys = pairsOf(mapAt(before.plan?.root, 'prices')).map(({ key }) => `prices.${key.text}`);
  const listInPlan = priceListOf(before.plan);
  const sourceInPlan = statedKeys.length === 0 ? 'none' : (listInPlan?.cloud.name ?? 'own');
  const choices = [
    choice('none', messages.none),
    ...clouds.map(({ name, titles }) => choice(name, filled(messages.cloud, { cloud: titles.cloud }))),
    choice('own', messages.own),
  ];
  const source = choices.find(({ value }) => value === answers.prices)?.value ?? sourceInPlan;
  const cloud = clouds.find(({ name }) => name === source);
  const regionInPlan = cloud?.regions.find((one) => one === listInPlan?.region) ?? cloud?.defaultRegion ?? '';
  const region = cloud?.regions.find((one) => one === answers.priceRegion) ?? regionInPlan;
  const list = cloud && priceList(priceListName(cloud, region));
  // Each price in the plan keeps its field, unless the user switches to the list or to no prices.
  const keptKeys =
    source === 'own' || source === sourceInPlan ? statedKeys.filter((key) => key !== listKey) : [];
  const customKeys = [...new Set([...(source === 'own' ? ['prices.node'] : []), ...keptKeys])];
  const customPriceInPlan = (key: string) => {
    const written = writtenAt(before.plan, key);
    // A bare amount is paid once in a plan, but monthly in the form.
    const isBareAmount =
      typedEntry(key.split('.'), written).yaml !== typedEntry(key.split('.'), written, '/month').yaml;
    return isBareAmount && before.plan?.prices.nodes.has(key.replace('prices.', ''))
      ? `${written} once`
      : written;
  };
  // Returns the plan keys and values to write. Every field writes all the prices, because they must share one currency.
  const entries = () => {
    const prices = new Map<string, string>(list ? [[listKey, list.name]] : []);
    for (const key of customKeys) {
      const typed = (answers[key] ?? customPriceInPlan(key)).trim();
      const yaml =
        typed === '' || (typed === customPriceInPlan(key) && typed.startsWith('{'))
          ? typed
          : typedEntry(key.split('.'), typed, '/month').yaml;
      if (yaml !== '') prices.set(key, yaml);
    }
    const obsoleteRemovals = removals(...statedKeys.filter((key) => !prices.has(key)));
    return acceptWithEntries(
      ...[...prices].map(([key, yaml]) => ({ path: key.split('.'), yaml })),
      ...obsoleteRemovals,
    );
  };
  const hint = list
    ? filled(messages.list, {
        region,
        date: list.cloud.origins.instances.date,
        instances: listedOffers(after.cluster, undefined, list)
          .map(({ name }) => name)
          .join(', '),
        volume: list.cloud.volume.name,
      })
    : messages.anyCurrency;
  const regions = cloud?.regions.map((one) => choice(one)) ?? [];
  return [
    {
      id: 'prices',
      title: messages.prices,
      kind: 'buttons',
      choices,
      suggested: sourceInPlan,
      ...(source !== 'none' && { hint }),
      entries,
    },
    ...(regions.length > 1
      ? [
          {
            id: 'priceRegion',
            title: messages.region,
            choices: regions,
            suggested: regionInPlan,
            isJoined: true,
            entries,
          },
        ]
      : []),
    ...customKeys.map((id) => ({
      id,
      title: id === 'prices.node' ? messages.node : verbatim(id.replace('prices.', '')),
      choices: [],
      suggested: customPriceInPlan(id),
      example: '900 EUR',
      // Show the field in the same row as the previous field.
      isJoined: true,
      entries,
    })),
  ];
}
