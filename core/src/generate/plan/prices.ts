/** Defines the form fields for the prices of a cluster: no prices, the list prices of AWS, or custom prices. */

import { machineTypesOf } from '../../answers/size/prices/machines';
import { awsOrigins, awsRegion } from '../../base/facts/aws';
import { filled, tr, verbatim } from '../../base/messages/message';
import { mapAt, entries as pairsOf } from '../../base/text/tree/walk';
import { typedEntry } from '../../input/formats/plan/typed';
import { choice } from '../new/question';
import { type FieldDefinition, removals, writtenAt } from './field';
import { type Answers, acceptWithEntries, type PlannedCluster } from './question';

const messages = {
  prices: tr('Prices'),
  none: tr('none'),
  aws: tr('AWS list'),
  own: tr('my own'),
  list: tr('On demand in {region}, as of {date}: {instances}, with gp3 for the disks of known size.'),
  node: tr('each machine'),
  anyCurrency: tr(
    'In any currency. An amount without /h or /year is that of a month. For a purchase, write “9000 EUR once”.',
  ),
};

const listKey = 'prices.list';

type PriceSource = 'none' | 'aws' | 'own';

/**
 * Returns the form's fields: the choice of a price source and, for the user's own prices, one field for each price.
 * `before` is the cluster without the form's answers, and `after` includes the answers about its machines.
 */
export function priceFields(
  before: PlannedCluster,
  after: PlannedCluster,
  answers: Answers,
): FieldDefinition[] {
  const statedKeys = pairsOf(mapAt(before.plan?.root, 'prices')).map(({ key }) => `prices.${key.text}`);
  const sourceInPlan: PriceSource =
    statedKeys.length === 0 ? 'none' : statedKeys.includes(listKey) ? 'aws' : 'own';
  const sources = ['none', 'aws', 'own'] as const;
  const source = sources.find((one) => one === answers.prices) ?? sourceInPlan;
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
    const prices = new Map<string, string>(source === 'aws' ? [[listKey, 'aws']] : []);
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
  const instances = source === 'aws' ? machineTypesOf(after.cluster).join(', ') : '';
  const args = { region: awsRegion, date: awsOrigins.instances.date, instances };
  return [
    {
      id: 'prices',
      title: messages.prices,
      kind: 'buttons',
      choices: sources.map((one) => choice(one, messages[one])),
      suggested: sourceInPlan,
      ...(source !== 'none' && {
        hint: source === 'aws' ? filled(messages.list, args) : messages.anyCurrency,
      }),
      entries,
    },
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
