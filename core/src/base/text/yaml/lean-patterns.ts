/**
 * Defines the patterns of the lean reader, the fast parser for ordinary YAML. All exported patterns are sticky: they
 * match only at `lastIndex`. Character classes list what is allowed, so that unexpected text is left to the full
 * parser.
 */
const raw = String.raw;

/** The printable non-ASCII characters, without the byte order mark and the replacement character. */
const nonAscii = raw`\u00a0-\ufefe\uff00-\ufffc`;

/** A double-quoted scalar on one line, without escapes. The next pattern is the same for single quotes. */
const doubleQuoted = raw`"[ !#-[\]-~${nonAscii}]*"`;
const singleQuoted = raw`'[ -&(-~${nonAscii}]*'`;

/** The first character of a plain (unquoted) scalar. It must have no special meaning in YAML. */
const plainFirstCharacter = raw`(?:[\w./~$(+^=;]|-(?=[\w./]))`;
/**
 * The other characters of a plain scalar, outside and inside brackets. The two classes differ only in the comma. `<`
 * is left out, because it may begin a template expression.
 */
const characterOutsideBrackets = raw`[\w./@%+,=;()$~^*>?!-]`;
const characterInsideBrackets = raw`[\w./@%+=;()$~^*>?!-]`;
/**
 * Returns the pattern of a plain scalar. Spaces and colons may stand only between other characters, so it matches
 * neither `a: b` nor `a #b`.
 */
const plainScalar = (character: string) =>
  raw`${plainFirstCharacter}${character}*(?:(?: +|:+)${character}+)*`;

/** A key may begin with a digit, because plans use addresses as keys. */
const key = raw`\w[\w./-]*`;
const comment = raw`#[\t -~${nonAscii}]*`;
const lineEnd = raw`(?:\r?\n|$)`;
/** What may follow a value on its line: spaces and a comment. */
const trailer = raw` *(?:(?<= )${comment})?${lineEnd}`;

/**
 * Matches a whole line. The capture groups are indentation, dash, key, colon, quoted value, the `|` of a literal
 * block scalar, and plain value.
 */
export const wholeLinePattern = new RegExp(
  raw`( *)(- +|-(?=\r?\n|$))?(?:(${key})(:(?: +|(?=\r?\n|$))))?` +
    raw`(?:(${doubleQuoted}|${singleQuoted})|(\|-?(?=[ \r\n]))|(${plainScalar(characterOutsideBrackets)}))?${trailer}`,
  'y',
);

/** Matches a line up to the opening bracket of a flow collection. The groups are indentation, dash, key and colon. */
export const lineToBracket = new RegExp(raw`( *)(- +)?(?:(${key})(: +))?(?=[[{])`, 'y');

/** Matches the rest of a line after a flow collection. */
export const lineRest = new RegExp(trailer, 'y');

/** Matches a blank line or a comment line. */
export const emptyLine = new RegExp(raw` *(?:${comment})?${lineEnd}`, 'y');

/** Matches a scalar within brackets. */
export const flowScalar = new RegExp(
  `${doubleQuoted}|${singleQuoted}|${plainScalar(characterInsideBrackets)}`,
  'y',
);

/** Matches a line of a literal block scalar. */
export const printableLine = new RegExp(raw`[\t -~${nonAscii}]*${lineEnd}`, 'y');

/** Returns the offset after a match of a sticky pattern at `offset`, or undefined if there is no match. */
export function matchEnd(pattern: RegExp, text: string, offset: number): number | undefined {
  pattern.lastIndex = offset;
  return pattern.test(text) ? pattern.lastIndex : undefined;
}
