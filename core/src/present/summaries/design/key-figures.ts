/** Chooses the large figures of a design. */

import { sum } from '../../../base/collections/sum';
import { message, tr, trAs } from '../../../base/messages/message';
import { printDuration, printNumber, printShare, printWait } from '../../../base/units/print';
import type { Design } from '../../../model/results/design-result';
import { levelWord } from '../../../model/results/names';
import type { KeyFigure } from '../../key-figure';

const messages = {
  machines: tr('Machines'),
  toBuy: tr('{count} of them are new'),
  cores: tr('with {count} cores in all'),
  survives: tr('Survives the loss of'),
  any: tr('any {level}'),
  nothing: trAs('survives the loss of', 'nothing'),
  replicas: tr('with {count} replicas'),
  disks: tr('TiKV’s disks'),
  full: trAs('after a share of a disk', 'full'),
  atStart: tr('at the start'),
  estimated: tr('at the start, estimated'),
  waits: tr('A write waits'),
  network: tr('on the network'),
  downtime: tr('Downtime'),
  ifFails: tr('if a {level} fails'),
  cost: tr('Cost'),
  monthly: tr('a month'),
};

/** Returns the number of machines that a design runs on. */
export function machineCountOf({ nodes }: Design): number {
  return sum(nodes.map(({ count, machines = count }) => machines));
}

/** A relative cost says nothing about one design alone, so only money is shown. */
export function designKeyFigures(design: Design): KeyFigure[] {
  const { nodes, survives, replicas, disks, waits, distantSites, costUnit, costPerMonth } = design;
  const isNew = nodes.every(({ added, count }) => added === count);
  const cores = nodes.map(({ count, machines = count, each, node = each }) => machines * node.cores);
  const added = nodes.map(({ count, machines = count, added }) => Math.ceil((machines * added) / count));
  const figures: (KeyFigure | false | undefined)[] = [
    {
      id: 'machines',
      label: message(messages.machines),
      value: printNumber(machineCountOf(design)),
      note: message(isNew ? messages.cores : messages.toBuy, {
        count: printNumber(sum(isNew ? cores : added)),
      }),
    },
    {
      id: 'survives',
      label: message(messages.survives),
      ...(survives === 'none'
        ? { value: message(messages.nothing) }
        : {
            value: message(messages.any, { level: levelWord(survives) }),
            note: message(messages.replicas, { count: replicas }),
            status: 'ok',
          }),
    },
    costUnit === 'USD' && {
      id: 'cost',
      label: message(messages.cost),
      value: printNumber(costPerMonth),
      suffix: costUnit,
      note: message(messages.monthly),
    },
    waits !== null &&
      distantSites && {
        id: 'write-wait',
        label: message(messages.waits),
        value: printWait(waits.writeMs).text,
        note: message(messages.network),
      },
    disks && {
      id: 'disks',
      label: message(messages.disks),
      value: printShare(disks.fill, 'rough').text,
      suffix: message(messages.full),
      note: message(disks.isEstimated ? messages.estimated : messages.atStart),
    },
    design.simulated !== null && {
      id: 'downtime',
      label: message(messages.downtime),
      value: printDuration(design.simulated.usualMs),
      note: message(messages.ifFails, { level: levelWord(survives) }),
    },
  ];
  return figures.flatMap((one) => one || []).slice(0, 4);
}
