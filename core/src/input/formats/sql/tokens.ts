/**
 * SQL to tokens: just enough to find the statements on placement among all others, whatever stands around them.
 * Comments are left out, but for those that TiDB reads as code: a TiDB feature comment and MySQL's versioned one.
 */

export type TokenKind = 'word' | 'name' | 'string' | 'number' | 'symbol';

/** Offsets into the text; `name` is an identifier in backquotes. */
export interface Token {
  readonly kind: TokenKind;
  readonly from: number;
  readonly to: number;
}

const space = /\s+/y;
const lineComment = /--(?=\s|$)[^\n]*|#[^\n]*/y;
/** The head of code in a comment; its end is stepped over as it comes. */
const codeHead = /\/\*(?:T!(?:\[[\w,]*\])?|M?!\d*)/y;
/** By ASCII code. All other characters may be in a word too. */
const isInWord = Uint8Array.from({ length: 128 }, (_, code) =>
  /[\w$]/.test(String.fromCharCode(code)) ? 1 : 0,
);
/** By ASCII code: no white space, comment or mark starts with it. */
const isNeverNothing = Uint8Array.from({ length: 128 }, (_, code) =>
  /[\s#*/-]/.test(String.fromCharCode(code)) ? 0 : 1,
);

/** Never throws and takes time linear in the text; what is not closed ends with the text. */
export function* tokensOf(text: string, from = 0): Generator<Token> {
  for (let token = tokenFrom(text, from); token !== undefined; token = tokenFrom(text, token.to)) yield token;
}

/** The first token from this offset on. */
export function tokenFrom(text: string, start: number): Token | undefined {
  let from = start;
  for (let past = endOfNothing(text, from); past > from; past = endOfNothing(text, from)) from = past;
  if (from >= text.length) return undefined;
  const letter = text[from];
  if (letter === "'" || letter === '"' || letter === '`')
    return { kind: letter === '`' ? 'name' : 'string', from, to: endOfQuoted(text, from, letter) };
  let to = from;
  let isNumber = true;
  for (; to < text.length; to++) {
    const code = text.charCodeAt(to);
    if (code < 128 && isInWord[code] === 0) break;
    isNumber &&= code >= 48 && code <= 57;
  }
  return to === from
    ? { kind: 'symbol', from, to: from + 1 }
    : { kind: isNumber ? 'number' : 'word', from, to };
}

/** The end of white space, of a comment, or of the marks around code in a comment; `at` where there is none. */
function endOfNothing(text: string, at: number): number {
  if (at >= text.length) return at;
  // A large schema has millions of tokens, so the patterns are tried only where one of them can match.
  const first = text.charCodeAt(at);
  if (first === 32) return at + 1;
  if (isNeverNothing[first] === 1) return at;
  const short =
    matchLength(space, text, at) || matchLength(lineComment, text, at) || matchLength(codeHead, text, at);
  if (short > 0) return at + short;
  if (text.startsWith('*/', at)) return at + 2;
  if (!text.startsWith('/*', at)) return at;
  const end = text.indexOf('*/', at + 2);
  return end < 0 ? text.length : end + 2;
}

/** The offset behind the closing quote, or the end of the text. */
export function endOfQuoted(text: string, from: number, quote: string): number {
  for (let at = from + 1; at < text.length; at++) {
    const letter = text[at];
    if (letter === '\\' && quote !== '`') at++;
    else if (letter === quote) {
      if (text[at + 1] !== quote) return at + 1;
      at++;
    }
  }
  return text.length;
}

/** Returns the length of what a sticky pattern matches at an offset, or 0. */
export function matchLength(pattern: RegExp, text: string, at: number): number {
  pattern.lastIndex = at;
  return pattern.test(text) ? pattern.lastIndex - at : 0;
}
