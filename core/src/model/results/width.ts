import type stringWidth from 'string-width';

/** The bundler resolves this call. Unlike an import, it runs the module only on first use. */
declare const require: (name: 'string-width') => { readonly default: typeof stringWidth };

// `string-width` takes tens of milliseconds to set up its segmenter and emoji tables. The characters of our own
// messages do not need them.
const chinese = /[、-】一-鿿！-～]/g;
const narrow = /^[ -~\u00a0-¬®-ÿ‐-‧←-⋿─-◯✓✕✖✗Δμ]*$/;

/** Returns the number of columns that a text takes in a terminal. Colour codes take none. */
export function width(text: string): number {
  const simple = plain(text).replace(chinese, '  ');
  return narrow.test(simple) ? simple.length : require('string-width').default(text);
}

/** Removes the colour codes from a text. */
function plain(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the escape character is what colours start with
  return text.replace(/\u001b\[\d*m/g, '');
}

export function padEnd(text: string, columns: number): string {
  return text + ' '.repeat(Math.max(0, columns - width(text)));
}

export function padStart(text: string, columns: number): string {
  return ' '.repeat(Math.max(0, columns - width(text))) + text;
}

/** Wraps a text into lines of at most `columns` columns, breaking at spaces and between Chinese characters. */
export function wrapped(text: string, columns: number): string[] {
  const pieces =
    text.match(/ *(?:[\u3041-\u9fff][，。；：、）”！？]*| [\u3041-\u9fff]|[^ \u3041-\u9fff]+)/gu) ?? [];
  const lines: string[] = [];
  let line = '';
  for (const piece of pieces) {
    if (line !== '' && width(line + piece) > columns) {
      lines.push(line);
      line = piece.trimStart();
    } else line += piece;
  }
  return line === '' && lines.length > 0 ? lines : [...lines, line];
}

/** Truncates a text to at most `columns` columns. A truncated text ends with an ellipsis. */
export function shortened(text: string, columns: number): string {
  if (width(text) <= columns) return text;
  let kept = '';
  for (const character of text) {
    if (width(kept + character) >= columns) break;
    kept += character;
  }
  return `${kept.trimEnd()}…`;
}
