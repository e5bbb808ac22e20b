import { formatIn } from '#core/base';
import { applyChanges } from '../documents/workspace-edit';
import { messages } from '../messages';
import { type PlanChange, planStep } from '../requests/plan-questions';
import { languageOf, type Session } from '../session';
import { askWithChoices } from './choose';
import { showMessage } from './show-message';
import { openFile } from './show-page';
import { topologyForCommand } from './topology';

/**
 * Runs `regionwise.sizeCluster [uri, key]`, which asks for missing facts and writes them into the plan. With `key`,
 * it asks only for that key of the plan. LSP offers only buttons and no text input, so the plan is opened afterwards
 * and the user can type exact values there.
 */
export async function sizeCluster(session: Session, [uri, key]: readonly unknown[]): Promise<void> {
  const document = await topologyForCommand(session, uri);
  if (document === undefined) return;
  const answers: Record<string, string> = {};
  const params = { uri: document.uri, answers, ...(typeof key === 'string' && { keys: [key] }) };
  for (;;) {
    // The plan may have changed on the disk while a question was open.
    session.documents.rereadEditableFiles(document);
    await session.documents.readWhenLoaded(document);
    const step = planStep(session, params);
    if ('message' in step) return showMessage(session, 'information', step.message);
    if ('change' in step) return writeAndOpenPlan(session, step);
    const { question } = step;
    if (question.problem !== undefined) return showMessage(session, 'warning', question.problem);
    const answer = await askWithChoices(session, question);
    if (answer === undefined) return;
    answers[question.id] = answer;
  }
}

async function writeAndOpenPlan(session: Session, { uri, change }: PlanChange): Promise<void> {
  const fileName = decodeURIComponent(uri.slice(uri.lastIndexOf('/') + 1));
  if (await applyChanges(session, [change]))
    return openFile(session, { uri, path: fileName, external: false });
  showMessage(session, 'error', formatIn(languageOf(session, uri))(messages.notWritten, { path: fileName }));
}
