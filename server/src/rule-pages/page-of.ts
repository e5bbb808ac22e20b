import type { Described, Language } from '#core/base';
import { type RulePage, readPage } from '#core/check';
import { pageText } from './page-text';

/** Returns the documentation page of a finding's code. English is the fallback for a missing translation. */
export function rulePageOf(rule: Described, language: Language): RulePage {
  return readPage(rule, pageText(rule.code, 'en') ?? '', pageText(rule.code, language));
}
