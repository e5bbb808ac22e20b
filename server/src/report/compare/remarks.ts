/** Words what both drawings of an option say besides its nodes: what is new or removed. */

import { formatIn, type Language, punctuation, tr } from '#core/base';
import type { OptionSheet } from '#core/model';

const messages = {
  added: tr('A dashed green frame is new.'),
  removed: tr('Removed: {parts}.'),
};

/** Returns the sentences below a drawing. */
export function changeSentences({ addedIds, removed }: OptionSheet, language: Language): string[] {
  const format = formatIn(language);
  const parts = removed.join(language === 'en' ? '; ' : punctuation(language).comma);
  return [
    ...(addedIds.size > 0 ? [format(messages.added)] : []),
    ...(parts ? [format(messages.removed, { parts })] : []),
  ];
}
