import type { Described, Language } from '#core/base';
import { type RulePage, readPage } from '#core/check';
import { pageText } from './page-text';

/** Returns the page of a rule or of a file reader's code. English is the fallback for a missing translation. */
export function pageOf(rule: Described, language: Language): RulePage {
  return readPage(rule, pageText(rule.code, 'en') ?? '', pageText(rule.code, language));
}
