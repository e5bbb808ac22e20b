import { type Language, type Message, render } from './message';

interface Punctuation {
  readonly colon: string;
  readonly semicolon: string;
  /** Between the names of a list. */
  readonly comma: string;
  /** Between sentences. */
  readonly sentence: string;
  /** A remark behind a word, with the blank that the language has before it. */
  readonly remark: (text: string) => string;
}

/** Signs between texts that are put together from parts; each with the blanks that belong to it. */
export const punctuation: Readonly<Record<Language, Punctuation>> = {
  en: { colon: ': ', semicolon: '; ', comma: ', ', sentence: ' ', remark: (text) => ` (${text})` },
  'zh-cn': { colon: '：', semicolon: '；', comma: '、', sentence: '', remark: (text) => `（${text}）` },
};

/** `PD, TiKV and TiDB`. Chinese has a space only between its “and” and a Latin word or a number. */
export function joinList(items: readonly string[], language: Language, word: 'and' | 'or' = 'and'): string {
  const some = items.slice(0, -1).join(punctuation[language].comma);
  const last = items.at(-1) ?? '';
  if (some === '') return last;
  if (language === 'en') return `${some} ${word} ${last}`;
  const space = (letter = '') => (letter < '\u2e80' ? ' ' : '');
  return `${some}${space(some.at(-1))}${word === 'and' ? '和' : '或'}${space(last[0])}${last}`;
}

/** Whole sentences as one paragraph. */
export function joinSentences(sentences: readonly Message[], language: Language): string {
  return sentences.map((sentence) => render(sentence, language)).join(punctuation[language].sentence);
}
