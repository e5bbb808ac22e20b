import { translate } from '#core/base';
import { documented } from '#core/rules';
import { messages } from '../messages';
import { explain } from '../requests/explain';
import { languageOfAll, type Session } from '../session';
import { choose } from './choose';
import { showMessage } from './show-message';
import { showPage } from './show-page';

const codes = new Set(documented.map(({ code }) => code));

/** Runs `regionwise.explainRule [code]`, which opens a rule's page. Without a code, offers the codes found in open files. */
export async function explainRule(session: Session, [given]: readonly unknown[]): Promise<void> {
  const language = languageOfAll(session);
  const offered = typeof given === 'string' ? [given] : found(session);
  if (offered.length === 0)
    return showMessage(session, 'information', translate(messages.noFindings, language));
  const code = await choose(session, translate(messages.whichRule, language), offered);
  if (code === undefined) return;
  const page = await explain(session, { code });
  if (page === null) {
    showMessage(session, 'warning', translate(messages.noRule, language));
    return;
  }
  await showPage(session, { name: `${code.replaceAll('/', '-')}.md`, text: page.markdown, external: false });
}

function found({ documents }: Session): string[] {
  const findings = documents.all().flatMap((document) => documents.read(document).findings);
  return [...new Set(findings.map(({ code }) => code))].filter((code) => codes.has(code)).sort();
}
