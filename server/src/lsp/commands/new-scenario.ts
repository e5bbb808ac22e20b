import { formatIn } from '#core/base';
import { messages } from '../messages';
import { toWorkspaceEdit } from '../methods/fixes';
import { createFile } from '../requests/new-plan';
import { newScenario as draftsFor } from '../requests/new-scenario';
import { languageOf, type Session } from '../session';
import { pick } from './choose';
import { showMessage } from './show-message';
import { openFile } from './show-page';
import { topologyOf } from './topology';

/** `regionwise.newScenario [uri]`: fills an empty scenario file, or creates a scenario beside a topology and opens it. */
export async function newScenario(session: Session, [uri]: readonly unknown[]): Promise<void> {
  const named = typeof uri === 'string' ? session.documents.get(uri) : undefined;
  const document = named ?? (await topologyOf(session, uri));
  if (document === undefined) return;
  const format = formatIn(languageOf(session, document.uri));
  const { drafts } = await draftsFor(session, document);
  if (drafts.length === 0) return showMessage(session, 'warning', format(messages.noTopology));
  const draft = await pick(session, format(messages.whichDraft), drafts);
  if (draft === undefined) return;
  const { workspace } = session.connection;
  if (draft.uri === document.uri) {
    // Comments that are there stay above it.
    const text = document.getText();
    const end = document.positionAt(text.length);
    const edit = { range: { start: end, end }, newText: (end.character > 0 ? '\n' : '') + draft.text };
    const { applied } = await workspace.applyEdit(toWorkspaceEdit(session, new Map([[draft.uri, [edit]]])));
    if (!applied) showMessage(session, 'error', format(messages.notWritten, { path: document.path }));
    return;
  }
  const path = session.documents.pathOf(draft.uri);
  const isMade =
    session.client.createsFiles && (await workspace.applyEdit(createFile(draft.uri, draft.text))).applied;
  if (isMade) await openFile(session, { uri: draft.uri, path, external: false });
  else showMessage(session, 'error', format(messages.notCreated, { path }));
}
