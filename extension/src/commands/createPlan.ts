import { l10n, Range, Uri, WorkspaceEdit, window, workspace } from 'vscode';
import { type NewPlanAnswer, newPlanRequest } from '../../../server/src/protocol/requests';
import type { Session } from '../client';
import { uriArgument } from '../documents';

/** Opens the plan of a topology, after creating it if there is none. */
export async function createPlan(session: Session, argument: unknown): Promise<void> {
  const uri = uriArgument(argument) ?? window.activeTextEditor?.document.uri;
  if (uri !== undefined) await workspace.openTextDocument(uri);
  const plan = uri && (await session.request<NewPlanAnswer | null>(newPlanRequest, { uri: uri.toString() }));
  if (!plan) {
    await window.showInformationMessage(l10n.t('Open and save a topology first, then create its plan.'));
    return;
  }
  const target = Uri.parse(plan.uri);
  if (plan.text !== undefined) {
    const edit = new WorkspaceEdit();
    edit.createFile(target, { contents: new TextEncoder().encode(plan.text), overwrite: false });
    if (!(await workspace.applyEdit(edit))) {
      await window.showErrorMessage(l10n.t('{0} could not be created.', target.path));
      return;
    }
  }
  const document = await workspace.openTextDocument(target);
  const cursor = document.positionAt(plan.text?.indexOf('# data:') ?? 0);
  const selection = new Range(cursor, cursor);
  await window.showTextDocument(document, { selection, preview: false });
}
