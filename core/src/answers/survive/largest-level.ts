/** Finds the largest level that a cluster survives, and words a warning about the repair so that it names that level. */

import { type Message, message, tr } from '../../base/messages/message';
import type { FailureLevel } from '../../model/description/failures/levels';
import { type Breach, breachesBeforeRepair, type RepairObstacle } from '../conditions/breaches';
import type { Models } from '../judge/after-loss';
import { levelsFrom } from '../judge/asked-levels';
import { judgingLosses, type LossLevel } from '../judge/losses';

const messages = {
  noRoom: tr('Survives the loss of any one {largest}, but has no room to repair a lost {level}'),
  shortNoRoom: {
    ...tr('Survives a lost {largest}, but has no room to repair a {level}'),
    short: tr('Survives a {largest}, no room to repair'),
  },
  fills: tr('Survives the loss of any one {largest}, but the repair of a {level} fills a disk'),
  shortFills: {
    ...tr('Survives a lost {largest}, but a repair fills a disk'),
    short: tr('Survives a {largest}, repair fills a disk'),
  },
  but: tr('Survives the loss of any one {largest}, but {why}'),
  shortBut: { ...tr('Survives a lost {largest}, but {why}'), short: tr('Survives a {largest}, no repair') },
};

/**
 * Returns the largest level up to which no loss has a breach beyond `tolerated`, or undefined. It also looks above the
 * `judged` levels, because an objective is only the least that a cluster must survive.
 */
export function* findingLargestLevel(
  models: Models,
  judged: readonly LossLevel[],
  tolerated: 'nothing' | 'warnings',
): Generator<void, FailureLevel | undefined> {
  const [{ described, levels }] = models;
  const candidates = new Set([...levelsFrom(levels, undefined), ...judged.map(({ level }) => level)]);
  const harms = ({ status }: Breach) => tolerated === 'nothing' || status !== 'warning';
  let largest: FailureLevel | undefined;
  for (const level of levels.filter((one) => candidates.has(one)).reverse()) {
    const losses = yield* judgingLosses(models, level.domains);
    if (losses.some(({ after }) => breachesBeforeRepair(described, after).some(harms))) break;
    largest = level;
  }
  return largest;
}

/** Returns the headlines for an `obstacle` to the repair of one `level`, the longest first. `why` is its reason. */
export function repairHeadlines(
  { cause, component }: RepairObstacle,
  args: { readonly largest: string; readonly level: string; readonly why: Message },
): Message[] {
  const templates =
    cause === 'fills-disk'
      ? [messages.fills, messages.shortFills]
      : cause === 'no-room' && component === 'tikv'
        ? [messages.noRoom, messages.shortNoRoom]
        : [messages.but, messages.shortBut];
  return templates.map((template) => message(template, args));
}
