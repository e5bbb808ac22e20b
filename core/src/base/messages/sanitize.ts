/** Matches invisible characters that can change how a text is displayed. Tabs and line feeds are allowed. */
const hiddenCharacters = new RegExp(
  `[${[
    // Control characters, which can colour, erase or retitle a terminal.
    '\\u0000-\\u0008\\u000b-\\u001f\\u007f-\\u009f',
    // Bidirectional marks, which reorder the text after them.
    '\\u061c\\u200e\\u200f\\u202a-\\u202e\\u2066-\\u2069',
    // Line separators that only some programs recognize.
    '\\u2028\\u2029',
    // Zero-width characters, which can make two names look equal or hide text. The joiners are allowed, because emoji
    // and some scripts need them.
    '\\u00ad\\u115f\\u1160\\u180e\\u200b\\u2060-\\u2065\\u206a-\\u206f\\u3164\\ufeff\\uffa0\\ufff9-\\ufffb',
    '\\u{e0000}-\\u{e007f}',
  ].join('')}]`,
  'gu',
);

/** Makes untrusted text safe to display. Each UTF-16 unit of a hidden character becomes U+FFFD, so columns do not shift. */
export function sanitize(text: string): string {
  return text.replace(hiddenCharacters, ({ length }) => '\ufffd'.repeat(length));
}

/** Works like `sanitize`, and also replaces line breaks with a space. */
export function sanitizeLine(text: string): string {
  return sanitize(text.replace(/[\r\n]+/g, ' '));
}

/** Replaces the hidden characters in a JSON text with `\uXXXX` escapes. The JSON's value is unchanged. */
export function escapeHiddenCharacters(json: string): string {
  const unicodeEscape = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return json.replace(hiddenCharacters, (match) => match.split('').map(unicodeEscape).join(''));
}
