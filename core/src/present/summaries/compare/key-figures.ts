/** Chooses the large figures of a comparison. Each is that of one option, and its note has today's. */

import { message, tr, trAs, type Wording } from '../../../base/messages/message';
import { printNumber, printWait } from '../../../base/units/print';
import { levelWord } from '../../../model/results/names';
import { addedCost, printAddedCost } from '../../../model/results/proposal/added-cost';
import type { ComparedOption } from '../../../model/results/proposal/compare-result';
import { assumesDisks, roomFigure } from '../../../model/results/proposal/room-text';
import type { KeyFigure } from '../../key-figure';
import { roomUnitOf } from './room';
import { survivedLosses } from './survival';
import { pendingFigure } from './table';

const messages = {
  today: tr('today: {value}'),
  same: tr('same as today'),
  any: tr('any {level}'),
  nothing: trAs('survives the loss of', 'nothing'),
  unknown: trAs('figure', 'unknown'),
  mayFail: tr('What may fail'),
  unit: trAs('after the number 1', '{level}'),
  units: trAs('after a number', '{level}s'),
  anyCount: tr('any {count}'),
  replicas: tr('with {count} replicas'),
  waits: tr('A write waits'),
  network: tr('on the network'),
  machines: tr('Machines'),
  pods: tr('Pods'),
  stores: tr('with {count} TiKV'),
  cost: tr('Cost'),
  extraCost: tr('Extra cost'),
  saving: tr('Saving'),
  monthly: tr('a month'),
  roomOnDisk: tr('Room on disk'),
  roomForData: tr('Room for raw data'),
  inAll: tr('on all TiKV'),
  assumedDisks: tr('disks are assumed'),
};

type TextOf = (option: ComparedOption) => Wording | undefined;

/** Returns the figures of `option`. They have no comparison if it is `today`. */
export function compareKeyFigures(today: ComparedOption, option: ComparedOption): KeyFigure[] {
  if (option.problem !== undefined) return [];
  const isToday = option === today;
  const figure = (id: string, label: Wording, textOf: TextOf, ownNote?: Wording): KeyFigure => {
    const [before, value] = [textOf(today), textOf(option)];
    const isSame = JSON.stringify(before) === JSON.stringify(value);
    const comparison = before && message(isSame ? messages.same : messages.today, { value: before });
    const missing = option.isPending ? pendingFigure : message(messages.unknown);
    return { id, label, value: value ?? missing, note: isToday ? ownNote : comparison };
  };
  const hasPods = option.losses.some(({ level }) => level === 'Pod');
  const survival = survivalFigure(today, option, hasPods);
  const stores = option.nodes.find(({ component }) => component === 'tikv')?.count ?? 0;
  const unit = (one: ComparedOption) => roomUnitOf(one, [today, option]);
  const room = figure(
    'room',
    message(unit(option).asData ? messages.roomForData : messages.roomOnDisk),
    (one) => (one.holds?.data ? roomFigure(one.holds, unit(one)) : undefined),
    message(option.holds && assumesDisks(option.holds) ? messages.assumedDisks : messages.inAll),
  );
  return [
    {
      ...figure(
        'survives',
        message(messages.mayFail),
        survival.textOf,
        message(messages.replicas, { count: option.replicas ?? 0 }),
      ),
      suffix: survival.suffix,
      status: survival.status,
    },
    figure(
      'write-wait',
      message(messages.waits),
      ({ waits }) => (waits ? printWait(waits.writeMs).text : undefined),
      message(messages.network),
    ),
    figure(
      'machines',
      message(hasPods ? messages.pods : messages.machines),
      ({ machines }) => machines?.toString(),
      message(messages.stores, { count: stores }),
    ),
    // Without prices, the room for data is what a layout costs.
    costFigure(today, option) ?? room,
  ];
}

/** Shows the widest loss that is survived. If that stays, it shows the number of machines, provided that this changes. */
function survivalFigure(today: ComparedOption, option: ComparedOption, hasPods: boolean) {
  const [before, after] = [survivedLosses(today), survivedLosses(option)];
  const differsInPairs =
    option.losses.length > 0 &&
    before.widest?.level === after.widest?.level &&
    Boolean(before.pair) !== Boolean(after.pair);
  const textOf: TextOf = (one) => {
    const { widest, pair } = survivedLosses(one);
    if (widest === undefined && one.losses.every(({ status }) => status !== 'failed')) return undefined;
    if (widest === undefined) return message(messages.nothing);
    return differsInPairs
      ? message(messages.anyCount, { count: pair ? 2 : 1 })
      : message(messages.any, { level: levelWord(widest.level) });
  };
  const hasFailed = option.losses.some(({ isPlanned, status }) => isPlanned && status === 'failed');
  const isWeaker = option.drawbacks.some(
    ({ loss }) => loss && loss.harm !== 'repairs-itself' && loss.harm !== 'no-repair',
  );
  const shown = differsInPairs ? after.pair : after.widest;
  const status: KeyFigure['status'] = hasFailed
    ? 'failed'
    : isWeaker
      ? 'warning'
      : shown?.status === 'ok'
        ? 'ok'
        : undefined;
  const suffix = differsInPairs
    ? message(after.pair ? messages.units : messages.unit, { level: hasPods ? 'Pod' : 'machine' })
    : undefined;
  return { textOf, suffix, status };
}

function costFigure(today: ComparedOption, option: ComparedOption): KeyFigure | undefined {
  const cost = addedCost(today, option, 'whole');
  if (cost === null) return undefined;
  const [label, value] =
    option === today
      ? [messages.cost, printNumber(Math.round(option.costPerMonth ?? 0))]
      : cost < 0
        ? [messages.saving, printNumber(-cost)]
        : [messages.extraCost, printAddedCost(cost)];
  return {
    id: 'cost',
    label: message(label),
    value,
    suffix: option.currency,
    note: message(messages.monthly),
  };
}
