/** Puts edits into words for pages and forms, which have no field in which to type an edit. */

import { type Language, render } from '#core/base';
import { editTitle, parseEdit } from '#core/generate';

const codePattern = /`([^`]+)`/g;

/** Returns the title of an edit, or undefined if the text is no whole edit. */
export function titleOfEdit(text: string, language: Language): string | undefined {
  const edit = parseEdit(text);
  return edit.ok ? render(editTitle(edit.result), language) : undefined;
}

/** Replaces each edit that a message quotes with its title. */
export function withEditsInWords(text: string, language: Language): string {
  return text.replace(codePattern, (quoted, code: string) => {
    const title = /\bN\b/.test(code) ? undefined : titleOfEdit(code, language);
    return title === undefined ? quoted : `“${title}”`;
  });
}
