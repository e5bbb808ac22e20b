import { l10n, Uri, window, workspace } from 'vscode';
import {
  type ShownSimulations,
  type SimulateAnswer,
  type SimulateParams,
  simulateRequest,
} from '../../server/src/protocol/requests';
import { runName } from '../../server/src/protocol/run-name';
import type { ReportPanel } from '../webview/panel';
import type { ServerConnection } from './client';
import { isSupportedDocument } from './documents';
import type { Outcomes } from './outcomes';

/** The services that a simulation command needs. */
export interface SimulationServices {
  readonly session: ServerConnection;
  readonly outcomes: Outcomes;
  readonly reports: ReportPanel;
}

/**
 * Simulates a failure, an operation or a scenario, with a progress notification. Then opens the report of the simulated
 * topology with the result.
 */
export async function simulate(services: SimulationServices, uri: Uri, run: ShownSimulations): Promise<void> {
  await workspace.openTextDocument(uri);
  let isEdited = false;
  const edits = workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
    isEdited ||= contentChanges.length > 0 && isSupportedDocument(document);
  });
  const params: SimulateParams = { uri: uri.toString(), ...run };
  const title =
    run.operation === 'maintenance'
      ? l10n.t('Planning the maintenance')
      : run.fail === undefined
        ? l10n.t('Simulating {0}', runName(run))
        : l10n.t('Simulating the failure');
  const answer = await services.session
    .requestWithProgress<SimulateAnswer | null>(title, simulateRequest, params)
    .finally(() => edits.dispose());
  if (answer === null) return;
  if (answer.problem !== undefined) {
    await window.showErrorMessage(answer.problem);
    return;
  }
  const topology = answer.topology === undefined ? uri : Uri.parse(answer.topology);
  // If a file was edited meanwhile, omit the answer so that the report simulates the run again.
  await services.reports.open(topology, {
    shown: run,
    answer: isEdited ? undefined : answer,
  });
}
