/** The lexical class of a character in a YAML text, as far as it can be determined without parsing. */
export const Lexical = { structure: 0, quoted: 1, comment: 2, block: 3 } as const;

/**
 * Marks each character as structure (keys, indicators, plain scalars), quoted scalar, comment or block scalar. It
 * works line by line and never fails, so it suits texts with syntax errors. An unclosed quote continues only over
 * lines that are indented deeper than its first line.
 */
export function classify(text: string): Uint8Array {
  const marks = new Uint8Array(text.length);
  let at = 0;
  let scalarParent: number | undefined;
  while (at < text.length) {
    const end = lineEnd(text, at);
    const indent = indentOf(text, at, end);
    const blank = at + indent >= end || text[at + indent] === '\r';
    if (scalarParent !== undefined && (blank || indent > scalarParent)) {
      marks.fill(Lexical.block, at, end);
      at = end + 1;
      continue;
    }
    scalarParent = undefined;
    const lineTo = markLine(text, marks, at, end, indent);
    if (lineTo === end && opensBlockScalar(text, marks, at, end)) scalarParent = parentColumn(text, at, end);
    at = lineTo + 1;
  }
  return marks;
}

/** Returns the column that the content of a block scalar opened on this line must exceed. */
function parentColumn(text: string, from: number, end: number): number {
  const line = text.slice(from, end);
  const lead = /^ *(?:[-?] +)*/.exec(line)?.[0] ?? '';
  const hasKey = /:[ \t]/.test(line.slice(lead.length));
  return hasKey ? lead.length : lead.trimEnd().length - 1;
}

function opensBlockScalar(text: string, marks: Uint8Array, from: number, end: number): boolean {
  let to = end;
  while (to > from && (marks[to - 1] === Lexical.comment || ' \t\r'.includes(text[to - 1] ?? ''))) to--;
  return /(?:^|[\s:?-][ \t])[|>][-+0-9]{0,2}$/.test(text.slice(Math.max(from, to - 5), to));
}

/** Marks the line `[from, end)`, and further lines if a quote continues. Returns the end of the last marked line. */
function markLine(text: string, marks: Uint8Array, from: number, end: number, indent: number): number {
  let lineTo = end;
  let opener = '\n';
  for (let i = from + indent; i < lineTo; i++) {
    const c = text[i] ?? '';
    const before = text[i - 1] ?? ' ';
    if (c === '#' && (i === from || /\s/.test(before))) {
      marks.fill(Lexical.comment, i, lineTo);
      return lineTo;
    }
    if ((c === '"' || c === "'") && startsToken(opener, before)) {
      const close = closingQuote(text, i, indent);
      marks.fill(Lexical.quoted, i, close);
      if (close > lineTo) lineTo = lineEnd(text, close);
      i = close - 1;
      opener = c;
      continue;
    }
    if (c !== ' ' && c !== '\t') opener = c;
  }
  return lineTo;
}

function startsToken(opener: string, before: string): boolean {
  if (opener === '\n' || '[{,'.includes(opener)) return true;
  return ':-?'.includes(opener) && /\s/.test(before);
}

/** How many characters are searched for a closing quote. The limit avoids quadratic time on many unclosed quotes. */
const longestQuote = 4096;

/** Returns the offset after the quote that closes the quote at `at`, or the end of the line if there is none. */
function closingQuote(text: string, at: number, indent: number): number {
  const quote = text[at];
  const lineTo = lineEnd(text, at);
  const limit = Math.min(text.length, at + longestQuote);
  let end = lineTo;
  for (let i = at + 1; i < limit; i++) {
    const c = text[i];
    if (c === '\n') {
      end = lineEnd(text, i + 1);
      const deeper = indentOf(text, i + 1, end);
      if (i + 1 + deeper < end && text[i + 1 + deeper] !== '\r' && deeper <= indent) return lineTo;
    } else if (c === '\\' && quote === '"') i++;
    else if (c === quote && quote === "'" && text[i + 1] === "'") i++;
    else if (c === quote) return i + 1;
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
export function behindLine(text: string, at: number): number {
  const end = text.indexOf('\n', at);
  return end < 0 ? text.length : end + 1;
}

/** Returns whether the line that starts at `from` is blank or a comment. */
export function isEmptyLine(text: string, from: number): boolean {
  const code = text.charCodeAt(from + indentOf(text, from, text.length));
  return code === 35 || code === 10 || code === 13 || Number.isNaN(code);
}
