/** Words what the tab and the saved page say around an option's drawing and table. */

import { formatIn, type Language, punctuation, render, tr } from '#core/base';
import { type ComparedOption, type CompareResult, type OptionSheet, statusMarks } from '#core/model';
import { compareTroubles } from '#core/present';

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
