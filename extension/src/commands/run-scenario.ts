import { l10n, type Uri, window, workspace } from 'vscode';
import { completeRun } from '../../../server/src/protocol/complete-run';
import {
  type DomainsAnswer,
  domainsRequest,
  type ScenariosAnswer,
  scenariosRequest,
} from '../../../server/src/protocol/requests';
import { readDisplayedRun } from '../../webview/messages';
import { type SimulationServices, simulate } from '../simulate';
import { pickChoice } from './pick';

/**
 * Runs *Simulate Scenario…*. If `uri` is a topology, the user picks one of its scenarios. If `compareWith` is a
 * simulation run, it is shown together with the run that the user picks.
 */
export async function runScenario(
  services: SimulationServices,
  uri: Uri,
  compareWith?: unknown,
): Promise<void> {
  const params = { uri: uri.toString() };
  const answer = await services.session.request<ScenariosAnswer>(scenariosRequest, params);
  if (answer.scenarios.length === 0)
    return showNothingToSimulate(
      uri,
      (await services.session.request<DomainsAnswer>(domainsRequest, params)).problem,
    );
  const baseRun = readDisplayedRun(compareWith);
  const scenario = await pickChoice(
    baseRun === undefined ? l10n.t('Which scenario?') : l10n.t('Compare with what?'),
    // Simulate Failure… has the kinds of failure, so they are listed here only for a comparison.
    answer.scenarios.filter(({ runs }) => baseRun !== undefined || runs[0]?.run.how === undefined),
  );
  const picked = scenario && (await pickChoice(scenario.label, scenario.runs));
  if (scenario === undefined || picked === undefined) return;
  // Ask for the values that the picked run still lacks.
  const run = await completeRun(picked.run, scenario, ({ title, choices: [value = ''] }) =>
    window.showInputBox({ title: scenario.label, prompt: title, value, ignoreFocusOut: true }),
  );
  if (run !== undefined)
    await simulate(services, uri, baseRun === undefined ? run : { ...baseRun, compared: run });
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
