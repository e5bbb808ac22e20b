/** Translates the texts of the catalogue of configuration keys into Chinese. The table is decoded on first use. */
import { composed, isEnglish, type Template } from '../../../base/messages/message';
import { configSentences } from './catalogue';
import { chineseText } from './generated/config-chinese';
import type { PackedChinese } from './packed';

/**
 * Returns a template that renders a text of the catalogue, such as a key's description or unit, in the user's
 * language. A text without a translation, such as a formula, stays as it is.
 */
export function catalogueText(english: string): Template {
  return composed((language) => (isEnglish(language) ? undefined : chineseOf(english)) ?? english);
}

export function chineseOf(english: string): string | undefined {
  // The cast is safe, because our generator writes and tests this text.
  translationsCache ??= decodeTranslations(JSON.parse(chineseText) as PackedChinese);
  return translationsCache.get(english);
}

let translationsCache: ReadonlyMap<string, string> | undefined;

/**
 * Returns the translations by English text. `meanings` has only the Chinese descriptions, in the order of the English
 * ones. `values` maps the other English texts to Chinese.
 */
function decodeTranslations({ meanings, values }: PackedChinese): ReadonlyMap<string, string> {
  const english = configSentences().meanings;
  const meaningPairs = meanings.map((sentence, index): [string, string] => [english[index] ?? '', sentence]);
  return new Map([...Object.entries(values), ...meaningPairs]);
}
