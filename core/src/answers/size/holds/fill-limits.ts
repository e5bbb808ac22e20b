/** Says what a loss does at each fill of the disks. There is one limit for each value of `objectives.repair`. */

import { sum } from '../../../base/collections/sum';
import { type Message, message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import {
  printBytes,
  printBytesRange,
  printMostBytes,
  printMostShare,
  printNumber,
} from '../../../base/units/print';
import { repairWays } from '../../../input/formats/plan/plan';
import { diskOf, foreignBytesOf } from '../../../model/capacity/fleet';
import { fleetInService } from '../../../model/capacity/in-service';
import { replicasOn } from '../../../model/capacity/limit/tikv-disks';
import { overflowOf } from '../../../model/capacity/losses/overflow';
import { repairableData } from '../../../model/capacity/losses/repair-way';
import type { Description } from '../../../model/description/describe';
import { diskLimitsOf, stopsWritesFirst } from '../../../model/disks/account/limits';
import type { Room } from '../../../model/disks/limit';
import { levelName } from '../../../model/results/names';
import type { FillLimits } from '../../../model/results/size/fill-limits';
import { dataUnitOf } from '../../../model/sizing/data-unit';
import { diskWorkOf } from '../../../model/sizing/demand';
import { lostLevel } from './limit-sentence';
import { diskLimitOf, inMysql } from './room';

const messages = {
  title: tr('What the loss of one {lost} does depends on how full the {count} disks were'),
  titleOfSeveral: tr('What a loss does depends on how full the {count} disks were'),
  counts: tr('At their limit of {fill}, the disks hold {used} of {all}.'),
  keep: tr('Keep disks below {fill}'),
  keepForRepair: tr('Keep disks below {fill} for repairs'),
  keepFullest: tr('Keep the fullest disk below {fill}'),
  inMysql: tr('With {count} replicas, {total} on disk hold {range} of MySQL data, depending on compression.'),
  raftLog: tr('The {total} include the Raft log, which takes about {bytes} of each disk.'),
  oneInMysql: tr('{total} on disk are {range} in MySQL.'),
};

const effects = {
  all: tr('PD rebuilds all its replicas.'),
  within: tr('PD rebuilds a lost {lost} within the same {level}.'),
  offline: tr(
    'PD also uses other {level}s. Until you replace the {lost}, the loss of one {level} takes data offline.',
  ),
  closer: tr('PD also uses other {level}s. Until you replace the {lost}, the replicas are closer together.'),
  fills: tr('PD rebuilds all its replicas, but fills some disks as far as it may.'),
  some: tr('PD rebuilds its replicas in the Regions that keep a quorum.'),
  noRoom: tr('PD has no room to rebuild all of it.'),
  noHeadroom: tr('A repair uses up the headroom that the plan file asks for.'),
  noWrites: tr('The repair fills a disk until TiKV refuses writes.'),
};

/** Limits that differ by less than this factor are shown as one. It is twice the precision of their search. */
const sameLimit = 1.01;

/** Above this share of the used space, the Raft logs explain why so little data fits. */
const notableLogShare = 0.2;

/** Returns the limits that differ, the lowest first. `planned` is the room under the plan's own objective. */
export function fillLimitsOf(described: Description, planned: Room): Unrendered<FillLimits> {
  const all = repairWays.flatMap((way) => diskLimitOf(described, way) ?? []);
  // Once a disk is at its limit with all nodes up, giving up the repair gains nothing.
  const rooms = all.filter((room, index) => {
    const lower = all[index - 1];
    return (
      lower === undefined ||
      (room.usedBytes > sameLimit * lower.usedBytes && sameLimit * lower.fill < lower.found.usage.limit)
    );
  });
  const note = mysqlSentence(described, planned);
  const [lowest, deciding] = [rooms[0], rooms.at(-2)];
  if (lowest === undefined || deciding === undefined) return { title: fillAdvice(planned), rows: [], note };
  const ownRoom = rooms.findLast(({ usedBytes }) => usedBytes <= sameLimit * planned.usedBytes);
  const { family } = dataUnitOf(described.demand);
  const anywhere = rooms.find(({ found }) => found.way === 'anywhere');
  const lost = lostLevel(described, deciding);
  return {
    title: message(lost === lostLevel(described, lowest) ? messages.title : messages.titleOfSeveral, {
      lost,
      count: sum(planned.allUp.map(({ count }) => count)),
    }),
    rows: rooms.map((room) => {
      const { fill, usedBytes } = room === ownRoom ? planned : room;
      const effect =
        room.found.way === 'replace'
          ? effectWithoutRoom(described)
          : repairEffect(described, room, lowest, anywhere);
      return { repair: room.found.way, fill, usedBytes, isPlanned: room === ownRoom, effect };
    }),
    note: paragraph([
      message(messages.counts, {
        used: printMostBytes(planned.usedBytes, family),
        all: printBytes(planned.diskBytes, family),
        fill: printMostShare(planned.fill),
      }),
      note,
    ]),
  };
}

/** Returns the limit as advice, such as `Keep disks below 70 %`. */
export function fillAdvice(room: Room): Message {
  const { fill, usedBytes, diskBytes } = room;
  const isEven = fill <= (sameLimit * usedBytes) / diskBytes;
  const even = leavesAllToOneStore(room) ? messages.keepForRepair : messages.keep;
  return message(isEven ? even : messages.keepFullest, { fill: printMostShare(fill) });
}

/** Returns true if one store must hold all data after the loss, so that the stores hold no more than one for each replica would. */
function leavesAllToOneStore({ found, fullest }: Room): boolean {
  return found.usage.failure !== undefined && fullest.some(({ held }) => sameLimit * held > 1);
}

/** Says that the space on disk counts all replicas, and what it is in MySQL. */
export function mysqlSentence({ demand }: Description, { usedBytes, allUp, found }: Room): Message {
  const { family } = dataUnitOf(demand);
  const count = printNumber(replicasOn(allUp));
  const total = printMostBytes(usedBytes, family);
  const sentence = message(count === '1' ? messages.oneInMysql : messages.inMysql, {
    total,
    count,
    range: printBytesRange(inMysql(found), family),
  });
  const logBytes = diskWorkOf(found.demand, 'tikv')?.perNode?.mid ?? 0;
  if (logBytes * sum(allUp.map((disks) => disks.count)) <= notableLogShare * usedBytes) return sentence;
  return paragraph([
    sentence,
    message(messages.raftLog, { total, bytes: printBytes(logBytes, family, 'rough') }),
  ]);
}

function repairEffect(
  described: Description,
  room: Room,
  inPlace: Room,
  anywhere: Room | undefined,
): Message {
  const level = anywhere && overflowingLevel(described, inPlace, anywhere.usedBytes);
  const all = repairableData(fleetInService(described).rules) === 'all' ? effects.all : effects.some;
  if (level === undefined) return message(room === inPlace ? all : effects.fills);
  const args = { level: levelName(level), lost: lostLevel(described, inPlace) };
  if (room === inPlace) return message(effects.within, args);
  return message(described.demand.subject.replicas <= 3 ? effects.offline : effects.closer, args);
}

function effectWithoutRoom({ demand: { subject } }: Description): Message {
  if (stopsWritesFirst(subject)) return message(effects.noWrites);
  const headroom = subject.plan?.objectives.headroom?.value.mid ?? 0;
  return message(headroom + diskLimitsOf(subject).ratio > 1 ? effects.noHeadroom : effects.noRoom);
}

/** Returns the level that PD leaves when it repairs the loss that sets the limit `inPlace`, with `usedBytes` on all disks. */
function overflowingLevel(described: Description, inPlace: Room, usedBytes: number): string | undefined {
  const { rules } = fleetInService(described);
  const groups = [...new Set(inPlace.serving.map(({ group }) => group))];
  const replicaBytes = usedBytes / replicasOn(inPlace.allUp);
  return overflowOf(
    groups,
    rules,
    ({ group, process: store, held }) =>
      held * replicaBytes + foreignBytesOf(group, store) > inPlace.found.usage.limit * diskOf(group, store),
  )?.level;
}
