/** Words what follows the loss of one store, beside the service: its repair, and the state of DR auto-sync. */

import type { SelfRepair } from '../../answers/judge/self-repair';
import { formatIn, type Language, message, tr } from '../../base/messages/message';
import { levelWord } from '../../model/results/names';
import type { ComparedOption } from '../../model/results/proposal/compare-result';
import { markedValue } from '../../present/summaries/parts';
import type { Weighed } from './weighed';

const messages = {
  rebuilds: tr('automatic'),
  likely: tr('probably automatic'),
  across: tr('automatic, across {level}s'),
  crowded: tr('automatic, but less isolated'),
  'no-room': tr('no room'),
  blocked: tr('not repaired'),
  synchronous: tr('stays synchronous if one store is lost'),
  asynchronous: tr('turns asynchronous if one store is lost'),
};

/** Returns the cells for the repair of a store and of a machine. */
export function repairFigures(
  repair: SelfRepair | undefined,
  language: Language,
): Pick<ComparedOption, 'canRepair' | 'repairs'> {
  if (repair?.store === undefined) return {};
  const format = formatIn(language);
  const { apart, isProbable, isCrowded } = repair;
  const repairs = (['store', 'machine'] as const).flatMap((level) => {
    const way = repair[level];
    if (way === undefined) return [];
    if (way === 'blocked' || (way === 'rebuilds' && isProbable))
      return { level, effect: `– ${format(way === 'blocked' ? messages.blocked : messages.likely)}` };
    const words =
      way === 'rebuilds' && isCrowded
        ? format(apart ? messages.across : messages.crowded, { level: levelWord(apart?.level ?? '') })
        : format(messages[way]);
    const status = way === 'rebuilds' ? 'ok' : 'warning';
    return { level, status, effect: markedValue(status, words).text } as const;
  });
  return { canRepair: repair.store !== 'blocked', repairs };
}

type Replicating = Pick<ComparedOption, 'staysSynchronous'>;

/** Returns the difference between two clusters that both use DR auto-sync, if there is one. */
export function synchronyDifference(
  today: Replicating,
  { staysSynchronous: isGain }: Replicating,
): Weighed[] {
  if (isGain === undefined || today.staysSynchronous !== !isGain) return [];
  const words = message(isGain ? messages.synchronous : messages.asynchronous);
  return [{ what: 'survival', isGain, words }];
}
