/** Weighs the room for data of two clusters, of which only one may keep room for a repair. */

import { message, tr } from '../../base/messages/message';
import { printMostBytes, printShare } from '../../base/units/print';
import {
  bothRooms,
  buysOnlyRepair,
  notableShare,
  roomFigure,
  roomText,
  withoutRepair,
} from '../../model/results/proposal/room-text';
import { differsInSettings, settingsRatio, unsizedRatio } from '../../model/results/proposal/space-ratio';
import type { OptionFigures } from './option';
import type { Weighed } from './weighed';

const holds = tr('has room for {room} instead of {before}');
const holdsOnly = tr('has room for only {room} instead of {before}');

const messages = {
  more: { ...holds, short: tr('holds more data') },
  less: { ...holds, short: tr('holds less data') },
  onDisk: tr('room {before} → {room} on disk'),
  moreShare: tr('{share} more room'),
  lessShare: tr('{share} less room'),
  orRepair: tr('{room}, or automatic repair'),
};

/** Returns how the most data that the nodes hold differs, or undefined if it does by less than the share `least`. */
export function roomDifference(
  today: OptionFigures,
  option: OptionFigures,
  least = notableShare,
): Weighed | undefined {
  if (!today.holds?.data || !option.holds?.data) return undefined;
  const asData = today.replicas !== option.replicas || differsInSettings(today, option);
  const todaysUnit = { family: today.byteFamily ?? 'decimal', asData };
  const unit = { ...todaysUnit, enlarged: unsizedRatio(today, option) };
  const gainsRepair = buysOnlyRepair(option, today);
  const ignoresRepair = gainsRepair || buysOnlyRepair(today, option);
  const [before, after] = ignoresRepair
    ? [withoutRepair(today.holds), withoutRepair(option.holds)]
    : [today.holds, option.holds];
  // A cluster may hold nothing at all.
  const spaceRatio = (after.usedBytes || 1) / (before.usedBytes || 1);
  const dataRatio = ignoresRepair
    ? (spaceRatio * (today.replicas ?? 1)) / (option.replicas ?? 1) / settingsRatio(today, option)
    : (option.holds.data.mid || 1) / (today.holds.data.mid || 1) / unit.enlarged;
  const [isGain, share] = [dataRatio > 1, Math.abs(dataRatio - 1)];
  if (share < least) return undefined;
  // The estimate of the data also moves with a stated compression and the Raft logs, while the space on disk stays the same.
  if (!unit.asData && (isGain ? spaceRatio : 1 / spaceRatio) < 1 + least / 2) return undefined;
  // With "only", a size before compression would not fit into a headline.
  const template = isGain ? messages.more : { ...messages.less, ...(!asData && holdsOnly) };
  const words = message(template, { room: roomText(after, unit), before: roomFigure(before, todaysUnit) });
  const [was = '', room = ''] = [before, after].map(({ usedBytes }) =>
    printMostBytes(usedBytes ?? 0, unit.family),
  );
  // Every other measure takes too many words for a hint. A share is the same in all of them.
  const hint = message(isGain ? messages.moreShare : messages.lessShare, {
    share: printShare(Math.round(100 * share) / 100),
  });
  const hintOnDisk = message(messages.onDisk, {
    before: was.replace(room.slice(room.indexOf(' ')), ''),
    room,
  });
  const both = gainsRepair && bothRooms(words, option.holds, unit);
  const namesRepair = gainsRepair && isGain;
  return {
    what: 'capacity',
    isGain,
    ratio: Math.max(dataRatio, 1 / dataRatio),
    words: both ? message({ ...both.template, short: template.short }, both.args) : words,
    namesRepair,
    hint: namesRepair ? message(messages.orRepair, { room: hint }) : hint,
    ...(!unit.asData && !ignoresRepair && { hintOnDisk }),
  };
}
