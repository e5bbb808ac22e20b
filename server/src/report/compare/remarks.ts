/** Words what both drawings of an option say besides its nodes: where the leaders are, and what is new or removed. */

import { formatIn, type Language, punctuation, tr } from '#core/base';
import type { OptionSheet, TopologyNode } from '#core/model';

const messages = {
  leaders: tr('★ leaders'),
  far: tr('1 copy, no leaders'),
  added: tr('A thick green frame is new.'),
  removed: tr('Removed: {parts}.'),
};

/** Returns the remark beside the name of a zone or a region, if it has one. */
export function remarkOn(
  { level, name }: TopologyNode,
  { leader, far }: OptionSheet,
  language: Language,
): string | undefined {
  const isAt = (label: OptionSheet['leader']) =>
    label?.key === level && label.value.toLowerCase() === name.toLowerCase();
  return isAt(leader) || isAt(far)
    ? formatIn(language)(isAt(leader) ? messages.leaders : messages.far)
    : undefined;
}

/** Returns the sentences below a drawing. */
export function changeSentences({ addedIds, removed }: OptionSheet, language: Language): string[] {
  const format = formatIn(language);
  const parts = removed.join(language === 'en' ? '; ' : punctuation(language).comma);
  return [
    ...(addedIds.size > 0 ? [format(messages.added)] : []),
    ...(parts ? [format(messages.removed, { parts })] : []),
  ];
}
