import { l10n, Uri, WorkspaceEdit, window, workspace } from 'vscode';
import { type NewScenarioAnswer, newScenarioRequest } from '../../../server/src/protocol/requests';
import type { ServerConnection } from '../client';
import { showNotWritten } from './error-messages';

/** Runs *New Scenario…*, which fills an empty scenario file or creates one beside a topology. It never overwrites a file. */
export async function newScenario(session: ServerConnection, uri: Uri): Promise<void> {
  const document = await workspace.openTextDocument(uri);
  const answer = await session.request<NewScenarioAnswer>(newScenarioRequest, { uri: uri.toString() });
  if (answer.drafts.length === 0) {
    await window.showInformationMessage(
      l10n.t('A scenario needs the topology of a whole cluster in its folder. Save one there first.'),
    );
    return;
  }
  // A draft is the text of a scenario that the server proposes for this cluster.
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
    // The open file is the empty scenario. It may have comments, so append the draft below them.
    const end = document.positionAt(document.getText().length);
    edit.insert(target, end, (end.character > 0 ? '\n' : '') + text);
  } else edit.createFile(target, { contents: new TextEncoder().encode(text), overwrite: false });
  if (await workspace.applyEdit(edit)) await window.showTextDocument(target, { preview: false });
  else showNotWritten(target);
}
