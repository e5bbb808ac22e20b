/**
 * Defines the patterns of the lean reader, the fast parser for ordinary YAML. All patterns are sticky: they match
 * only at `lastIndex`. Character classes list what is allowed, so that unexpected text is left to the full parser.
 */
const raw = String.raw;

/** The printable non-ASCII characters, without the byte order mark and the replacement character. */
const beyond = raw`\u00a0-\ufefe\uff00-\ufffc`;

/** A quoted scalar on one line, without escapes. */
const double = raw`"[ !#-[\]-~${beyond}]*"`;
const single = raw`'[ -&(-~${beyond}]*'`;

/** The first character of a plain scalar, which must not be a YAML indicator. */
const first = raw`(?:[\w./~$(+^=;]|-(?=[\w./]))`;
/** The other characters of a plain scalar. A comma is allowed only outside brackets. `<` may begin a template. */
const inBlock = raw`[\w./@%+,=;()$~^*>?!-]`;
const inFlow = raw`[\w./@%+=;()$~^*>?!-]`;
/** Returns the pattern of a plain scalar. It has spaces and colons only inside, and matches neither `a: b` nor `a #b`. */
const plain = (letter: string) => raw`${first}${letter}*(?:(?: +|:+)${letter}+)*`;

/** A key may begin with a digit, because plans use addresses as keys. */
const key = raw`\w[\w./-]*`;
const comment = raw`#[\t -~${beyond}]*`;
const lineEnd = raw`(?:\r?\n|$)`;
const rest = raw` *(?:(?<= )${comment})?${lineEnd}`;

/** Matches a whole line. The groups are indentation, dash, key, colon, quoted value, literal header and plain value. */
export const line = new RegExp(
  raw`( *)(- +|-(?=\r?\n|$))?(?:(${key})(:(?: +|(?=\r?\n|$))))?` +
    raw`(?:(${double}|${single})|(\|-?(?=[ \r\n]))|(${plain(inBlock)}))?${rest}`,
  'y',
);

/** Matches a line up to the opening bracket of a flow collection. The groups are indentation, dash, key and colon. */
export const lineToBracket = new RegExp(raw`( *)(- +)?(?:(${key})(: +))?(?=[[{])`, 'y');

/** Matches the rest of a line after a flow collection. */
export const lineRest = new RegExp(rest, 'y');

/** Matches a blank line or a comment line. */
export const emptyLine = new RegExp(raw` *(?:${comment})?${lineEnd}`, 'y');

/** Matches a scalar within brackets. */
export const flowScalar = new RegExp(`${double}|${single}|${plain(inFlow)}`, 'y');

/** Matches a line of a literal block scalar. */
export const printableLine = new RegExp(raw`[\t -~${beyond}]*${lineEnd}`, 'y');

/** Returns the offset after a match of a sticky pattern at `at`, or undefined if there is no match. */
export function behind(pattern: RegExp, text: string, at: number): number | undefined {
  pattern.lastIndex = at;
  return pattern.test(text) ? pattern.lastIndex : undefined;
}
