/** Words what the tab and the saved page say below an option's drawing. */

import { formatIn, isEnglish, type Language, punctuation, tr } from '#core/base';
import type { OptionSheet } from '#core/model';

const messages = {
  added: tr('A dashed green frame is new.'),
  removed: tr('Removed: {parts}.'),
};

/** Returns the sentence on what a drawing lacks, because the option removes it. */
export function removedSentence({ removed }: OptionSheet, language: Language): string | undefined {
  const parts = removed.join(isEnglish(language) ? '; ' : punctuation(language).comma);
  return parts ? formatIn(language)(messages.removed, { parts }) : undefined;
}

/** Returns the sentences below a drawing. */
export function changeSentences(sheet: OptionSheet, language: Language): string[] {
  const added = sheet.addedIds.size > 0 ? formatIn(language)(messages.added) : undefined;
  return [added ?? [], removedSentence(sheet, language) ?? []].flat();
}
