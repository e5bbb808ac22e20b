/** Puts edits into words for pages and forms, which have no field in which to type an edit. */

import { type Language, render } from '#core/base';
import { editTitle, parseEdit, startsLikeEdit } from '#core/generate';
import { withoutLaterSentences } from '../sentences';

const codePattern = /`([^`]+)`/g;

/** Returns the title of an edit, or undefined if the text is no whole edit. */
export function titleOfEdit(text: string, language: Language): string | undefined {
  const edit = parseEdit(text);
  return edit.ok ? render(editTitle(edit.result), language) : undefined;
}

/** Replaces each edit that a message quotes with its title. Advice that names only a verb or a pattern is left out. */
export function withEditsInWords(text: string, language: Language): string {
  const titled = text.replace(codePattern, (quoted, code: string) => {
    const title = /\bN\b/.test(code) ? undefined : titleOfEdit(code, language);
    return title === undefined ? quoted : `“${title}”`;
  });
  return withoutLaterSentences(titled, (sentence) =>
    [...sentence.matchAll(codePattern)].some(([, code = '']) => startsLikeEdit(code)),
  );
}
