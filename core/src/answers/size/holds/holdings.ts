/** Puts into words what the nodes hold and serve, for each quantity that the workload does not state. */

import { remembered } from '../../../base/collections/remembered';
import { advisedShapes } from '../../../base/facts/hardware';
import { type Message, message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import {
  printBytes,
  printBytesRange,
  printMostBytes,
  printNumber,
  printThousands,
} from '../../../base/units/print';
import type { Description } from '../../../model/description/describe';
import type { CapacityStatement, HeadroomLimit } from '../../../model/results/size-result';
import { componentNames } from '../../../model/sizing/components';
import { assumedCores } from '../../../model/sizing/core-pools';
import { dataRange, dataUnitOf } from '../../../model/sizing/data-unit';
import { knowsLoad } from '../../../model/sizing/demand';
import { reserveNotes, reserveShortageOf } from '../../conditions/reserve-shortage';
import { unreadForCounts } from '../../conditions/unread';
import { qpsLimitOf } from '../headroom';
import { dataArithmetic, namesOf, qpsArithmetic } from './arithmetic';
import { type AssumedValue, nodesWithoutCores, storesWithoutDisk } from './assumed-hardware';
import { fillAdvice, mysqlSentence } from './fill-limits';
import { assumedHeadroomOf } from './holds';
import { limitReason } from './limit-reason';
import { limitSentence } from './limit-sentence';
import { diskLimitOf, inMysql, roomOf } from './room';
import { tiflashHoldings } from './tiflash';
import { askingWords, exhaustedWords, type HoldingWords, sharedWords } from './wording';

const messages = {
  setsQps: tr(
    '{name}’s {resource} limits the QPS. Expect {low} QPS with heavy queries, and {high} with simple ones.',
  ),
  setsQpsFromNone: tr(
    '{name}’s {resource} limits the QPS. Expect {high} QPS with simple queries. At the worst estimate, {scarce} runs out and leaves no room for queries.',
  ),
  scarce: tr('{name}’s {resource}'),
  setsExactQps: tr('{name}’s {resource} limits the QPS.'),
  onDisk: tr('{bytes} on disk'),
  holds: tr('Room for {amount}'),
  fits: tr('Fits {amount}'),
  ifEachHas: tr('{figure} if each disk has {size}'),
  mysql: tr('{range} in MySQL'),
  range: tr('about {mid} QPS ({low} to {high})'),
  limitedBy: tr('{amount}, limited by {name}'),
  serves: tr('Serves {range}'),
  room: tr('Room for {bytes} on disk'),
  servesAbout: tr('Serves about {qps} QPS'),
  allows: tr('{name} allows about {qps} QPS'),
  cores: tr('{cores} cores'),
  ifEach: tr('{figure}, if each has {cores} cores'),
  ifEachOf: tr('{figure}, if each {name} has {cores} cores'),
  ifMachines: tr('{figure}, if machines have {cores} cores'),
  assumedCores: tr(
    'TiDB’s documentation recommends {cores} cores for each TiKV and TiDB. They are assumed where no file gives the cores.',
  ),
};

const assumedDiskText = printBytes(advisedShapes.physical.tikv.diskBytes);

/** Returns the holdings of TiKV, TiDB and TiFlash. A component has none if its load is known. */
export const holdingsOf = remembered((described: Description): Unrendered<CapacityStatement>[] => {
  const { demand } = described;
  const { workload, shapes, isTikvAlone } = demand.subject;
  if (!canTellHoldings(described)) return [];
  const holding = (
    component: 'tikv' | 'tidb',
    of: CapacityStatement['of'],
    words: HoldingWords | undefined,
  ) =>
    words === undefined ? [] : [{ component, of, assumed: assumedTexts(described, component), ...words }];
  const server = isTikvAlone ? 'tikv' : 'tidb';
  const lacksQps = shapes[server].count > 0 && !workload.knowsQueries && !knowsLoad(demand, server);
  return [
    ...(workload.knowsData ? [] : holding('tikv', 'data', dataWords(described))),
    ...(lacksQps ? holding(server, 'qps', qpsWords(described, server)) : []),
    ...tiflashHoldings(described),
  ];
});

/** Returns a few words on the data that TiKV holds, also if the data is known. It is undefined if there is no figure. */
export function heldDataOf(described: Description): HoldingWords['titles'][number] | undefined {
  const words = canTellHoldings(described) ? dataWords(described) : undefined;
  const limit = words?.estimate && assumedHeadroomOf(described).data;
  if (!limit) return undefined;
  const headline = message(messages.holds, { amount: mostData(described, limit) });
  return words.unknown ? message(sharedWords.assumed, { headline }) : headline;
}

/** Prints a limit on the data in the cluster's unit. The space on disk needs no guess of the compression, so it is no range. */
function mostData(described: Description, { most }: HeadroomLimit): Message {
  const unit = dataUnitOf(described.demand);
  return unit.kind === 'sizeOnDisk'
    ? message(messages.onDisk, { bytes: printMostData(described) })
    : dataRange(most, unit);
}

function canTellHoldings({ demand: { subject } }: Description): boolean {
  return subject.shapes.tikv.count > 0 && unreadForCounts(subject.plan) === undefined;
}

/** Prints the space that TiKV's disks may fill, such as `7.1 TB`. It is empty if the disks stay unknown. */
export function printMostData(described: Description): string {
  const room = roomOf(assumedHeadroomOf(described).equipped);
  return room ? printMostBytes(room.usedBytes, dataUnitOf(described.demand).family) : '';
}

/**
 * Prints a limit on the QPS, such as `about 11k QPS (5k to 35k)`. The middle comes first, because the high end is only
 * reached by a benchmark.
 */
export function printMostQps(limit: HeadroomLimit): Message {
  const { most } = limit;
  const [low, mid, high] = [printQps(most.low), printQps(most.mid), printQps(most.high)];
  return low === high ? printMiddleQps(limit) : message(messages.range, { low, mid, high });
}

/** Prints only the middle of a limit on the QPS, for a headline that has no room for the range. */
export function printMiddleQps({ most }: HeadroomLimit): Message {
  return message(sharedWords.about, { value: `${printQps(most.mid)} QPS` });
}

/** Prints an estimated QPS for a sentence, such as `18,000`. */
export const printWholeQps = (qps: number) => printNumber(Number(qps.toPrecision(2)));

const printQps = (qps: number) => printThousands(Number(qps.toPrecision(2)));

function assumedOf(described: Description, resource: 'cpu' | 'disk', role: string): AssumedValue[] {
  return assumedHeadroomOf(described).assumed.filter(
    ({ path, nodes }) => path[2] === resource && nodes.some((node) => node.role === role),
  );
}

function assumedTexts(described: Description, role: 'tikv' | 'tidb'): (Message | string)[] {
  return [
    ...(assumedOf(described, 'cpu', role).length > 0
      ? [message(messages.cores, { cores: assumedCores })]
      : []),
    ...(assumedOf(described, 'disk', role).length > 0 ? [assumedDiskText] : []),
  ];
}

function dataWords(described: Description): HoldingWords | undefined {
  const { subject } = described.demand;
  const { data: limit, equipped } = assumedHeadroomOf(described);
  const lacking = storesWithoutDisk(subject, 'tikv');
  const [store] = lacking;
  const room = limit && roomOf(equipped);
  if (limit === null || room === null) return store && askingWords('disk', store);
  const reserve = reserveShortageOf(described);
  if (reserve !== undefined) {
    const { headline, cure } = reserve;
    const titles = [headline, message(headline.template.short ?? headline.template)];
    return { ...exhaustedWords(limit), titles, tooltip: cure, arithmetic: [cure] };
  }
  if (limit.most.mid === 0) return exhaustedWords(limit);
  const { family } = dataUnitOf(described.demand);
  const range = printBytesRange(inMysql(room.found), family);
  const fits = message(messages.fits, { amount: mostData(described, limit) });
  const disks = diskLimitOf(equipped) ?? room;
  const words = {
    amount: message(messages.onDisk, { bytes: printMostData(described) }),
    estimate: message(messages.mysql, { range }),
    advice: fillAdvice(disks),
    tooltip: paragraph([
      mysqlSentence(equipped, room),
      limitSentence(equipped, room),
      ...reserveNotes(equipped),
    ]),
    why: [
      disks === room ? limitReason(equipped, room) : limitSentence(equipped, room),
      mysqlSentence(equipped, room),
    ],
    arithmetic: dataArithmetic(equipped, room, family),
  };
  const brief = message(messages.room, { bytes: printMostData(described) });
  if (store === undefined) return { ...words, titles: [fits, brief] };
  const condition =
    lacking.length === subject.shapes.tikv.count ? messages.ifEachHas : sharedWords.ifOtherDisks;
  return {
    ...words,
    titles: [
      message(condition, { figure: fits, size: assumedDiskText }),
      message(sharedWords.assumed, { headline: brief }),
    ],
    unknown: { resource: 'disk', node: store.id },
    arithmetic: [message(sharedWords.recommended), ...words.arithmetic],
  };
}

function qpsWords(described: Description, server: 'tikv' | 'tidb'): HoldingWords | undefined {
  const { subject } = described.demand;
  const { qps: limit, equipped } = assumedHeadroomOf(described);
  const lacking = nodesWithoutCores(subject);
  // The title has room for one assumption. That of the component which sets the limit matters most.
  const node = lacking.find(({ role }) => role === limit?.component) ?? lacking[0];
  if (limit === null) return node && askingWords('cpu', node);
  if (limit.most.mid === 0) return exhaustedWords(limit);
  // The figure stands in TiDB's row, so a reader would otherwise add TiDB.
  const amount =
    limit.component === server
      ? printMostQps(limit)
      : message(messages.limitedBy, { amount: printMiddleQps(limit), name: componentNames[limit.component] });
  const figure = message(messages.serves, { range: amount });
  const arithmetic = qpsArithmetic(equipped, limit);
  const [low, high] = [printQps(limit.most.low), printQps(limit.most.high)];
  const scarce = limit.most.low === 0 ? qpsLimitOf(equipped)?.usageAtWorst() : undefined;
  const ranged = scarce ? messages.setsQpsFromNone : messages.setsQps;
  const why = [
    message(low === high ? messages.setsExactQps : ranged, {
      low: printWholeQps(limit.most.low),
      high: printWholeQps(limit.most.high),
      scarce: scarce ? message(messages.scarce, namesOf(scarce)) : '',
      ...namesOf(limit),
    }),
  ];
  const [cores, otherCores] = new Set(
    node && assumedOf(described, 'cpu', node.role).map(({ value }) => value),
  );
  const brief = message(limit.component === server ? messages.servesAbout : messages.allows, {
    qps: printWholeQps(limit.most.mid),
    name: componentNames[limit.component],
  });
  if (node === undefined || cores === undefined) return { amount, titles: [figure, brief], why, arithmetic };
  const name = componentNames[node.role === 'tikv' ? 'tikv' : 'tidb'];
  const assuming =
    cores !== assumedCores && otherCores === undefined
      ? message(messages.ifMachines, { figure, cores })
      : message(node.role === server ? messages.ifEach : messages.ifEachOf, {
          figure,
          name,
          cores: assumedCores,
        });
  return {
    why,
    amount,
    titles: [assuming, message(sharedWords.assumed, { headline: brief })],
    unknown: { resource: 'cpu', node: node.id },
    arithmetic: [message(messages.assumedCores, { cores: assumedCores }), ...arithmetic],
  };
}
