import { sanitize } from '#core/base';
import { namesOwnCommand, sentencesOf } from './sentences';

/** Text that is safe to insert as markup. Create it only with `html` or `trusted`, so that all other text is escaped. */
export class Markup {
  constructor(readonly text: string) {}
}

type Piece = Markup | string | number | undefined | readonly Piece[];

/** Builds HTML or SVG from a tagged template. Every inserted value is escaped, unless it is `Markup`. */
export function html(strings: TemplateStringsArray, ...values: readonly Piece[]): Markup {
  let text = strings[0] ?? '';
  values.forEach((value, at) => {
    text += flatten(value) + (strings[at + 1] ?? '');
  });
  return new Markup(text);
}

/** Marks a text as safe markup, such as the style sheet or the script. Never pass text from a user's file. */
export function trusted(text: string): Markup {
  return new Markup(text);
}

const amount =
  /(month \d+|\d[\d,.]* (?:%|ms|s|min|h|days|months|cores|[kKMGTP]?i?B|秒|分钟|小时|天|核|个月)(?![A-Za-z]))/;

/** Formats a sentence. Text between backticks becomes code, and a number is kept on one line with its unit. */
export function prose(text: string): Markup {
  if (!namesOwnCommand(text)) return typeset(text);
  return html`${sentencesOf(text).map((one) => (namesOwnCommand(one) ? html`<!--shell-->${typeset(one)}<!--/shell-->` : typeset(one)))}`;
}

/**
 * Resolves the sentences that `prose` marked because they name `regionwise` commands. A saved page keeps them. An
 * editor's page drops them, along with list items and paragraphs that have no other sentence.
 */
export function settleOwnCommands(page: Markup, isSaved: boolean): Markup {
  const sentences =
    /<(li|p)>(?:<!--shell-->(?:(?!<!--).)*<!--\/shell-->)+<\/\1>|<!--shell-->.*?<!--\/shell-->/gs;
  return new Markup(page.text.replace(isSaved ? /<!--\/?shell-->/g : sentences, ''));
}

function typeset(text: string): Markup {
  const words = (part: string) =>
    part.split(amount).map((piece, at) => (at % 2 === 0 ? piece : html`<span class="unit">${piece}</span>`));
  return html`${text.split(/`([^`]+)`/).map((part, at) => (at % 2 === 0 ? words(part) : html`<code>${part}</code>`))}`;
}

function flatten(value: Piece): string {
  if (value === undefined) return '';
  if (value instanceof Markup) return value.text;
  if (typeof value === 'string') return escapeText(value);
  if (typeof value === 'number') return String(value);
  return value.map(flatten).join('');
}

/** Escapes text for elements and quoted attributes. `{{` is escaped too, so that a user's text cannot receive the nonce. */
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
