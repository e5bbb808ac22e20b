/** Measures, pads, wraps and truncates text by its width in a terminal, where a Chinese character takes two columns. */

import type stringWidth from 'string-width';

/**
 * `string-width` takes tens of milliseconds to set up, so it is loaded on first use with `require` instead of being
 * imported. The bundler resolves the `require` call.
 */
declare const require: (name: 'string-width') => { readonly default: typeof stringWidth };

// These patterns cover the characters of Regionwise's own messages, so that those can be measured without
// `string-width`. A wide character takes two columns, and a narrow character takes one.
const wideCharacters = /[、-】一-鿿！-～]/g;
const onlyNarrowCharacters = /^[ -~\u00a0-¬®-ÿ‐-‧←-⋿─-◯✓✕✖✗Δμ]*$/;

/** Returns the number of columns that a text takes in a terminal. Colour codes take none. */
export function width(text: string): number {
  const widened = withoutColours(text).replace(wideCharacters, '  ');
  return onlyNarrowCharacters.test(widened) ? widened.length : require('string-width').default(text);
}

/** Removes the colour codes from a text. */
function withoutColours(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the escape character is what colours start with
  return text.replace(/\u001b\[\d*m/g, '');
}

export function padEnd(text: string, columns: number): string {
  return text + ' '.repeat(Math.max(0, columns - width(text)));
}

export function padStart(text: string, columns: number): string {
  return ' '.repeat(Math.max(0, columns - width(text))) + text;
}

// A word is either one Chinese character with the punctuation after it, or a run of other characters. It includes leading
// spaces, and a figure includes its unit or its role, as in `3 PD`. A short command in backticks is one word.
const wordPattern =
  / *(?:[\u3041-\u9fff][，。；：、）”！？]*| [\u3041-\u9fff]|(?:`[a-z][^`]{0,39}`|\d (?=%|(?:[kKMGTP]?i?B|ms|s|min|h|Ti[A-Z]\w+|PD)\b)|[^ \u3041-\u9fff])+)/gu;

/** Wraps a text into lines of at most `columns` columns, breaking at spaces and between Chinese characters. */
export function wrapped(text: string, columns: number): string[] {
  const words = text.match(wordPattern) ?? [];
  const lines: string[] = [];
  let line = '';
  for (const word of words) {
    if (line !== '' && width(line + word) > columns) {
      lines.push(line);
      line = word.trimStart();
    } else line += word;
  }
  return line === '' && lines.length > 0 ? lines : [...lines, line];
}

/** Truncates a text to at most `columns` columns. A truncated text ends with an ellipsis. */
export function shortened(text: string, columns: number): string {
  if (width(text) <= columns) return text;
  let prefix = '';
  for (const character of text) {
    if (width(prefix + character) >= columns) break;
    prefix += character;
  }
  return `${prefix.trimEnd()}…`;
}
