// The build replaces this module with one that embeds all pages: see `tools/build/lazy-texts.mjs`. This version is
// for the tests and tools that run from the sources, in the root of the repository.
import { existsSync, readFileSync } from 'node:fs';
import { baseLanguageOf, isEnglish, type Language } from '#core/base';

/** Returns the Markdown page that documents a finding code, or undefined if there is none in this language. */
export function pageText(code: string, language: Language): string | undefined {
  const path = `docs/rules/${code}${isEnglish(language) ? '' : `.${baseLanguageOf(language)}`}.md`;
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}
