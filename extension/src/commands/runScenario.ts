import { l10n, window, workspace } from 'vscode';
import { completeRun } from '../../../server/src/protocol/complete-run';
import { type ScenariosAnswer, scenariosRequest } from '../../../server/src/protocol/requests';
import { readShown } from '../../webview/messages';
import { uriArgument } from '../documents';
import { type SimulationDesk, simulate } from '../simulate';

/** *Simulate Scenario…*: simulates a scenario file, or one that is picked for a topology. With `beside`, side by side with that run. */
export async function runScenario(desk: SimulationDesk, argument: unknown, beside?: unknown): Promise<void> {
  const uri = uriArgument(argument) ?? window.activeTextEditor?.document.uri;
  if (uri !== undefined) await workspace.openTextDocument(uri);
  const answer =
    uri && (await desk.session.request<ScenariosAnswer>(scenariosRequest, { uri: uri.toString() }));
  if (uri === undefined || answer === undefined || answer.scenarios.length === 0) {
    await window.showInformationMessage(l10n.t('Open a topology or a scenario first.'));
    return;
  }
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
  if (run !== undefined) await simulate(desk, uri, shown === undefined ? run : { ...shown, compared: run });
}

/** The only choice is taken unasked. */
async function pick<T extends { readonly label: string; readonly detail: string }>(
  placeHolder: string,
  choices: readonly T[],
): Promise<T | undefined> {
  if (choices.length <= 1) return choices[0];
  const items = choices.map((choice) => ({ label: choice.label, description: choice.detail, choice }));
  // A button of the report may have asked, and the report takes the focus back between two questions.
  const options = { placeHolder, matchOnDescription: true, ignoreFocusOut: true };
  return (await window.showQuickPick(items, options))?.choice;
}
