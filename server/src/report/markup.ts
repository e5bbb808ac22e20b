import { sanitize } from '#core/base';
import { namesOwnCommand, sentencesOf } from './sentences';

/** Text that is markup already. Only `html` and `trusted` make it, so that nothing else goes in unescaped. */
export class Markup {
  constructor(readonly text: string) {}
}

type Piece = Markup | string | number | undefined | readonly Piece[];

/** A piece of HTML or SVG. Every value that is put in is escaped, unless it is `Markup` itself. */
export function html(strings: TemplateStringsArray, ...values: readonly Piece[]): Markup {
  let text = strings[0] ?? '';
  values.forEach((value, at) => {
    text += flatten(value) + (strings[at + 1] ?? '');
  });
  return new Markup(text);
}

/** Our own constant text: style sheet and script. Never anything that came from a file. */
export function trusted(text: string): Markup {
  return new Markup(text);
}

const amount =
  /(month \d+|\d[\d,.]* (?:%|ms|s|min|h|days|months|cores|[kKMGTP]?i?B|秒|分钟|小时|天|核|个月)(?![A-Za-z]))/;

/** A sentence: `code` between backticks is set as code, and no line breaks between a number and its unit. */
export function prose(text: string): Markup {
  if (!namesOwnCommand(text)) return typeset(text);
  return html`${sentencesOf(text).map((one) => (namesOwnCommand(one) ? html`<!--shell-->${typeset(one)}<!--/shell-->` : typeset(one)))}`;
}

/**
 * Settles the sentences that `prose` has marked because they name our own commands. A saved page keeps them. Another loses
 * them, with the items and paragraphs that have no other sentence.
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

/**
 * Safe in elements and in quoted attributes. `{{` is escaped as well, since whoever fills in `{{nonce}}` must find
 * only ours.
 */
export function escapeText(text: string): string {
  // A large drawing has thousands of names and addresses.
  if (/^[\w .,:=/%()-]*$/.test(text)) return text;
  return sanitize(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll("'", '&#39;')
    .replaceAll('{{', '&#123;&#123;');
}
