/** Builds the headlines of `size` for files that lack the workload or the hardware. Each list has the longest first. */

import { advisedStoreBytes } from '../../../base/facts/hardware';
import { type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import {
  printBytes,
  printHardwareBytes,
  printNumber,
  roundUpToPrintedBytes,
} from '../../../base/units/print';
import { budgetsOf } from '../../../model/budgets/budgets';
import type { Usage } from '../../../model/capacity/usage';
import type { Description } from '../../../model/description/describe';
import { type Trouble, trouble } from '../../../model/results/verdict';
import { componentNames } from '../../../model/sizing/components';
import type { SingleBudget } from '../../../model/sizing/own-budget';
import { reserveShortageOf } from '../../conditions/reserve-shortage';
import { hasHugeStore } from '../holds/arithmetic';
import { printMiddleQps, printMostData, printMostQps, printWholeQps } from '../holds/holdings';
import { assumedHeadroomOf } from '../holds/holds';
import { exhaustedText } from '../holds/wording';
import type { Order } from '../order';

const holds = {
  data: { ...tr('Holds {bytes} on disk'), short: tr('Holds {bytes} on disk') },
  qps: tr('Serves {range}'),
  both: tr('Holds {bytes} on disk and serves {range}'),
  machines: tr('{figures} on the recommended machines'),
  cores: tr('{figures} with the recommended cores'),
  disks: { ...tr('{figures} with the recommended disks'), short: tr('{figures} (assumed)') },
  huge: tr('{figures}, but its disks are above the advised 4 TB'),
  unknown: tr('Cannot tell what it holds: its hardware and its workload are unknown'),
};

/** For a screen, whose reason names the assumed hardware. */
const room = {
  data: tr('The cluster has room for {bytes} on disk'),
  qps: tr('The cluster can serve about {qps} QPS'),
  both: tr('The cluster has room for {bytes} on disk, and can serve about {qps} QPS'),
};

const diskShort = tr('Needs disks of {disk}');
const needs = {
  both: { ...tr('Each TiKV needs {disk} of disk and {memory} of memory'), short: diskShort },
  shared: { ...tr('Each TiKV needs {disk} of disk, and its machine {memory} of memory'), short: diskShort },
  disk: { ...tr('Each TiKV needs {disk} of disk'), short: diskShort },
  huge: { ...tr('Each TiKV needs {disk} of disk, above the advised 4 TB'), short: diskShort },
  memory: { ...tr('Each machine of TiKV needs {memory} of memory'), short: tr('Memory ≥ {memory}') },
  besideHeld: tr('{held}. TiKV needs {memory} of memory'),
  hugeBoth: {
    ...tr('TiKV needs {memory} of memory and disks of {disk}, above the advised 4 TB'),
    short: diskShort,
  },
  cores: { ...tr('The CPU is enough if {nodes}'), short: tr('The cores are unknown') },
  hasCores: tr('each {name} has {cores} cores'),
};

const fitsShort = tr('The data fits the disks');
const fits = {
  each: { ...tr('Each TiKV needs {disk}, which fits its disk'), short: fitsShort },
  unequal: { ...fitsShort, short: fitsShort },
  shared: tr('{held}. A machine needs {memory} of memory'),
};

/** The same for a size of memory that is quoted from TiDB's documentation. */
const recommends = {
  both: { ...tr('Each TiKV needs {disk} of disk, and {memory} of memory is recommended'), short: diskShort },
  // The sum of what is recommended for machines of their own is the same for any workload, so it is left out.
  shared: needs.disk,
  memory: {
    ...tr('{memory} of memory is recommended for each machine of TiKV'),
    short: tr('Memory: {memory} recommended'),
  },
  besideHeld: tr('{held}. {memory} of memory is recommended'),
  hugeBoth: needs.huge,
};

const tikvCountOn = ({ instances }: SingleBudget) => instances.filter(({ role }) => role === 'tikv').length;

/** Returns the trouble of a cluster without a workload. Its headline says what the nodes hold and serve. */
export function holdsTrouble(described: Description): Trouble {
  const { data, qps } = assumedHeadroomOf(described);
  const headlines = holdsHeadlines(described);
  const limits = [data ?? [], qps ?? []].flat();
  const hasRoom = limits.length > 0 && limits.every(({ most }) => most.mid > 0);
  if (!hasRoom || (data && (hasHugeStore(described) || reserveShortageOf(described))))
    return trouble('unknown', ...headlines);
  const sentence = message(data ? (qps ? room.both : room.data) : room.qps, {
    bytes: data ? printMostData(described) : '',
    qps: printWholeQps(qps?.most.mid ?? 0),
  });
  return { ...trouble('unknown', sentence, ...headlines), reason: headlines[0] };
}

/** Says what the nodes hold and serve, and on which assumption. */
function holdsHeadlines(described: Description): Message[] {
  const { data, qps, assumed } = assumedHeadroomOf(described);
  const exhausted = [data, qps].find((limit) => limit?.most.mid === 0);
  const reserve = (data ?? exhausted) && reserveShortageOf(described);
  if (reserve) return [reserve.headline];
  if (exhausted) return [exhaustedText(exhausted)];
  if (data === null && qps === null) return [message(holds.unknown)];
  const args = { bytes: data ? printMostData(described) : '', range: qps ? printMostQps(qps) : '' };
  const assumes = (resource: string) => assumed.some(({ path }) => path[2] === resource);
  const withAssumption = (figures: Message, assumesCores: boolean) => {
    if (assumes('disk')) return message(assumesCores ? holds.machines : holds.disks, { figures });
    return assumesCores ? message(holds.cores, { figures }) : figures;
  };
  if (data === null) return [withAssumption(message(holds.qps, args), assumes('cpu'))];
  const headlines = [
    ...(qps === null ? [] : [args.range, printMiddleQps(qps)]).map((range) =>
      withAssumption(message(holds.both, { ...args, range }), assumes('cpu')),
    ),
    withAssumption(message(holds.data, args), false),
  ];
  const warnings = hasHugeStore(described)
    ? headlines.map((figures) => message(holds.huge, { figures }))
    : [];
  return [...warnings, ...headlines];
}

/**
 * Says what each node needs for the workload of `month`. If TiKV's disks and memory are known, it names the assumed
 * cores of the `guesses` instead. Empty if there is nothing to say.
 */
export function needsHeadlines(
  described: Description,
  month: number,
  orders: readonly Order[],
  guesses: readonly Usage[],
): Message[] {
  const budgets = budgetsOf(described, month).filter(({ components }) => components.includes('tikv'));
  const diskBytes = Math.max(0, ...budgets.map((budget) => (budget.leastBytes ?? 0) / tikvCountOn(budget)));
  const [machine] = budgets
    .filter(({ advisedBytes }) => advisedBytes !== undefined)
    .sort((a, b) => (b.advisedBytes ?? 0) - (a.advisedBytes ?? 0));
  const size = printBytes(roundUpToPrintedBytes(diskBytes));
  const isHuge = diskBytes > advisedStoreBytes;
  const args = {
    disk: size,
    memory: printHardwareBytes(machine?.advisedBytes ?? 0),
  };
  if (machine !== undefined) {
    const words = machine.isAdvisedByNeed ? needs : recommends;
    if (diskBytes === 0) {
      // The amount of data is unknown, so the disks get what they hold.
      const figures = assumedHeadroomOf(described).data ? holdsHeadlines(described).slice(-1) : [];
      return [
        ...figures.map((held) => message(words.besideHeld, { ...args, held })),
        message(words.memory, args),
      ];
    }
    if (isHuge) return [message(words.hugeBoth, args)];
    const isShared = machine.instances.length > 1;
    const disks = budgets.filter(({ resource }) => resource === 'disk');
    if (disks.every(({ status }) => status === 'ok')) {
      const fitsEach = disks.every((disk) => diskBytes <= (disk.totalBytes ?? 0) / tikvCountOn(disk));
      const held = message(fitsEach ? fits.each : fits.unequal, args);
      if (isShared && !machine.isAdvisedByNeed) return [held];
      return [message(isShared ? fits.shared : words.besideHeld, { ...args, held }), held];
    }
    return [message(isShared ? words.shared : words.both, args)];
  }
  if (diskBytes > 0 && budgets.some(({ resource, totalBytes }) => resource === 'disk' && totalBytes === null))
    return [message(isHuge ? needs.huge : needs.disk, args)];
  const nodes = orders
    .filter((order) =>
      guesses.some(({ component, resource }) => component === order.component && resource === 'cpu'),
    )
    .map(({ component, each }) =>
      message(needs.hasCores, { name: componentNames[component], cores: printNumber(each.cores) }),
    );
  return nodes.length === 0
    ? []
    : [message(needs.cores, { nodes: listOf(nodes) }), message(needs.cores.short)];
}
