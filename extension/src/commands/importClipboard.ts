import { env, l10n, window } from 'vscode';
import { withFreePaths } from '../../../server/src/protocol/design';
import { type ImportAnswer, importRequest } from '../../../server/src/protocol/import';
import type { Session } from '../client';
import { createFile, exists, folderOf } from '../new-files';

/** *Import from Clipboard*: writes the files for the copied output, and opens the first. Never writes over a file. */
export async function importClipboard(session: Session): Promise<void> {
  const text = await env.clipboard.readText();
  if (text.trim() === '') {
    void window.showWarningMessage(l10n.t('The clipboard is empty. Copy the output of a command first.'));
    return;
  }
  const folder = folderOf(window.activeTextEditor?.document);
  const answer = await session.request<ImportAnswer | null>(importRequest, { text });
  if (answer === null || 'problem' in answer) {
    void window.showErrorMessage(
      answer?.problem ?? l10n.t('The import failed. The log of Regionwise has the cause.'),
    );
    return;
  }
  // A topology that is there would take the new plan or state for its own, and the other way round.
  const isTaken = async (path: string) =>
    folder !== undefined &&
    ((await exists(folder, path)) ||
      (path === 'topology.plan.yaml' &&
        ((await exists(folder, 'topology.yaml')) || (await exists(folder, 'state')))));
  const files = await withFreePaths(answer.files, isTaken);
  // The first file last: it is read with the others, and is what the reader wants to see.
  for (const file of [...files].reverse()) {
    const document = await createFile(file, folder);
    if (document.isUntitled || file.name.endsWith('.yaml'))
      await window.showTextDocument(document, { preview: false });
  }
  if (answer.warnings.length > 0) void window.showWarningMessage(answer.warnings.join(' '));
}
