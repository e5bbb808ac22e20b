/** This module builds HTML with escaping, and formats the sentences that a page shows. */

import { sanitize } from '#core/base';

/** Text that is safe to insert as markup. Create it only with `html` or `trusted`, so that all other text is escaped. */
export class Markup {
  constructor(readonly text: string) {}
}

type Insertable = Markup | string | number | undefined | readonly Insertable[];

/** Builds HTML or SVG from a tagged template. Every inserted value is escaped, unless it is `Markup`. */
export function html(strings: TemplateStringsArray, ...values: readonly Insertable[]): Markup {
  let text = strings[0] ?? '';
  values.forEach((value, index) => {
    text += flatten(value) + (strings[index + 1] ?? '');
  });
  return new Markup(text);
}

/** Marks a text as safe markup, such as the style sheet or the script. Never pass text from a user's file. */
export function trusted(text: string): Markup {
  return new Markup(text);
}

/** Matches a number with its unit, which must not be split across lines. */
const amountPattern =
  /(month \d+|\d[\d,.]* (?:%|ms|s|min|h|days|months|cores|[kKMGTP]?i?B|秒|分钟|小时|天|核|个月)(?![A-Za-z]))/;

/** Formats a text. Text between backticks becomes code, and a number is kept on one line with its unit. */
export function prose(text: string): Markup {
  // `split` puts the captured matches at the odd indexes.
  const withUnbrokenAmounts = (part: string) =>
    part
      .split(amountPattern)
      .map((piece, index) => (index % 2 === 0 ? piece : html`<span class="unit">${piece}</span>`));
  return html`${text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 0 ? withUnbrokenAmounts(part) : html`<code>${part}</code>`))}`;
}

function flatten(value: Insertable): string {
  if (value === undefined) return '';
  if (value instanceof Markup) return value.text;
  if (typeof value === 'string') return escapeText(value);
  if (typeof value === 'number') return String(value);
  return value.map(flatten).join('');
}

/**
 * Escapes text for elements and quoted attributes. `{{` is escaped too, so that a user's text cannot contain the
 * placeholder `{{nonce}}`, which is later replaced with the page's nonce.
 */
export function escapeText(text: string): string {
  // This fast path matters because a large drawing has thousands of names and addresses.
  if (/^[\w .,:=/%()-]*$/.test(text)) return text;
  return sanitize(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll("'", '&#39;')
    .replaceAll('{{', '&#123;&#123;');
}
