/** Texts for people. The code has them in English, and `core/locales` has their translations. */

import { coverAddresses } from '../secrets/patterns/addresses';
import { catalogueKey, type Language, translationOf } from './catalogues';
import { sanitizeLine } from './sanitize';

export type { Language };

/** A sentence with holes, such as `{store} has no label {level}`. `tr` makes one. */
export interface Template {
  /** The English text. */
  readonly en: string;
  /** Tells equal English texts apart that need different translations. */
  readonly context?: string;
  /** Builds the text in another language, for a template that has no catalogue entry of its own. */
  readonly compose?: (language: Language) => string;
  /** The same in a few words, where a headline must also fit a lens. It may leave holes out. */
  readonly short?: Template;
}

/** A translation writes `{level:term}` where a level is a noun of its sentence, and `{level}` where it is a label's key. */
const [holes, asTerm] = [/\{(\w+)(?::term)?\}/g, ':term}'];

/** Chinese has spaces around a Latin word, and none around a translated one. */
const spaceInChinese = /(?<=\p{Script=Han}) (?=\p{Script=Han})/gu;

/** What becomes part of a template's own text. A template among them may have holes of its own. */
type Parts = Readonly<Record<string, string | number | Template>>;

/**
 * Marks an English text for translation. It must be a string literal, so that the catalogues can be checked against the code.
 * `parts` fills some holes at once, with constants or other templates. Text from a user's file belongs in a message's arguments.
 */
export function tr(en: string, parts?: Parts): Template {
  return parts === undefined ? { en } : withParts({ en }, parts);
}

/** Does the same for an English text that has another translation elsewhere. `context` says what the text means here. */
export function trAs(context: string, en: string, parts?: Parts): Template {
  return parts === undefined ? { en, context } : withParts({ en, context }, parts);
}

/** Returns a template with some of its holes filled. The others stay for the arguments of a message. */
export function withParts(template: Template, parts: Parts): Template {
  return composed((language) =>
    translate(template, language).replace(holes, (hole, name: string) => {
      const part = parts[name] ?? hole;
      return typeof part === 'object' ? translate(part, language) : String(part);
    }),
  );
}

/** Returns a template whose text is built anew for each language. */
export function composed(compose: (language: Language) => string): Template {
  return { en: compose('en'), compose };
}

/** Returns a template for a text that is the same in every language, such as a name or a formula. */
export function verbatim(text: string): Template {
  return composed(() => text);
}

/** Returns the text of a template in a language, with its holes. English stands in for a missing translation. */
export function translate(template: Template, language: Language): string;
export function translate(template: Template | undefined, language: Language): string | undefined;
export function translate(template: Template | undefined, language: Language): string | undefined {
  if (template === undefined) return undefined;
  if (language === 'en') return template.en;
  if (template.compose !== undefined) return template.compose(language);
  return translationOf(catalogueKey(template.en, template.context), language) ?? template.en;
}

/** What fills the holes; a message fills one in the reader's language (`{found}` is “a list”). */
export type Arguments = { readonly [hole: string]: string | number | Message };

/** A sentence to be said later, in the reader's language. */
export interface Message {
  readonly template: Template;
  readonly args: Arguments;
}

/** A message, or a text that is the same in every language, such as a name. */
export type Wording = Message | string;

export function message(template: Template, args: Arguments = {}): Message {
  return { template, args };
}

/**
 * Fills the holes; an unknown hole stays as written, so that a slip is seen and not hidden. What comes from a user's
 * file stays text in the sentence: it ends no line and commands no terminal. The password of an address is covered.
 */
export function render(wording: Wording, language: Language): string {
  if (typeof wording === 'string') return sanitizeLine(coverAddresses(wording));
  const { template, args } = wording;
  const text = translate(template, language);
  const whole = text.replace(holes, (hole, name: string) => {
    // The text of a list may have a user's name such as `{constructor}`.
    const value = Object.hasOwn(args, name) ? args[name] : undefined;
    if (value === undefined) return hole;
    const filling = typeof value === 'number' ? String(value) : render(value, language);
    return hole.endsWith(asTerm) ? withTerms(filling, language) : filling;
  });
  return text.includes(asTerm) ? whole.replace(spaceInChinese, '') : whole;
}

const terms = new Map(
  [trAs('term', 'zone'), trAs('term', 'rack'), trAs('term', 'host'), trAs('term', 'machine')].map((term) => [
    term.en,
    term,
  ]),
);

/** Translates the usual levels in a text such as `zone z3`. A label's key, as in `zone=z3`, and a name such as `zone-a` stay. */
export function withTerms(text: string, language: Language): string {
  return text.replace(/[\w./=-]+/g, (word) => translate(terms.get(word), language) ?? word);
}

/** Fills a template in a language that is chosen already. */
export type Format = (template: Template, args?: Arguments) => string;

export function formatIn(language: Language): Format {
  return (template, args = {}) => render({ template, args }, language);
}

/** Returns a message whose text is built each time that it is rendered, and not before. */
export function localized(compose: (language: Language) => string): Message {
  return message({
    get en() {
      return compose('en');
    },
    compose,
  });
}

/** Returns the first of each group of wordings that read the same. */
export function withoutRepeats(wordings: readonly Wording[]): Wording[] {
  const seen = new Set<string>();
  return wordings.filter((wording) => seen.size < seen.add(render(wording, 'en')).size);
}

/** Returns a template with its arguments filled in, for a place that takes no message. */
export function filled(template: Template, args: Arguments): Template {
  return composed((language) => render({ template, args }, language));
}
