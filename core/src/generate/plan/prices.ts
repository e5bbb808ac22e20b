/** Defines the form fields for the prices of a cluster: no prices, the list prices of AWS, or custom prices. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { awsOrigins, awsRegion } from '../../base/facts/aws';
import { advisedShapes, sizedRoles } from '../../base/facts/hardware';
import { filled, tr, verbatim } from '../../base/messages/message';
import { mapAt, entries as pairsOf } from '../../base/text/tree/walk';
import type { Instance } from '../../input/cluster/cluster';
import { instanceLocations } from '../../input/cluster/location';
import { typedEntry } from '../../input/formats/plan/typed';
import { machineOf } from '../../model/sizing/components';
import { choice } from '../new/question';
import { awsMachineFor, awsPlanPrices } from './aws-prices';
import { type FieldDefinition, removals, writtenAt } from './field';
import { type Answers, acceptWithEntries, type PlannedCluster } from './question';

const messages = {
  prices: tr('Prices'),
  none: tr('none'),
  aws: tr('AWS list'),
  own: tr('my own'),
  list: tr('On demand in {region}, as of {date}: {instances}, with gp3 for the disks of known size.'),
  node: tr('each machine'),
  anyCurrency: tr('In any currency. An amount without /h or /year is that of a month.'),
};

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
  const statedPrice = (key: string) => writtenAt(before.plan, key);
  const matchesAwsPrices = () => {
    const { prices } = awsListPricesFor(before);
    return (
      prices.size === statedKeys.length && statedKeys.every((key) => prices.get(key) === statedPrice(key))
    );
  };
  const sourceInPlan: PriceSource = statedKeys.length === 0 ? 'none' : matchesAwsPrices() ? 'aws' : 'own';
  const sources = ['none', 'aws', 'own'] as const;
  const source = sources.find((one) => one === answers.prices) ?? sourceInPlan;
  const awsPrices = source === 'aws' ? awsListPricesFor(after) : undefined;
  // Custom prices get a field for `prices.node`, and one for each custom price already in the plan.
  const customKeys =
    source !== 'own' ? [] : [...new Set(['prices.node', ...(sourceInPlan === 'own' ? statedKeys : [])])];
  const customPriceInPlan = (key: string) => (sourceInPlan === 'own' ? statedPrice(key) : '');
  // Returns the plan keys and values to write. Every field writes all the prices, because they must share one currency.
  const entries = () => {
    const prices = new Map(awsPrices?.prices);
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
  const args = { region: awsRegion, date: awsOrigins.instances.date, instances: awsPrices?.instances ?? '' };
  return [
    {
      id: 'prices',
      title: messages.prices,
      kind: 'buttons',
      choices: sources.map((one) => choice(one, messages[one])),
      suggested: sourceInPlan,
      ...(source !== 'none' && { hint: awsPrices ? filled(messages.list, args) : messages.anyCurrency }),
      // List prices depend on the machines, so they are written again even if this field is unchanged.
      isDerived: source === 'aws',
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

/** Returns the plan's price keys with the list prices of AWS as values, and the names of the EC2 instance types used. */
function awsListPricesFor({ cluster }: PlannedCluster): { prices: Map<string, string>; instances: string } {
  const prices = new Map<string, string>();
  const typeNames = new Set<string>();
  const machines = [...groupBy(cluster.instances, machineOf).values()];
  const addPrice = (key: string, nodesByMachine: readonly (readonly Instance[])[]) => {
    if (nodesByMachine.length === 0) return;
    const offers = nodesByMachine.map(awsOfferForNodes);
    for (const { name } of offers) typeNames.add(name);
    // The mean keeps the total correct if the machines differ.
    const monthly = Math.round(sum(offers.map((one) => one.monthly)) / offers.length);
    prices.set(`prices.${key}`, `${monthly} USD/month`);
  };
  for (const role of sizedRoles)
    addPrice(
      role,
      machines.map((nodes) => nodes.filter((node) => node.role === role)).filter(({ length }) => length > 0),
    );
  // `prices.node` covers the machines that run none of the `sizedRoles`.
  addPrice(
    'node',
    machines.filter((nodes) => nodes.every(({ role }) => sizedRoles.every((sized) => sized !== role))),
  );
  if (cluster.instances.some(({ tiflashMode }) => tiflashMode === 'write'))
    prices.set('prices.s3', awsPlanPrices.s3);
  const zones = new Set([...instanceLocations(cluster).values()].flatMap((one) => one.value('zone') ?? []));
  if (zones.size > 1) prices.set('prices.traffic', awsPlanPrices.traffic);
  return { prices, instances: [...typeNames].join(', ') };
}

/**
 * Returns the EC2 instance type and its cost for the nodes on one machine. The cores and the memory come from the first
 * of these that is known:
 * - the size of the machine,
 * - the sum of the nodes' limits or requests,
 * - the size that TiDB's documentation advises, as in sizing.
 */
function awsOfferForNodes(nodes: readonly Instance[]) {
  const [first] = nodes;
  const role = sizedRoles.find((one) => one === first?.role);
  const advised = role && advisedShapes.physical[role];
  const total = (amountOf: (resources: Instance['resources']) => number | undefined) =>
    sum(nodes.map(({ resources }) => amountOf(resources) ?? 0));
  const { machineCores, machineMemoryBytes } = first?.resources ?? {};
  return awsMachineFor(
    machineCores?.value ??
      (total((resources) => (resources.cpuCores ?? resources.requestedCores)?.value) ||
        (advised?.cpuCores ?? 0)),
    machineMemoryBytes?.value ??
      (total((resources) => (resources.memoryBytes ?? resources.requestedMemoryBytes)?.value) ||
        (advised?.memoryBytes ?? 0)),
    nodes.flatMap(({ resources }) => resources.diskBytes?.value ?? []),
    role ?? '',
  );
}
