/** Decides when a comparison shows the room for data, and explains what the counts of nodes and replicas do not. */

import { type Message, message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import { printShare } from '../../../base/units/print';
import type { ComparedOption } from '../../../model/results/proposal/compare-result';
import { changeName } from '../../../model/results/proposal/option-trouble';
import { buysOnlyRepair, notableShare } from '../../../model/results/proposal/room-text';
import { differsInSpace } from '../../../model/results/proposal/space-ratio';

const messages = {
  fills: tr(
    'Today, you can fill TiKV’s disks up to {before}. With {option}, you can fill them up to {after}.',
  ),
  repair: tr('The lower limit keeps space free, so that PD can rebuild the replicas after a failure.'),
};

/** Returns false if the options last until different dates, which say the same in one figure. */
export function showsRoom(options: readonly ComparedOption[]): boolean {
  const [today] = options;
  const dates = new Set(options.map(({ until }) => until));
  return dates.size === 1 || dates.has('') || options.some((one) => today && differsInSpace(today, one));
}

/** Says how much of their disks today's cluster and the last option may fill, if that differs, and why. */
export function roomReason(options: readonly ComparedOption[]): Message | undefined {
  const [today, last] = [options[0], options.at(-1)];
  if (!today || !last || !showsRoom(options)) return undefined;
  // The row itself then has the room with a repair and without one.
  if (buysOnlyRepair(today, last) || buysOnlyRepair(last, today)) return undefined;
  const [before, after] = [today, last].map(({ holds }) => (holds?.usedBytes ?? 0) / (holds?.diskBytes ?? 1));
  if (!before || !after || Math.abs(after / before - 1) < notableShare) return undefined;
  const { usedBytes, usedBytesWithoutRepair, limit } = (after < before ? last : today).holds ?? {};
  const keepsRoom = (usedBytesWithoutRepair ?? 0) > (usedBytes ?? 0);
  const share = (value: number) => printShare(Math.round(100 * value) / 100);
  return paragraph([
    message(messages.fills, { before: share(before), after: share(after), option: changeName(last) }),
    ...(keepsRoom ? [message(messages.repair)] : limit ? [limit] : []),
  ]);
}
