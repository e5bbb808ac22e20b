/** Scans YAML text without parsing it: finds quotes, comments and block scalars, and the bounds of lines. */

/**
 * The class of a character. `block` is the content of a block scalar (`|` or `>`). `structure` is everything that is
 * in no other class: keys, punctuation and unquoted values.
 */
export const Lexical = { structure: 0, quoted: 1, comment: 2, block: 3 } as const;

/**
 * Returns the `Lexical` class of each character. It works line by line and never fails, so it suits texts with syntax
 * errors. An unclosed quote continues only over lines that are indented deeper than its first line.
 */
export function lexicalClassesOf(text: string): Uint8Array {
  const classes = new Uint8Array(text.length);
  let lineFrom = 0;
  // Inside a block scalar, the column of its key or dash. The content is indented deeper. Undefined elsewhere.
  let scalarParentColumn: number | undefined;
  while (lineFrom < text.length) {
    const end = lineEnd(text, lineFrom);
    const indent = indentOf(text, lineFrom, end);
    const isBlank = lineFrom + indent >= end || text[lineFrom + indent] === '\r';
    if (scalarParentColumn !== undefined && (isBlank || indent > scalarParentColumn)) {
      classes.fill(Lexical.block, lineFrom, end);
      lineFrom = end + 1;
      continue;
    }
    scalarParentColumn = undefined;
    const lineTo = classifyLine(text, classes, lineFrom, end, indent);
    if (lineTo === end && opensBlockScalar(text, classes, lineFrom, end))
      scalarParentColumn = parentColumn(text, lineFrom, end);
    lineFrom = lineTo + 1;
  }
  return classes;
}

/** Returns the column of the key in a line that opens a block scalar. Without a key, returns that of the last dash. */
function parentColumn(text: string, from: number, end: number): number {
  const line = text.slice(from, end);
  const indentAndDashes = /^ *(?:[-?] +)*/.exec(line)?.[0] ?? '';
  const hasKey = /:[ \t]/.test(line.slice(indentAndDashes.length));
  return hasKey ? indentAndDashes.length : indentAndDashes.trimEnd().length - 1;
}

/** Returns whether a line ends in `|` or `>` with optional modifiers, before any comment. */
function opensBlockScalar(text: string, classes: Uint8Array, from: number, end: number): boolean {
  let to = end;
  while (to > from && (classes[to - 1] === Lexical.comment || ' \t\r'.includes(text[to - 1] ?? ''))) to--;
  return /(?:^|[\s:?-][ \t])[|>][-+0-9]{0,2}$/.test(text.slice(Math.max(from, to - 5), to));
}

/** Classifies the line `[from, end)`, and further lines if a quote continues. Returns the end of the last of these lines. */
function classifyLine(text: string, classes: Uint8Array, from: number, end: number, indent: number): number {
  let lineTo = end;
  let previousNonSpace = '\n';
  for (let i = from + indent; i < lineTo; i++) {
    const character = text[i] ?? '';
    const previousCharacter = text[i - 1] ?? ' ';
    if (character === '#' && (i === from || /\s/.test(previousCharacter))) {
      classes.fill(Lexical.comment, i, lineTo);
      return lineTo;
    }
    if ((character === '"' || character === "'") && startsToken(previousNonSpace, previousCharacter)) {
      const quoteEnd = closingQuote(text, i, indent);
      classes.fill(Lexical.quoted, i, quoteEnd);
      if (quoteEnd > lineTo) lineTo = lineEnd(text, quoteEnd);
      i = quoteEnd - 1;
      previousNonSpace = character;
      continue;
    }
    if (character !== ' ' && character !== '\t') previousNonSpace = character;
  }
  return lineTo;
}

/** Returns whether a value may start here, so that a quote opens a string and is not part of a word. */
function startsToken(previousNonSpace: string, previousCharacter: string): boolean {
  if (previousNonSpace === '\n' || '[{,'.includes(previousNonSpace)) return true;
  return ':-?'.includes(previousNonSpace) && /\s/.test(previousCharacter);
}

/** How many characters are searched for a closing quote. The limit avoids quadratic time on many unclosed quotes. */
const maxQuoteLength = 4096;

/** Returns the end of the quoted string that starts at `at`, or the end of the line if the string is unclosed. */
function closingQuote(text: string, at: number, indent: number): number {
  const quote = text[at];
  const lineTo = lineEnd(text, at);
  const limit = Math.min(text.length, at + maxQuoteLength);
  let end = lineTo;
  for (let i = at + 1; i < limit; i++) {
    const character = text[i];
    if (character === '\n') {
      end = lineEnd(text, i + 1);
      const nextIndent = indentOf(text, i + 1, end);
      // The quote is unclosed if the next line is neither blank nor indented deeper than the quote's first line.
      if (i + 1 + nextIndent < end && text[i + 1 + nextIndent] !== '\r' && nextIndent <= indent)
        return lineTo;
    } else if (character === '\\' && quote === '"') i++;
    else if (character === quote && quote === "'" && text[i + 1] === "'") i++;
    else if (character === quote) return i + 1;
  }
  return lineTo;
}

/** Returns the offset of the line break that ends the line containing `at`, or the end of the text. */
export function lineEnd(text: string, at: number): number {
  const end = text.indexOf('\n', at);
  return end < 0 ? text.length : end;
}

export function lineStart(text: string, at: number): number {
  return at === 0 ? 0 : text.lastIndexOf('\n', at - 1) + 1;
}

/** Returns the number of leading spaces of the line that starts at `from`. */
export function indentOf(text: string, from: number, end: number): number {
  let at = from;
  while (at < end && text.charCodeAt(at) === 32) at++;
  return at - from;
}

/** Returns the offset after the line break of the line that contains `at`. */
export function offsetAfterLine(text: string, at: number): number {
  const end = text.indexOf('\n', at);
  return end < 0 ? text.length : end + 1;
}

/** Returns whether the line that starts at `from` is blank or a comment. */
export function isEmptyLine(text: string, from: number): boolean {
  const code = text.charCodeAt(from + indentOf(text, from, text.length));
  // The codes are `#`, `\n` and `\r`. NaN means the end of the text.
  return code === 35 || code === 10 || code === 13 || Number.isNaN(code);
}

/**
 * Returns a copy of a slice. In V8, a slice keeps the whole string in memory, so cached blocks would keep many old
 * versions of a file alive. Adding a space and slicing it off forces a copy.
 */
export function detached(slice: string): string {
  return ` ${slice}`.slice(1);
}
