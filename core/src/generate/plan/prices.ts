/** Defines the form fields for the prices of a cluster: none, the list prices of AWS, or the user's own. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { awsOrigins, awsRegion } from '../../base/facts/aws';
import { advisedShapes, sizedRoles } from '../../base/facts/hardware';
import { filled, message, tr, verbatim } from '../../base/messages/message';
import { mapAt, entries as pairsOf } from '../../base/text/tree/walk';
import type { Instance } from '../../input/cluster/cluster';
import { instanceLocations } from '../../input/cluster/location';
import { quantityText } from '../../input/formats/plan/edit';
import { machineOf } from '../../model/sizing/components';
import { choice } from '../new/question';
import { awsMachineFor, awsPlanPrices } from './aws-prices';
import { type FieldRow, removals, writtenAt } from './field';
import { type Answers, type PlannedCluster, writes } from './question';

const messages = {
  prices: tr('Prices'),
  none: tr('none'),
  aws: tr('AWS list'),
  own: tr('my own'),
  list: tr('On demand in {region}, as of {date}: {instances}, with gp3 for the disks of known size.'),
  node: tr('each machine'),
  anyCurrency: tr('In any currency. An amount without /h or /year is that of a month.'),
  noPrice: tr('Type an amount with the code of its currency, such as 900 EUR.'),
};

type Mode = 'none' | 'aws' | 'own';

/**
 * Returns the fields. `before` is the cluster without the form's answers, and `after` includes the answers on its
 * machines.
 */
export function priceFields(before: PlannedCluster, after: PlannedCluster, answers: Answers): FieldRow[] {
  const stated = pairsOf(mapAt(before.plan?.root, 'prices')).map(({ key }) => `prices.${key.text}`);
  const written = (key: string) => writtenAt(before.plan, key);
  const isListed = () => {
    const { prices } = listPrices(before);
    return prices.size === stated.length && stated.every((key) => prices.get(key) === written(key));
  };
  const was: Mode = stated.length === 0 ? 'none' : isListed() ? 'aws' : 'own';
  const modes = ['none', 'aws', 'own'] as const;
  const mode = modes.find((one) => one === answers.prices) ?? was;
  const list = mode === 'aws' ? listPrices(after) : undefined;
  const own = mode !== 'own' ? [] : [...new Set(['prices.node', ...(was === 'own' ? stated : [])])];
  const ownValue = (key: string) => (was === 'own' ? written(key) : '');
  // All prices are written at once, since they must have one currency.
  const entries = () => {
    const prices = new Map(list?.prices);
    for (const key of own) {
      const typed = (answers[key] ?? ownValue(key)).normalize('NFKC').trim();
      const yaml = typed === ownValue(key) || typed === '' ? typed : readPrice(typed);
      if (yaml === undefined) return { ok: false, problem: message(messages.noPrice) } as const;
      if (yaml !== '') prices.set(key, yaml);
    }
    const gone = removals(...stated.filter((key) => !prices.has(key)));
    return writes(...[...prices].map(([key, yaml]) => ({ path: key.split('.'), yaml })), ...gone);
  };
  const args = { region: awsRegion, date: awsOrigins.instances.date, instances: list?.instances ?? '' };
  return [
    {
      id: 'prices',
      title: messages.prices,
      kind: 'buttons',
      choices: modes.map((one) => choice(one, messages[one])),
      suggested: was,
      ...(mode !== 'none' && { hint: list ? filled(messages.list, args) : messages.anyCurrency }),
      isDerived: mode === 'aws',
      entries,
    },
    ...own.map((id) => ({
      id,
      title: id === 'prices.node' ? messages.node : verbatim(id.replace('prices.', '')),
      choices: [],
      suggested: ownValue(id),
      example: '900 EUR',
      isJoined: true,
      entries,
    })),
  ];
}

/** The currency codes by symbol. ¥ is left out, because two currencies use it. */
const signs: Readonly<Record<string, string>> = { $: 'USD', '€': 'EUR', '£': 'GBP', 元: 'CNY', RMB: 'CNY' };

/** Converts `900 EUR`, `€900`, `6,500元` and `1.2 usd/h` to YAML. Returns undefined for any other text. */
function readPrice(typed: string): string | undefined {
  const text = typed.replace(/(?<=\d),(?=\d{3}\b)/g, '').replace(/^([^\d\s]+)\s*([\d.]+)/, '$2 $1');
  const [, amount, unit = '', per = '/month'] = /^([\d.]+)\s*([a-z]{3}|[$€£元])\s*(\/.+)?$/i.exec(text) ?? [];
  const currency = signs[unit.toUpperCase()] ?? unit.toUpperCase();
  return amount && quantityText(`${amount} ${currency}${per}`);
}

/** Returns the keys of `prices` at the list prices of AWS, and the names of the priced instances. */
function listPrices({ cluster }: PlannedCluster): { prices: Map<string, string>; instances: string } {
  const prices = new Map<string, string>();
  const names = new Set<string>();
  const machines = [...groupBy(cluster.instances, machineOf).values()];
  const price = (key: string, own: readonly (readonly Instance[])[]) => {
    if (own.length === 0) return;
    const chosen = own.map(awsMachineUnder);
    for (const { name } of chosen) names.add(name);
    // The mean keeps the total correct if the machines differ.
    const monthly = Math.round(sum(chosen.map((one) => one.monthly)) / chosen.length);
    prices.set(`prices.${key}`, `${monthly} USD/month`);
  };
  for (const role of sizedRoles)
    price(
      role,
      machines.map((nodes) => nodes.filter((node) => node.role === role)).filter(({ length }) => length > 0),
    );
  price(
    'node',
    machines.filter((nodes) => nodes.every(({ role }) => sizedRoles.every((sized) => sized !== role))),
  );
  if (cluster.instances.some(({ tiflashMode }) => tiflashMode === 'write'))
    prices.set('prices.s3', awsPlanPrices.s3);
  if (new Set([...instanceLocations(cluster).values()].flatMap((one) => one.value('zone') ?? [])).size > 1)
    prices.set('prices.traffic', awsPlanPrices.traffic);
  return { prices, instances: [...names].join(', ') };
}

/**
 * Returns the AWS instance for the nodes on one machine. As in sizing, an unknown size defaults to what TiDB's
 * documentation advises.
 */
function awsMachineUnder(nodes: readonly Instance[]) {
  const [first] = nodes;
  const role = sizedRoles.find((one) => one === first?.role);
  const advised = role && advisedShapes.physical[role];
  const total = (of: (resources: Instance['resources']) => number | undefined) =>
    sum(nodes.map(({ resources }) => of(resources) ?? 0));
  const { machineCores, machineMemoryBytes } = first?.resources ?? {};
  return awsMachineFor(
    machineCores?.value ??
      (total((own) => (own.cpuCores ?? own.requestedCores)?.value) || (advised?.cpuCores ?? 0)),
    machineMemoryBytes?.value ??
      (total((own) => (own.memoryBytes ?? own.requestedMemoryBytes)?.value) || (advised?.memoryBytes ?? 0)),
    nodes.flatMap(({ resources }) => resources.diskBytes?.value ?? []),
    role ?? '',
  );
}
