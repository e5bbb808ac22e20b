/**
 * Defines the keys of a plan for machines, network, failures, prices and schedules. In a `path`, `*` is any key and
 * `[]` is any item of a list.
 */

import { sizedRoles } from '../../../../base/facts/hardware';
import { tr } from '../../../../base/messages/message';
import type { KeySpec } from '../../schema/key-spec';
import { machineKeysAt } from './machine';
import { byteRateType, durationUpTo, frequencyType, nodePriceType, quantityUpTo } from './types';

/** The keys that say which machines the cluster has and where they are: `proxy`, `hardware`, `hosts` and `sites`. */
export const machineKeySpecs: readonly KeySpec[] = [
  {
    path: 'proxy',
    type: { kind: 'word', words: ['tiproxy'] },
    description: tr('Clients connect through TiProxy. `size` and `design` then count its nodes.'),
    example: 'tiproxy',
  },
  {
    path: 'hardware',
    type: { kind: 'map' },
    description: tr('Machines by component; `default` for the others.'),
  },
  ...['default', ...sizedRoles].flatMap((role) => [
    {
      path: `hardware.${role}`,
      type: { kind: 'map' } as const,
      description:
        role === 'default'
          ? tr('The machine of every component that has no other.')
          : tr('The machine of a {role} node.', { role }),
    },
    ...machineKeysAt(`hardware.${role}`),
  ]),
  {
    path: 'hosts',
    type: { kind: 'map' },
    description: tr('Machines by their address, as the topology writes it.'),
  },
  {
    path: 'hosts.*',
    type: { kind: 'map' },
    description: tr('A machine of the topology or of a scale-out file, or a Pod by its name.'),
  },
  {
    path: 'hosts.*.labels',
    type: { kind: 'map' },
    description: tr(
      'Where the machine is. This also places PD, TiDB and TiProxy, which have no labels of their own.',
    ),
  },
  {
    path: 'hosts.*.labels.*',
    type: { kind: 'text' },
    description: tr('Value of a location label.'),
    example: 'z1',
  },
  ...machineKeysAt('hosts.*'),
  {
    path: 'sites',
    type: { kind: 'list' },
    description: tr(
      'The zones in which machines may stand. A design chooses among them. Pods that a manifest spreads evenly by zone are placed in them.',
    ),
  },
  { path: 'sites[]', type: { kind: 'map', orName: true }, description: tr('One zone, or only its name.') },
  {
    path: 'sites[].zone',
    type: { kind: 'text' },
    description: tr('The name of the zone.'),
    example: 'us-east-1a',
  },
  {
    path: 'sites[].region',
    type: { kind: 'text' },
    description: tr('Its region. Needed if the region is a location label.'),
    example: 'us-east-1',
  },
];

export const networkKeySpecs: readonly KeySpec[] = [
  {
    path: 'network',
    type: { kind: 'map' },
    description: tr('Round trips and bandwidth between the machines.'),
  },
  {
    path: 'network.host',
    type: durationUpTo('1 min'),
    description: tr('Round trip between machines of one zone.'),
    example: '0.2 ms',
  },
  {
    path: 'network.zone',
    type: durationUpTo('1 min'),
    description: tr('Round trip between zones.'),
    example: '1 ms',
  },
  {
    path: 'network.region',
    type: durationUpTo('1 min'),
    description: tr('Round trip between regions.'),
    example: '30 ms',
  },
  {
    path: 'network.bandwidth',
    type: { ...byteRateType, context: 'network' },
    description: tr('Bandwidth of a machine.'),
    example: '10 Gbit/s',
  },
];

export const failureKeySpecs: readonly KeySpec[] = [
  {
    path: 'failures',
    type: { kind: 'map' },
    description: tr('Expected failures of one domain, by level, and how long a repair takes.'),
  },
  {
    path: 'failures.repair',
    type: durationUpTo('1 year'),
    description: tr('Time until what failed is replaced or back.'),
    example: '4 h',
  },
  {
    path: 'failures.host',
    type: frequencyType,
    description: tr('Failures of one machine a year.'),
    example: '0.02/year',
  },
  {
    path: 'failures.zone',
    type: frequencyType,
    description: tr('Failures of one zone a year.'),
    example: '0.001/year',
  },
  {
    path: 'failures.rack',
    type: frequencyType,
    description: tr('Failures of one rack a year.'),
    example: '0.01/year',
  },
  {
    path: 'failures.region',
    type: frequencyType,
    description: tr('Failures of one region a year.'),
    example: '0.0001/year',
  },
  {
    path: 'failures.disk',
    type: frequencyType,
    description: tr('Failures of one disk a year.'),
    example: '0.01/year',
  },
];

export const priceKeySpecs: readonly KeySpec[] = [
  {
    path: 'prices',
    type: { kind: 'map' },
    description: tr('What nodes and storage cost, all in one currency: USD, EUR, CNY or any other code.'),
  },
  {
    path: 'prices.list',
    type: { kind: 'word', words: ['aws'] },
    description: tr(
      'Prices machines by their hardware, traffic and S3 from this list, in USD. A stated price overrides it.',
    ),
    example: 'aws',
  },
  ...['node', ...sizedRoles].map(
    (role): KeySpec => ({
      path: `prices.${role}`,
      type: { ...nodePriceType, or: 'oneTimePrice', anyCurrency: true },
      description:
        role === 'node'
          ? tr('Price of any node. Without a period, it is paid once.')
          : tr('Price of a {role} node. It overrides `node`.', { role }),
      example: '1.2 USD/h',
    }),
  ),
  {
    path: 'prices.s3',
    type: { ...quantityUpTo('storagePrice', '10 USD/GB/month'), context: 'calendar', anyCurrency: true },
    description: tr('Price of object storage.'),
    example: '0.023 USD/GB/month',
  },
  {
    path: 'prices.traffic',
    type: { ...quantityUpTo('trafficPrice', '10 USD/GB'), anyCurrency: true },
    description: tr('Price of traffic between zones, both directions together.'),
    example: '0.02 USD/GB',
  },
];

export const scheduleKeySpecs: readonly KeySpec[] = [
  {
    path: 'schedule',
    type: { kind: 'map' },
    description: tr('What runs at which hours.'),
  },
  {
    path: 'schedule.computeNodes',
    type: { kind: 'list' },
    description: tr('TiFlash Compute Nodes by the hour of the day.'),
  },
  {
    path: 'schedule.computeNodes[]',
    type: { kind: 'map' },
    description: tr('Some hours of the day.'),
  },
  {
    path: 'schedule.computeNodes[].hours',
    type: { kind: 'text', pattern: /^([01]?\d|2[0-4])\s*-\s*([01]?\d|2[0-4])$/ },
    description: tr('From one hour to another, of 0–24.'),
    example: '6-24',
  },
  {
    path: 'schedule.computeNodes[].replicas',
    type: { kind: 'integer', min: 0, max: 10_000 },
    description: tr('Compute Nodes in these hours.'),
    example: '4',
  },
];
