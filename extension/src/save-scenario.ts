import { l10n, Uri, ViewColumn, window } from 'vscode';
import type { Run } from '../../server/src/protocol/requests';
import {
  type SaveScenarioAnswer,
  type SaveScenarioParams,
  saveScenarioRequest,
} from '../../server/src/protocol/save-scenario';
import type { ServerConnection } from './client';
import { createFile } from './new-files';

/** Runs *Save as scenario*, which writes a failure to a scenario file beside its topology and opens the file. */
export async function saveScenario(session: ServerConnection, topology: Uri, run: Run): Promise<void> {
  const params: SaveScenarioParams = { uri: topology.toString(), run };
  const answer = await session.requestWithProgress<SaveScenarioAnswer | null>(
    l10n.t('Saving the scenario'),
    saveScenarioRequest,
    params,
  );
  if (answer === null) return;
  if ('problem' in answer) return void window.showErrorMessage(answer.problem);
  const document = await createFile(answer, Uri.joinPath(topology, '..'));
  await window.showTextDocument(document, { viewColumn: ViewColumn.One, preview: false });
}
