/** Joins texts with the punctuation and spacing of each language. */

import { cached } from '../collections/maps';
import {
  composed,
  type Language,
  localized,
  type Message,
  render,
  type Template,
  trAs,
  translate,
  type Wording,
} from './message';

/** The separators. The first argument of `trAs` tells the translator where each one is used. */
const signs = {
  colon: trAs('colon', ': '),
  semicolon: trAs('semicolon', '; '),
  comma: trAs('between the names of a list', ', '),
  clause: trAs('between clauses', ', '),
  stop: trAs('full stop', '.'),
  sentence: trAs('between sentences', ' '),
};

/** The parentheses around a remark that follows a word. */
const remark = trAs('remark behind a word', ' ({text})');

const conjunctions = { and: trAs('in a list', 'and'), or: trAs('in a list', 'or') };

type Punctuation = Readonly<Record<keyof typeof signs, string>> & {
  readonly remark: (text: string) => string;
};

const punctuationCache = new Map<Language, Punctuation>();

/** Returns the punctuation marks of a language. */
export function punctuation(language: Language): Punctuation {
  return cached(punctuationCache, language, () => ({
    colon: translate(signs.colon, language),
    semicolon: translate(signs.semicolon, language),
    comma: translate(signs.comma, language),
    clause: translate(signs.clause, language),
    stop: translate(signs.stop, language),
    sentence: translate(signs.sentence, language),
    remark: (text) => translate(remark, language).replace('{text}', () => text),
  }));
}

/** Returns a list such as `PD, TiKV and TiDB`. */
export function joinList(
  items: readonly string[],
  language: Language,
  conjunctionKey: 'and' | 'or' = 'and',
): string {
  const allButLast = items.slice(0, -1).join(punctuation(language).comma);
  const last = items.at(-1) ?? '';
  if (allButLast === '') return last;
  const conjunction = translate(conjunctions[conjunctionKey], language);
  // Put a space between the conjunction and the character next to it, unless both are Chinese. Chinese characters start
  // at U+2E80.
  const spaceBeside = (letter = '') => (letter < '\u2e80' || conjunction < '\u2e80' ? ' ' : '');
  return `${allButLast}${spaceBeside(allButLast.at(-1))}${conjunction}${spaceBeside(last[0])}${last}`;
}

/** Returns a message that lists the items like `joinList`. */
export function listOf(items: readonly Wording[], conjunctionKey: 'and' | 'or' = 'and'): Message {
  return localized((language) =>
    joinList(
      items.map((item) => render(item, language)),
      language,
      conjunctionKey,
    ),
  );
}

/** Returns a message that joins the parts with a punctuation mark. Empty parts are left out. */
export function joined(parts: readonly Wording[], sign: keyof typeof signs): Message {
  return localized((language) =>
    parts
      .map((part) => render(part, language))
      .filter((text) => text !== '')
      .join(punctuation(language)[sign]),
  );
}

/** Returns a sentence with a small first letter, to stand inside another. A name such as TiDB keeps its capital. */
export function asClause(sentence: string): string {
  return sentence.replace(/^[A-Z](?=[a-z]*(?:[ ,]|$))/, (first) => first.toLowerCase());
}

/** Returns whole sentences as one paragraph. */
export function paragraph(sentences: readonly Wording[]): Message {
  return joined(sentences, 'sentence');
}

/** Returns a template that joins untranslated words with commas, without "and". */
export function commaList(words: readonly unknown[]): Template {
  return composed((language) => words.join(punctuation(language).comma));
}
