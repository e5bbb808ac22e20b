import { l10n, window, workspace } from 'vscode';
import type { CodeAction } from 'vscode-languageclient';
import type { ServerConnection } from '../client';

/** Applies the fix behind a link in a hover. The server makes the edit now, and refuses if the text has changed. */
export async function applyFix(session: ServerConnection, action: unknown): Promise<void> {
  const client = await session.start();
  const { edit } = await client.sendRequest<CodeAction>('codeAction/resolve', action);
  const isApplied =
    edit && (await workspace.applyEdit(await client.protocol2CodeConverter.asWorkspaceEdit(edit)));
  if (!isApplied)
    void window.showErrorMessage(l10n.t('The fix was not applied. Check that the file can be edited.'));
}
