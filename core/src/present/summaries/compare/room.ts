/** Decides when a comparison shows the room for data, and explains what the counts of nodes and replicas do not. */

import { type Language, type Message, message, render, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import { printBytes, printMostShare } from '../../../base/units/print';
import type { ComparedOption, CompareResult } from '../../../model/results/proposal/compare-result';
import { changeName, movesLeaders } from '../../../model/results/proposal/option-trouble';
import {
  assumesDisks,
  buysOnlyRepair,
  notableShare,
  type RoomUnit,
  roomText,
  withoutRepair,
} from '../../../model/results/proposal/room-text';
import { differsInSpace, unsizedRatio } from '../../../model/results/proposal/space-ratio';

const messages = {
  lower: tr(
    'With {option}, TiKV’s disks can be filled only to {after} instead of {before}, so they hold less data.',
  ),
  higher: tr(
    'With {option}, TiKV’s disks can be filled to {after} instead of {before}, so they hold more data.',
  ),
  repair: tr('This limit leaves room to rebuild lost replicas.'),
  confined: tr('The limit falls because fewer stores can take over the replicas of a failed one.'),
  pinned: tr(
    'The placement rules that move the leaders also fix how many replicas their site holds. So fewer stores can take over the replicas of a failed one.',
  ),
  offset: tr(
    'With {option}, TiKV’s disks can be filled to {after} instead of {before}. That makes up for a part of the space that the additional replicas take.',
  ),
  disks: tr('With {option}, each TiKV has {after} of disk space instead of {before}, on average.'),
  fits: tr('Today’s data still fits.'),
  assumedDisks: tr('{room} (assumed disks)'),
  title: tr('Room for data'),
  limited: tr('{room}, because the disks may fill only to {share}.'),
};

/** Returns false if the options last until different dates, which say the same in one figure. */
export function showsRoom(options: readonly ComparedOption[]): boolean {
  const [today] = options;
  const dates = new Set(options.map(({ until }) => until));
  return dates.size === 1 || dates.has('') || options.some((one) => today && differsInSpace(today, one));
}

/** Returns how much of their disks two options may fill, if that explains why one has more room than the other. */
function fillsOf(today: ComparedOption, option: ComparedOption) {
  // The row itself then has the room with a repair and without one.
  if (buysOnlyRepair(today, option) || buysOnlyRepair(option, today)) return undefined;
  const [before, after] = [today, option].map(({ holds }) => holds?.fill ?? 0);
  if (!before || !after || Math.abs(after / before - 1) < notableShare) return undefined;
  const hasLessRoom = (option.holds?.data?.mid ?? 0) < (today.holds?.data?.mid ?? 0);
  const isOffset = hasLessRoom && after > before && (option.replicas ?? 0) > (today.replicas ?? 0);
  return hasLessRoom === after < before || isOffset
    ? { before: printMostShare(before), after: printMostShare(after), hasLessRoom, isOffset }
    : undefined;
}

/** Returns true if two options have the same stores, disks and replicas, and would hold as much if they kept no room for a repair. */
function haveSameStorage(one: ComparedOption, other: ComparedOption): boolean {
  const [first, second] = [one, other].map(({ nodes, replicas, holds }) => {
    const stores = nodes.find(({ component }) => component === 'tikv')?.count;
    const fill = printMostShare((holds?.usedBytesWithoutRepair ?? 0) / (holds?.diskBytes ?? 1));
    return [stores, replicas, holds?.diskBytes, fill].join();
  });
  return first === second;
}

/** Says how much of its disks the last option may fill, if that differs from today, and why. */
export function roomReason({ options, data }: CompareResult): Message | undefined {
  const [today, last] = [options[0], options.at(-1)];
  const fills = today && last && showsRoom(options) && fillsOf(today, last);
  if (!fills) return undefined;
  const args = { before: fills.before, after: fills.after, option: changeName(last) };
  if (fills.isOffset) return message(messages.offset, args);
  const { usedBytes, usedBytesWithoutRepair, limit } = last.holds ?? {};
  const keepsRoom = (usedBytesWithoutRepair ?? 0) > (usedBytes ?? 0);
  const isConfined = fills.hasLessRoom && haveSameStorage(today, last);
  const confinement = last.edits?.every(movesLeaders) ? messages.pinned : messages.confined;
  // Only an option that has enough of everything today has a ✓, or lasts until some date.
  const fits = fills.hasLessRoom && data && (last.outcome.status === 'ok' || last.until !== '');
  return paragraph([
    message(fills.hasLessRoom ? messages.lower : messages.higher, args),
    ...(keepsRoom ? [message(isConfined ? confinement : messages.repair)] : []),
    ...(limit ? [limit] : []),
    ...(fits ? [message(messages.fits)] : []),
  ]);
}

/** Gives the disks of the last option beside today's, if as many stores have another room for that reason. */
export function diskReason({ options }: CompareResult): Message | undefined {
  const [today, last] = [options[0], options.at(-1)];
  if (!today || !last || options.some(({ holds }) => !holds || assumesDisks(holds))) return undefined;
  const [stores, storesAfter] = [today, last].map(
    ({ nodes }) => nodes.find(({ component }) => component === 'tikv')?.count,
  );
  const [before, after] = [today.holds?.diskBytes, last.holds?.diskBytes];
  if (!stores || stores !== storesAfter || !before || !after) return undefined;
  return Math.abs(after / before - 1) < notableShare
    ? undefined
    : message(messages.disks, {
        option: changeName(last),
        before: printBytes(before / stores, today.byteFamily, 'rough'),
        after: printBytes(after / stores, today.byteFamily, 'rough'),
      });
}

/** Returns the measure in which the room of an option compares with that of the others. */
export function roomUnitOf(option: ComparedOption, options: readonly ComparedOption[]): RoomUnit {
  const [today = option] = options;
  return {
    family: today.byteFamily ?? 'decimal',
    asData:
      new Set(options.flatMap(({ replicas }) => replicas ?? [])).size > 1 ||
      options.some((one) => differsInSpace(today, one)),
    enlarged: unsizedRatio(today, option),
  };
}

/** The title of the row says once what would else stand in every cell. */
function allAssumeDisks(options: readonly ComparedOption[]): boolean {
  return options.every(({ holds }) => holds && assumesDisks(holds));
}

export function roomTitle(options: readonly ComparedOption[], language: Language): string {
  const room = message(messages.title);
  return render(allAssumeDisks(options) ? message(messages.assumedDisks, { room }) : room, language);
}

/** Returns the room with which an option still repairs a store, if it compares with the others by its room without a repair. */
export function repairRoomCell(
  option: ComparedOption,
  options: readonly ComparedOption[],
  language: Language,
): string | undefined {
  const { holds } = option;
  if (!holds?.data || !options.some((other) => buysOnlyRepair(option, other))) return undefined;
  const [kept, whole] = [holds, withoutRepair(holds)].map((one) =>
    render(roomText(one, roomUnitOf(option, options)), language),
  );
  return kept === whole ? undefined : kept;
}

/** Returns an option's cell in the row on the room. With `explains`, less room on as many disks comes with its reason. */
export function roomCell(
  option: ComparedOption,
  options: readonly ComparedOption[],
  language: Language,
  explains: boolean,
): string | undefined {
  const { holds } = option;
  if (!holds?.data) return undefined;
  const [today = option] = options;
  const unit = roomUnitOf(option, options);
  const figure = roomText(repairRoomCell(option, options, language) ? withoutRepair(holds) : holds, unit);
  const room =
    assumesDisks(holds) && !allAssumeDisks(options)
      ? message(messages.assumedDisks, { room: figure })
      : figure;
  const keepsDisks = (holds.diskBytes ?? 0) >= (today.holds?.diskBytes ?? 0);
  const fills = explains && keepsDisks ? fillsOf(today, option) : undefined;
  if (!fills?.hasLessRoom || fills.isOffset) return render(room, language);
  return render(
    paragraph([message(messages.limited, { room, share: fills.after }), holds.limit ?? '']),
    language,
  );
}
