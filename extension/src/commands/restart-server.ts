import { l10n, ProgressLocation, window } from 'vscode';
import type { ServerConnection } from '../client';

/** Restarts the language server, with a progress indicator. */
export async function restartServer(session: ServerConnection): Promise<void> {
  const title = l10n.t('Restarting the Regionwise language server');
  await window.withProgress({ location: ProgressLocation.Window, title }, () => session.restart());
}
