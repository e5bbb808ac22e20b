import type { Language } from '#core/base';
import { documented } from '#core/rules';
import type { Client } from './client';

/** The rule reference: one page for each language, written by `npm run docs:rules`. */
const published = 'https://github.com/regionwise/regionwise/blob/main/docs/rules/';

const codes = new Set(documented.map(({ code }) => code));

/** Where a code is explained: in the client where it has a place for that, else where the pages are published. */
export function rulePage(
  code: string,
  { rulePages }: Pick<Client, 'rulePages'>,
  language: Language,
): string | undefined {
  if (!codes.has(code)) return undefined;
  if (rulePages !== undefined) return `${rulePages}${code}.md`;
  // GitHub makes the anchor of a heading by dropping its punctuation.
  return `${published}${language}.md#${code.replace(/[^\w-]/g, '')}`;
}
