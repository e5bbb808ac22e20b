import { l10n, Range, Uri, WorkspaceEdit, window, workspace } from 'vscode';
import { type NewPlanAnswer, newPlanRequest } from '../../../server/src/protocol/requests';
import type { ServerConnection } from '../client';
import { showNotWritten } from './error-messages';

/** Opens the plan of a topology, and first creates the plan if it is missing. */
export async function createPlan(session: ServerConnection, uri: Uri): Promise<void> {
  const answer = await session.request<NewPlanAnswer | null>(newPlanRequest, { uri: uri.toString() });
  if (answer === null) {
    await window.showInformationMessage(
      l10n.t('Open and save the topology of a whole cluster first, then create its plan file.'),
    );
    return;
  }
  const target = Uri.parse(answer.uri);
  // The server sends a text only if the plan does not exist yet.
  if (answer.text !== undefined) {
    const edit = new WorkspaceEdit();
    edit.createFile(target, { contents: new TextEncoder().encode(answer.text), overwrite: false });
    if (!(await workspace.applyEdit(edit))) return showNotWritten(target);
  }
  const document = await workspace.openTextDocument(target);
  // In a new plan, the cursor starts at the commented-out key `data`.
  const cursor = document.positionAt(answer.text?.indexOf('# data:') ?? 0);
  const selection = new Range(cursor, cursor);
  await window.showTextDocument(document, { selection, preview: false });
}
