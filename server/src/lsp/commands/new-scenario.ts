import { changeBetween, formatIn } from '#core/base';
import { applyChanges, createFile } from '../documents/workspace-edit';
import { messages } from '../messages';
import { newScenario as requestScenarioDrafts } from '../requests/new-scenario';
import { languageOf, type Session } from '../session';
import { chooseItem } from './choose';
import { showMessage } from './show-message';
import { openFile } from './show-page';
import { topologyForCommand } from './topology';

/** Runs `regionwise.newScenario [uri]`, which fills an empty scenario file, or creates and opens one beside a topology. */
export async function newScenario(session: Session, [uri]: readonly unknown[]): Promise<void> {
  const argumentDocument = typeof uri === 'string' ? session.documents.get(uri) : undefined;
  const document = argumentDocument ?? (await topologyForCommand(session, uri));
  if (document === undefined) return;
  const format = formatIn(languageOf(session, document.uri));
  const { drafts } = await requestScenarioDrafts(session, document);
  if (drafts.length === 0) return showMessage(session, 'warning', format(messages.noTopology));
  const draft = await chooseItem(session, format(messages.whichDraft), drafts);
  if (draft === undefined) return;
  if (draft.uri === document.uri) {
    // The document is the scenario file to fill. Append the draft below any existing comments.
    const text = document.getText();
    const change = changeBetween(document.path, text, text.replace(/[^\n]$/, '$&\n') + draft.text);
    if (!(await applyChanges(session, [change])))
      showMessage(session, 'error', format(messages.notWritten, { path: document.path }));
    return;
  }
  const path = session.documents.pathOf(draft.uri);
  if (await createFile(session, draft.uri, draft.text))
    await openFile(session, { uri: draft.uri, path, external: false });
  else showMessage(session, 'error', format(messages.notCreated, { path }));
}
