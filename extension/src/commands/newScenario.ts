import { l10n, Uri, WorkspaceEdit, window, workspace } from 'vscode';
import { type NewScenarioAnswer, newScenarioRequest } from '../../../server/src/protocol/requests';
import type { Session } from '../client';
import { uriArgument } from '../documents';

/** *New Scenario…*: fills an empty scenario file, or creates a scenario beside a topology. Never writes over a file. */
export async function newScenario(session: Session, argument: unknown): Promise<void> {
  const uri = uriArgument(argument) ?? window.activeTextEditor?.document.uri;
  const document = uri && (await workspace.openTextDocument(uri));
  const answer =
    uri && (await session.request<NewScenarioAnswer>(newScenarioRequest, { uri: uri.toString() }));
  if (document === undefined || !answer?.drafts.length) {
    await window.showInformationMessage(l10n.t('A scenario needs a saved topology in its folder.'));
    return;
  }
  const items = answer.drafts.map((draft) => ({ label: draft.label, description: draft.detail, draft }));
  const picked = await window.showQuickPick(items, {
    placeHolder: l10n.t('What happens in the scenario?'),
    matchOnDescription: true,
  });
  if (picked === undefined) return;
  const { text } = picked.draft;
  const target = Uri.parse(picked.draft.uri);
  const edit = new WorkspaceEdit();
  if (target.toString() === document.uri.toString()) {
    // Comments that are there stay above it.
    const end = document.positionAt(document.getText().length);
    edit.insert(target, end, (end.character > 0 ? '\n' : '') + text);
  } else edit.createFile(target, { contents: new TextEncoder().encode(text), overwrite: false });
  if (await workspace.applyEdit(edit)) await window.showTextDocument(target, { preview: false });
  else await window.showErrorMessage(l10n.t('{0} could not be created.', target.path));
}
