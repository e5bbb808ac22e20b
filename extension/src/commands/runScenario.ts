import { l10n, type Uri, window, workspace } from 'vscode';
import { completeRun } from '../../../server/src/protocol/complete-run';
import {
  type DomainsAnswer,
  domainsRequest,
  type ScenariosAnswer,
  scenariosRequest,
} from '../../../server/src/protocol/requests';
import { readShown } from '../../webview/messages';
import { type SimulationServices, simulate } from '../simulate';
import { pick } from './pick';

/** Runs *Simulate Scenario…* for a scenario file, or for one picked for a topology. `beside` is a run to compare it with. */
export async function runScenario(services: SimulationServices, uri: Uri, beside?: unknown): Promise<void> {
  const params = { uri: uri.toString() };
  const answer = await services.session.request<ScenariosAnswer>(scenariosRequest, params);
  if (answer.scenarios.length === 0)
    return showNothingToSimulate(
      uri,
      (await services.session.request<DomainsAnswer>(domainsRequest, params)).problem,
    );
  const shown = readShown(beside);
  const scenario = await pick(
    shown === undefined ? l10n.t('Which scenario?') : l10n.t('Compare with what?'),
    answer.scenarios,
  );
  const picked = scenario && (await pick(scenario.label, scenario.runs));
  if (scenario === undefined || picked === undefined) return;
  const run = await completeRun(picked.run, scenario, ({ title, choices: [value = ''] }) =>
    window.showInputBox({ title: scenario.label, prompt: title, value, ignoreFocusOut: true }),
  );
  if (run !== undefined)
    await simulate(services, uri, shown === undefined ? run : { ...shown, compared: run });
}

/** Warns that a file has nothing to simulate, using the server's `problem` if there is one. */
export function showNothingToSimulate(uri: Uri, problem?: string): void {
  const name = workspace.asRelativePath(uri);
  void window.showWarningMessage(
    problem ??
      l10n.t(
        '{0} has no whole cluster to simulate. Correct its problems, or open the file of the whole cluster.',
        name,
      ),
  );
}
