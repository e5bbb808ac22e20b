/**
 * Splits SQL into tokens, in just enough detail to find placement statements. White space and comments (*trivia*) are
 * skipped. But TiDB executes the SQL inside comments that start with `/*T!` or `/*!`. In these executable comments,
 * only the delimiters are skipped.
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
/** Matches the opening delimiter of an executable comment. The closing delimiter is skipped separately. */
const executableCommentStart = /\/\*(?:T!(?:\[[\w,]*\])?|M?!\d*)/y;
/** A table by ASCII code: 1 if the character can be part of a word. All non-ASCII characters can. */
const isInWord = Uint8Array.from({ length: 128 }, (_, code) =>
  /[\w$]/.test(String.fromCharCode(code)) ? 1 : 0,
);
/** A table by ASCII code: 1 if the character cannot start trivia. */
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
  for (let triviaEnd = endOfTrivia(text, from); triviaEnd > from; triviaEnd = endOfTrivia(text, from))
    from = triviaEnd;
  if (from >= text.length) return undefined;
  const character = text[from];
  if (character === "'" || character === '"' || character === '`')
    return { kind: character === '`' ? 'name' : 'string', from, to: endOfQuoted(text, from, character) };
  let to = from;
  let isNumber = true;
  for (; to < text.length; to++) {
    const code = text.charCodeAt(to);
    if (code < 128 && isInWord[code] === 0) break;
    isNumber &&= code >= 48 && code <= 57; // The digits 0 to 9.
  }
  return to === from
    ? { kind: 'symbol', from, to: from + 1 }
    : { kind: isNumber ? 'number' : 'word', from, to };
}

/** Returns the end of the white space, comment or comment delimiter at `offset`, or `offset` itself if there is none. */
function endOfTrivia(text: string, offset: number): number {
  if (offset >= text.length) return offset;
  // A large schema has millions of tokens, so the patterns are tried only if one of them can match.
  const firstCode = text.charCodeAt(offset);
  if (firstCode === 32) return offset + 1; // A space.
  if (neverStartsTrivia[firstCode] === 1) return offset;
  const matchedLength =
    matchLength(space, text, offset) ||
    matchLength(lineComment, text, offset) ||
    matchLength(executableCommentStart, text, offset);
  if (matchedLength > 0) return offset + matchedLength;
  if (text.startsWith('*/', offset)) return isStarBeforeComment(text, offset) ? offset : offset + 2;
  if (!text.startsWith('/*', offset)) return offset;
  const end = text.indexOf('*/', offset + 2);
  return end < 0 ? text.length : end + 2;
}

/**
 * Returns whether the star of a closing delimiter is a symbol, because its slash opens a comment. The delimiter wins
 * only inside an executable comment. Source: `startWithStar` in TiDB's lexer.
 */
function isStarBeforeComment(text: string, offset: number): boolean {
  if (text[offset + 2] !== '*') return false;
  const opening = text.lastIndexOf('/*', offset);
  const isExecutable = opening >= 0 && matchLength(executableCommentStart, text, opening) > 0;
  return !isExecutable || text.indexOf('*/', opening + 2) < offset;
}

/** Returns the offset after the closing quote, or the end of the text. */
export function endOfQuoted(text: string, from: number, quote: string): number {
  for (let offset = from + 1; offset < text.length; offset++) {
    const character = text[offset];
    if (character === '\\' && quote !== '`') offset++;
    else if (character === quote) {
      if (text[offset + 1] !== quote) return offset + 1;
      offset++;
    }
  }
  return text.length;
}

/** Returns the length of what a sticky pattern matches at an offset, or 0. */
export function matchLength(pattern: RegExp, text: string, offset: number): number {
  pattern.lastIndex = offset;
  return pattern.test(text) ? pattern.lastIndex - offset : 0;
}
