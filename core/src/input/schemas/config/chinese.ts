/** Translates the texts of the configuration catalogue into Chinese. The table is decoded on first use. */
import { composed, type Template } from '../../../base/messages/message';
import { configSentences } from './catalogue';
import { chineseText } from './generated/config-chinese';
import type { PackedChinese } from './packed';

/** Returns a meaning, a default, a bound, a unit or a successor as a template. Formulas and keys need no translation. */
export function catalogueText(english: string): Template {
  return composed((language) => (language === 'zh-cn' ? chineseOf(english) : undefined) ?? english);
}

export function chineseOf(english: string): string | undefined {
  chinese ??= decoded(JSON.parse(chineseText) as PackedChinese); // Our generator writes and tests this text.
  return chinese.get(english);
}

let chinese: ReadonlyMap<string, string> | undefined;

function decoded({ meanings, values }: PackedChinese): ReadonlyMap<string, string> {
  const english = configSentences().meanings;
  const stated = meanings.map((sentence, index): [string, string] => [english[index] ?? '', sentence]);
  return new Map([...Object.entries(values), ...stated]);
}
