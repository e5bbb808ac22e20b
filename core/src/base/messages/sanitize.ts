/** What a text may hold and a reader cannot see, while it changes what he sees. Tabs and line ends stay. */
const hidden = new RegExp(
  `[${[
    // Control characters: they colour, erase and rename what they are printed to.
    '\\u0000-\\u0008\\u000b-\\u001f\\u007f-\\u009f',
    // Marks of direction: behind them text stands in another order.
    '\\u061c\\u200e\\u200f\\u202a-\\u202e\\u2066-\\u2069',
    // Line ends that only some programs know.
    '\\u2028\\u2029',
    // Without a shape: two names look the same, or text is carried along unseen. The joiners, which emoji and some
    // scripts are written with, stay.
    '\\u00ad\\u115f\\u1160\\u180e\\u200b\\u2060-\\u2065\\u206a-\\u206f\\u3164\\ufeff\\uffa0\\ufff9-\\ufffb',
    '\\u{e0000}-\\u{e007f}',
  ].join('')}]`,
  'gu',
);

/**
 * Makes a text fit to be looked at, whoever wrote it: what is hidden in it becomes U+FFFD, one for each UTF-16 unit, so
 * that columns stay.
 */
export function sanitize(text: string): string {
  return text.replace(hidden, ({ length }) => '\ufffd'.repeat(length));
}

/** The same for a text that must stay on one line. */
export function sanitizeLine(text: string): string {
  return sanitize(text.replace(/[\r\n]+/g, ' '));
}

/** What is hidden in the strings of a JSON text, written as numbers: programs read the same, people see it. */
export function spellOut(json: string): string {
  const number = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return json.replace(hidden, (found) => found.split('').map(number).join(''));
}
