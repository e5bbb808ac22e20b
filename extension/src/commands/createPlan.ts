import { l10n, Range, Uri, WorkspaceEdit, window, workspace } from 'vscode';
import { type NewPlanAnswer, newPlanRequest } from '../../../server/src/protocol/requests';
import type { Session } from '../client';
import { showNotWritten } from './errorMessages';

/** Opens the plan of a topology, and first creates the plan if it is missing. */
export async function createPlan(session: Session, uri: Uri): Promise<void> {
  const plan = await session.request<NewPlanAnswer | null>(newPlanRequest, { uri: uri.toString() });
  if (plan === null) {
    await window.showInformationMessage(
      l10n.t('Open and save the topology of a whole cluster first, then create its plan.'),
    );
    return;
  }
  const target = Uri.parse(plan.uri);
  if (plan.text !== undefined) {
    const edit = new WorkspaceEdit();
    edit.createFile(target, { contents: new TextEncoder().encode(plan.text), overwrite: false });
    if (!(await workspace.applyEdit(edit))) return showNotWritten(target);
  }
  const document = await workspace.openTextDocument(target);
  const cursor = document.positionAt(plan.text?.indexOf('# data:') ?? 0);
  const selection = new Range(cursor, cursor);
  await window.showTextDocument(document, { selection, preview: false });
}
