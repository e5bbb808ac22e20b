/** What the first screen of a simulation with writes must say beside its figures. */

import { sum } from '../../base/collections/sum';
import { type Message, message, tr } from '../../base/messages/message';
import { printBytes, printDuration } from '../../base/units/print';
import type { Ending } from './ending';

const messages = {
  oldVersions: tr(
    'Old versions of overwritten rows take up to {bytes} of the disks, because tidb_gc_life_time keeps them for {time}.',
  ),
  profile: tr(
    'The simulation counts compressed bytes, as the profile physical does. `size` uses the plan’s profile textbook, whose disks are fuller.',
  ),
};

/** Old versions that take this share of all disks are a cause of their lack of space. */
const notableShare = 0.1;

export function writeNotes(ending: Ending): Message[] {
  const isTextbook = ending.script.start.demand.subject.plan?.profile?.value === 'textbook';
  return [...oldVersionNotes(ending), ...(isTextbook ? [message(messages.profile)] : [])];
}

function oldVersionNotes({ stage: { writing, world }, script }: Ending): Message[] {
  if (writing === undefined) return [];
  const { garbage, costs, disks } = writing.writes;
  const tikv = disks.filter(({ isTikv }) => isTikv);
  const isShort = tikv.some(({ place, refusesAtMs }) => refusesAtMs !== undefined || world.isFull(place));
  const { bytes, lifeMs } = garbage.mostOldVersions;
  const onDisks = bytes * costs.diskPerByte * script.start.demand.subject.copies;
  if (!isShort || onDisks < notableShare * sum(tikv.map(({ place }) => world.capacityOf(place)))) return [];
  return [message(messages.oldVersions, { bytes: printBytes(onDisks), time: printDuration(lifeMs) })];
}
