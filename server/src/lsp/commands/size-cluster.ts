import { formatIn } from '#core/base';
import { applyChanges } from '../documents/workspace-edit';
import { messages } from '../messages';
import { type PlanChange, planStep } from '../requests/plan-questions';
import { languageOf, type Session } from '../session';
import { ask } from './choose';
import { showMessage } from './show-message';
import { openFile } from './show-page';
import { topologyOf } from './topology';

/**
 * Runs `regionwise.sizeCluster [uri, key]`, which asks for missing facts and writes them into the plan. LSP has no
 * text input, so the plan is then opened for exact values.
 */
export async function sizeCluster(session: Session, [uri, key]: readonly unknown[]): Promise<void> {
  const document = await topologyOf(session, uri);
  if (document === undefined) return;
  const answers: Record<string, string> = {};
  const params = { uri: document.uri, answers, ...(typeof key === 'string' && { keys: [key] }) };
  for (;;) {
    // The plan may have changed on the disk while a question was open.
    session.documents.readAgain(document);
    await session.documents.settled(document);
    const next = planStep(session, params);
    if ('message' in next) return showMessage(session, 'information', next.message);
    if ('change' in next) return write(session, next);
    const { question } = next;
    if (question.problem !== undefined) return showMessage(session, 'warning', question.problem);
    const answer = await ask(session, question);
    if (answer === undefined) return;
    answers[question.id] = answer;
  }
}

async function write(session: Session, { uri, change }: PlanChange): Promise<void> {
  const path = decodeURIComponent(uri.slice(uri.lastIndexOf('/') + 1));
  if (await applyChanges(session, [change])) return openFile(session, { uri, path, external: false });
  showMessage(session, 'error', formatIn(languageOf(session, uri))(messages.notWritten, { path }));
}
