/** Writes the sum behind the limit of TiKV's disks, so that a reader can redo it by hand. */

import { sum } from '../../../base/collections/sum';
import { type Message, message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import { printMostShare, printShare } from '../../../base/units/print';
import type { Description } from '../../../model/description/describe';
import { diskLimitsOf } from '../../../model/disks/account/limits';
import type { Room } from '../../../model/disks/limit';
import { fileSystemShareOf } from '../../../model/sizing/reserve';
import { fullestPart, limitSentence, lostLevel, namesDisks, repairingPart } from './limit-sentence';

const messages = {
  pd: tr('PD keeps {free} of each disk free'),
  headroom: tr('The headroom keeps {free} of each disk free'),
  both: tr('{kept}, and ext4 and TiKV reserve another {reserved}. That leaves {rest} for data.'),
  tikv: tr('{kept}, and TiKV reserves another {reserved}. That leaves {rest} for data.'),
  nothing: tr('{kept}. That leaves {rest}.'),
  plain: tr('The reserves leave {rest} of each disk for data.'),
  repair: tr(
    'If one {lost} is lost, {left} TiKV must hold the data of {count}. So the limit is {sum} = {fill}.',
  ),
  repairIn: tr(
    'If one {lost} is lost in {part}, {left} TiKV must hold the data of {count}. So the limit is {sum} = {fill}.',
  ),
  withStores: tr('{lost} with {count} TiKV'),
  withOthers: tr('({rest} − {other} of other files) × {left}/{count} + {other}'),
  share: tr('{rest} × {left}/{count}'),
  limit: tr('So the limit is {fill}.'),
  reachedFirst: tr('That is the limit, and the disks of {part} reach it first.'),
};

/** A simple sum explains a limit if it is off by less than this share of a disk. The Raft logs account for that. */
const tolerance = 0.004;

/** Returns the sentences from PD's `low-space-ratio` to the limit. */
export function limitReason(described: Description, limit: Room): Message {
  const fill = printMostShare(limit.fill);
  const [share, cause] = [dataShareSentence(described, limit), limitSentence(described, limit)];
  const repair = repairSum(described, limit, cause);
  if (repair !== undefined) return paragraph([share, ...(namesDisks(cause) ? [cause] : []), repair]);
  // Disks that fill before the others change how much data fits, but not how full a disk may be.
  const part = Math.abs(limit.fill - limit.found.usage.limit) <= tolerance ? fullestPart(cause) : undefined;
  return paragraph(
    part === undefined
      ? [share, cause, message(messages.limit, { fill })]
      : [share, message(messages.reachedFirst, { part })],
  );
}

/** Says which part of a disk data may take at all. */
function dataShareSentence(described: Description, { found }: Room): Message {
  const [usable, planned] = [found.usage.limit, found.demand.sheet.value('fill_limit')?.mid];
  const rest = printShare(usable);
  const { sheet, subject } = described.demand;
  const isPd = planned === diskLimitsOf(described).ratio;
  const isHeadroom = planned === 1 - (sheet.value('headroom')?.mid ?? 0);
  if (planned === undefined || usable <= 0 || usable > planned || !(isPd || isHeadroom))
    return message(messages.plain, { rest });
  const kept = message(isPd ? messages.pd : messages.headroom, { free: printShare(1 - planned) });
  const some = fileSystemShareOf(subject) > 0 ? messages.both : messages.tikv;
  return message(usable < planned ? some : messages.nothing, {
    kept,
    reserved: printShare(planned - usable),
    rest,
  });
}

/** Returns the sum for equal disks that take the data of lost ones, or undefined if no such sum gives the limit. */
function repairSum(described: Description, limit: Room, cause: Message): Message | undefined {
  const { fill, fullest, allUp, serving, found } = limit;
  const [first] = fullest;
  if (first === undefined || found.usage.failure === undefined) return undefined;
  const countOf = (disks: Room['allUp']) => sum(disks.map(({ count }) => count));
  const [usable, other, left] = [found.usage.limit, first.otherBytes / first.bytes, countOf(fullest)];
  const count = left + countOf(allUp) - countOf(serving);
  if (count === left || Math.abs(((usable - other) * left) / count + other - fill) > tolerance)
    return undefined;
  const args = { rest: printShare(usable), other: printShare(other), left, count };
  const [part, lost] = [repairingPart(cause), lostLevel(described, limit)];
  return message(part === undefined ? messages.repair : messages.repairIn, {
    ...args,
    ...(part !== undefined && { part }),
    lost: count - left > 1 ? message(messages.withStores, { lost, count: count - left }) : lost,
    sum: message(other > tolerance ? messages.withOthers : messages.share, args),
    fill: printMostShare(fill),
  });
}
