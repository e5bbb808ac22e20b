/** Holds the translations of the English texts. CONTRIBUTING.md explains how to add a language. */

import chinese from '../../../locales/zh-cn.json';

/** A language that a user can choose. */
export type BaseLanguage = 'en' | 'zh-cn';

const editorSuffix = '-x-editor';

/**
 * The language of a reader. Its editor variant is for those who have buttons and no command line, and leaves out the
 * parts of a template between `<cli>` and `</cli>`.
 */
export type Language = BaseLanguage | `${BaseLanguage}${typeof editorSuffix}`;

export function editorVariantOf(language: BaseLanguage): Language {
  return `${language}${editorSuffix}`;
}

export function baseLanguageOf(language: Language): BaseLanguage {
  return baseLanguages.get(language) ?? 'en';
}

interface Catalogue {
  /**
   * The translations by `catalogueKey`, or null for a text that is not translated yet. The bundler turns this
   * property into a getter that loads them on first use, to save start-up time.
   */
  readonly messages: Readonly<Record<string, string | null>>;
}

const catalogues: Readonly<Record<Exclude<BaseLanguage, 'en'>, Catalogue>> = { 'zh-cn': chinese };

export const languages = ['en', ...Object.keys(catalogues)] as readonly BaseLanguage[];

const baseLanguages = new Map<Language, BaseLanguage>(
  languages.flatMap((base) => [base, editorVariantOf(base)].map((one) => [one, base] as const)),
);

/** Returns the language of a tag or a locale, such as `zh-Hans` or `zh_CN.UTF-8`. Falls back to English. */
export function languageOfTag(tag: string | undefined): BaseLanguage {
  const primarySubtag = (name = '') => /^[a-z]*/.exec(name.toLowerCase())?.[0];
  return languages.find((language) => primarySubtag(language) === primarySubtag(tag)) ?? 'en';
}

/** Returns the key of a text in the catalogues. `context` distinguishes equal English texts with different meanings. */
export function catalogueKey(english: string, context: string | undefined): string {
  return context === undefined ? english : `${english} [${context}]`;
}

/** Returns the translation under a key, or undefined if the catalogue has none. */
export function translationOf(key: string, language: Exclude<BaseLanguage, 'en'>): string | undefined {
  const { messages } = catalogues[language];
  return Object.hasOwn(messages, key) ? (messages[key] ?? undefined) : undefined;
}
