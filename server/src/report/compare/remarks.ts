/** Words what the tab and the saved page say around an option's drawing and table. */

import { formatIn, type Language, punctuation, render, tr } from '#core/base';
import { type ComparedOption, type CompareResult, type OptionSheet, statusMarks } from '#core/model';
import { compareTroubles } from '#core/present';

const messages = {
  added: tr('A dashed green frame is new.'),
  removed: tr('Removed: {parts}.'),
};

/** Returns the sentence on what a drawing lacks, because the option removes it. */
export function removedSentence({ removed }: OptionSheet, language: Language): string | undefined {
  const parts = removed.join(language === 'en' ? '; ' : punctuation(language).comma);
  return parts ? formatIn(language)(messages.removed, { parts }) : undefined;
}

/** Returns the sentences below a drawing. */
export function changeSentences(sheet: OptionSheet, language: Language): string[] {
  const added = sheet.addedIds.size > 0 ? formatIn(language)(messages.added) : undefined;
  return [added ?? [], removedSentence(sheet, language) ?? []].flat();
}

/** Returns the problems of the options, each with its mark. Those of `told` stand elsewhere. */
export function troubleLines(
  result: CompareResult,
  language: Language,
  told?: readonly ComparedOption[],
): string[] {
  return compareTroubles(result, told).map(({ text, status }) =>
    [...(status ? [statusMarks[status]] : []), render(text, language)].join(' '),
  );
}
