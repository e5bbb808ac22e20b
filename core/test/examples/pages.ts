/** The examples of the pages in `docs/rules`. */
import type { Described } from '#core/base/findings/described';
import type { RulePage } from '#core/check/read-page';
import { rulePageOf } from '#server/rule-pages/page-of';

/** Returns the English pages of these codes. */
export function pagesOf(codes: readonly Described[]): RulePage[] {
  return codes.map((described) => rulePageOf(described, 'en'));
}
