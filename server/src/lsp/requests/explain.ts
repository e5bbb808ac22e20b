import { printPage } from '#core/check';
import { describedBy } from '#core/rules';
import type { ExplainAnswer, ExplainParams } from '../../protocol/requests';
import { pageOf } from '../../rule-pages/page-of';
import { languageOfAll, type Session } from '../session';

/** `regionwise/explain`: the page of a rule as Markdown; nothing for a code that has none. */
export function explain(session: Session, { code }: ExplainParams): ExplainAnswer | null {
  const rule = describedBy(code);
  const language = languageOfAll(session);
  return rule === undefined ? null : { markdown: printPage(pageOf(rule, language), language) };
}
