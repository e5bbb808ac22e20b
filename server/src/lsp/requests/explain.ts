import { pageOf } from '#core/check';
import type { ExplainAnswer, ExplainParams } from '../../protocol/requests';
import { languageOfAll, type Session } from '../session';

/** `regionwise/explain`: the page of a rule as Markdown; nothing for a code that has none. */
export function explain(session: Session, { code }: ExplainParams): ExplainAnswer | null {
  const markdown = pageOf(code, languageOfAll(session));
  return markdown === undefined ? null : { markdown };
}
