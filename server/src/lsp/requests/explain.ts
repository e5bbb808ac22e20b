import { printPage } from '#core/check';
import { findDocumentedRule } from '#core/rules';
import type { ExplainAnswer, ExplainParams } from '../../protocol/requests';
import { rulePageOf } from '../../rule-pages/page-of';
import { type Session, sessionLanguage } from '../session';

/** Answers `regionwise/explain` with a rule's page as Markdown, or null if the code has no page. */
export function explain(session: Session, { code }: ExplainParams): ExplainAnswer | null {
  const rule = findDocumentedRule(code);
  const language = sessionLanguage(session);
  return rule === undefined ? null : { markdown: printPage(rulePageOf(rule, language), language) };
}
