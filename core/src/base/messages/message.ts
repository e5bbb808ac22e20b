import { coverAddresses } from '../secrets/patterns/addresses';
import { sanitizeLine } from './sanitize';

/** The languages that every sentence is written in. */
export type Language = 'en' | 'zh-cn';

/** A sentence with holes: `{store} has no label {level}`. */
export type Template = Readonly<Record<Language, string>> & {
  /** The same in a few words, where a headline must also fit a lens. It may leave holes out. */
  readonly short?: Readonly<Record<Language, string>>;
};

/** What fills the holes; a message fills one in the reader's language (`{found}` is “a list”). */
export type Arguments = { readonly [hole: string]: string | number | Message };

/** A sentence to be said later, in the reader's language. */
export interface Message {
  readonly template: Template;
  readonly args: Arguments;
}

export function message(template: Template, args: Arguments = {}): Message {
  return { template, args };
}

/**
 * Fills the holes; an unknown hole stays as written, so that a slip is seen and not hidden. What comes from a user's
 * file stays text in the sentence: it ends no line and commands no terminal. The password of an address is covered.
 */
export function render(message: Message, language: Language): string {
  return message.template[language].replace(/\{(\w+)\}/g, (hole, name: string) => {
    const value = message.args[name];
    if (value === undefined) return hole;
    if (typeof value === 'object') return render(value, language);
    return typeof value === 'string' ? sanitizeLine(coverAddresses(value)) : String(value);
  });
}

/** Fills a template in a language that is chosen already. */
export type Format = (template: Template, args?: Arguments) => string;

export function formatIn(language: Language): Format {
  return (template, args = {}) => render({ template, args }, language);
}

/** A message from text that is printed differently in each language, such as a duration. */
export function localized(print: (language: Language) => string): Message {
  return message({ en: print('en'), 'zh-cn': print('zh-cn') });
}
