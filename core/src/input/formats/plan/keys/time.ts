/** Specifies the keys of a plan that are about time: the day of its figures, its events, and how far it looks ahead. */

import { tr } from '../../../../base/messages/message';
import type { KeySpec, QuantityType } from '../../schema/key-spec';
import { maxEvents } from '../events';
import { sizeKinds } from '../other-sizes';
import { byteRateType, bytesUpTo, durationUpTo, quantityUpTo } from './types';

const periodUpTo = (max: string): QuantityType => ({
  ...durationUpTo(max),
  interval: false,
  context: 'calendar',
});

export const timeKeySpecs: readonly KeySpec[] = [
  {
    path: 'asOf',
    type: { kind: 'day' },
    description: tr(
      'The day on which the figures of `workload` and `observed` were true. Growth and events count from that day. Without it, the figures are always today’s.',
    ),
    example: '2027-01-15',
    decides: 'future',
  },
  {
    path: 'workload.growthOnDisk',
    type: { ...byteRateType, context: 'calendar' },
    description: tr(
      'How fast the used space of all TiKV grows, as Grafana shows it. Like `sizeOnDisk`, it counts three replicas. Give it in place of `growth`.',
    ),
    example: '10 GB/day',
    needs: ['workload.data'],
    moves: ['growth'],
    decides: 'future',
  },
  {
    path: 'workload.events',
    type: { kind: 'list' },
    description: tr(
      'Changes of the data or the QPS on known days, such as a sale or a planned delete. They need `asOf`. A plan file can have up to {maxEvents}.',
      { maxEvents },
    ),
    invalidWithout: 'asOf',
    moves: ['growth'],
    decides: 'future',
  },
  {
    path: 'workload.events[]',
    type: { kind: 'map' },
    description: tr('An event. One that began before `asOf` counts as a part of the figures.'),
    requiredKeys: ['name', 'from', `qps|${sizeKinds.join('|')}`],
  },
  {
    path: 'workload.events[].name',
    type: { kind: 'text' },
    description: tr('The name of the event in charts and purchase requests.'),
    example: 'Autumn sale',
    isNamesake: true,
  },
  {
    path: 'workload.events[].from',
    type: { kind: 'day' },
    description: tr('The first day of the event.'),
    example: '2027-11-11',
  },
  {
    path: 'workload.events[].until',
    type: { kind: 'day' },
    description: tr('The last day of the event. Without it, the change stays.'),
    example: '2027-11-12',
  },
  {
    path: 'workload.events[].qps',
    type: { ...quantityUpTo('rate', '1000000000'), min: '-1000000000', interval: false, orFactor: true },
    description: tr('The QPS that the event adds, or a factor such as `3x`. Factors apply first.'),
    example: '3x',
    isNamesake: true,
  },
  ...sizeKinds.map(
    (kind): KeySpec => ({
      path: `workload.events[].${kind}`,
      type: { ...bytesUpTo(), min: '-1 EB', interval: false },
      description: tr(
        'The data that the event adds, in the measure of the same key of `workload`. A negative amount is deleted. The amount does not grow.',
      ),
      example: '500 GB',
      isNamesake: true,
    }),
  ),
  {
    path: 'objectives.horizon',
    type: periodUpTo('20 years'),
    description: tr(
      'How far to plan, counted from today. It is rounded up to whole months, and is at most 20 years.',
    ),
    fallback: '1 year',
    example: '2 years',
    decides: 'future',
  },
  {
    path: 'objectives.leadTime',
    type: periodUpTo('3 years'),
    description: tr('The time from an order until the new nodes serve. Each order is due that much earlier.'),
    fallback: '0 days',
    example: '6 weeks',
    decides: 'future',
  },
];
