import { render, translate } from '#core/base';
import { createFile } from '../documents/workspace-edit';
import { messages } from '../messages';
import { newPlan } from '../requests/new-plan';
import { languageOf, type Session } from '../session';
import { showMessage } from './show-message';
import { openFile } from './show-page';
import { topologyForCommand } from './topology';

/** Runs `regionwise.createPlan [uri]`, which opens the plan of a topology and first creates it if it is missing. */
export async function createPlan(session: Session, [uri]: readonly unknown[]): Promise<void> {
  const document = await topologyForCommand(session, uri);
  if (document === undefined) return;
  const plan = newPlan(session, document);
  if (plan === null)
    return showMessage(session, 'warning', translate(messages.saveWhole, languageOf(session, document.uri)));
  const path = session.documents.pathOf(plan.uri);
  // `plan.text` is a draft, which is set only if the plan does not exist yet.
  if (plan.text !== undefined && !(await createFile(session, plan.uri, plan.text))) {
    const template = messages.notCreated;
    return showMessage(
      session,
      'error',
      render({ template, args: { path } }, languageOf(session, document.uri)),
    );
  }
  await openFile(session, { uri: plan.uri, path, external: false });
}
