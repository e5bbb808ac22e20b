/**
 * Splits SQL into tokens, in just enough detail to find placement statements. Comments are skipped, except those that
 * TiDB reads as code: TiDB's feature comments and MySQL's versioned comments.
 */

export type TokenKind = 'word' | 'name' | 'string' | 'number' | 'symbol';

/** A token with its offsets in the text. The kind `name` is an identifier in backquotes. */
export interface Token {
  readonly kind: TokenKind;
  readonly from: number;
  readonly to: number;
}

const space = /\s+/y;
const lineComment = /--(?=\s|$)[^\n]*|#[^\n]*/y;
/** Matches the opening mark of a comment that holds code. The closing mark is skipped separately. */
const codeHead = /\/\*(?:T!(?:\[[\w,]*\])?|M?!\d*)/y;
/** A table by ASCII code: 1 if the character can be part of a word. All non-ASCII characters can. */
const isInWord = Uint8Array.from({ length: 128 }, (_, code) =>
  /[\w$]/.test(String.fromCharCode(code)) ? 1 : 0,
);
/** A table by ASCII code: 1 if the character cannot start white space, a comment or a comment mark. */
const neverStartsTrivia = Uint8Array.from({ length: 128 }, (_, code) =>
  /[\s#*/-]/.test(String.fromCharCode(code)) ? 0 : 1,
);

/** Yields the tokens of a text in linear time, and never throws. An unclosed string or comment extends to the end. */
export function* tokensOf(text: string, from = 0): Generator<Token> {
  for (let token = tokenFrom(text, from); token !== undefined; token = tokenFrom(text, token.to)) yield token;
}

/** Returns the first token at or after an offset. */
export function tokenFrom(text: string, start: number): Token | undefined {
  let from = start;
  for (let past = endOfTrivia(text, from); past > from; past = endOfTrivia(text, from)) from = past;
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

/** Returns the end of the white space, comment or code-comment mark at `at`, or `at` itself if there is none. */
function endOfTrivia(text: string, at: number): number {
  if (at >= text.length) return at;
  // A large schema has millions of tokens, so the patterns are tried only if one of them can match.
  const first = text.charCodeAt(at);
  if (first === 32) return at + 1;
  if (neverStartsTrivia[first] === 1) return at;
  const short =
    matchLength(space, text, at) || matchLength(lineComment, text, at) || matchLength(codeHead, text, at);
  if (short > 0) return at + short;
  if (text.startsWith('*/', at)) return at + 2;
  if (!text.startsWith('/*', at)) return at;
  const end = text.indexOf('*/', at + 2);
  return end < 0 ? text.length : end + 2;
}

/** Returns the offset after the closing quote, or the end of the text. */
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
