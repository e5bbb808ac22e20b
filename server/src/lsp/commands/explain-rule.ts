import { translate } from '#core/base';
import { documentedRules } from '#core/rules';
import { messages } from '../messages';
import { explain } from '../requests/explain';
import { type Session, sessionLanguage } from '../session';
import { chooseTitle } from './choose';
import { showMessage } from './show-message';
import { showPage } from './show-page';

const documentedCodes = new Set(documentedRules.map(({ code }) => code));

/**
 * Runs `regionwise.explainRule [code]`, which opens a rule's page. Without a code, the user chooses among the rules
 * that have findings in the open files.
 */
export async function explainRule(session: Session, [codeArgument]: readonly unknown[]): Promise<void> {
  const language = sessionLanguage(session);
  const offeredCodes = typeof codeArgument === 'string' ? [codeArgument] : codesInOpenFiles(session);
  if (offeredCodes.length === 0)
    return showMessage(session, 'information', translate(messages.noFindings, language));
  const code = await chooseTitle(session, translate(messages.whichRule, language), offeredCodes);
  if (code === undefined) return;
  const page = await explain(session, { code });
  if (page === null) {
    showMessage(session, 'warning', translate(messages.noRule, language));
    return;
  }
  await showPage(session, { name: `${code.replaceAll('/', '-')}.md`, text: page.markdown, external: false });
}

function codesInOpenFiles({ documents }: Session): string[] {
  const findings = documents.all().flatMap((document) => documents.read(document).findings);
  return [...new Set(findings.map(({ code }) => code))].filter((code) => documentedCodes.has(code)).sort();
}
