import type { CancellationToken } from 'vscode-languageserver';
import { formatIn, tr, translate } from '#core/base';
import { completeRun } from '../../protocol/complete-run';
import { parseSimulationArguments } from '../../protocol/read-failure';
import { commands, type Run } from '../../protocol/requests';
import type { OpenDocument } from '../documents/document';
import { messages } from '../messages';
import { failureChoices } from '../requests/failure-choices';
import { scenarioChoices } from '../requests/scenario-choices';
import { answerSimulate as runSimulation } from '../requests/simulate';
import { languageOf, type Session } from '../session';
import { CannotAsk, chooseItem, chooseTitle } from './choose';
import { chooseFailure } from './choose-failure';
import { showMessage, showNoResult } from './show-message';
import { showReportPage } from './show-report';
import { topologyForCommand } from './topology';

/** The command comes first, because Helix cuts a message at the end of its one line. */
const withoutList = tr(
  'Type `{command}`, or use a code action on a machine’s line. This editor cannot show the list of failures.',
);

/**
 * Runs `regionwise.simulateFailure [uri, fail, cluster]`, which shows the verdict on a failure and opens its report.
 * `fail` says what fails, as `--fail` does. Without `fail`, the user is asked. A `Run` holds the parameters of one
 * simulation.
 */
export async function simulateFailure(
  session: Session,
  [uri, fail, cluster]: readonly unknown[],
  token: CancellationToken,
): Promise<void> {
  const document = await topologyForCommand(session, uri);
  if (document === undefined) return;
  const run = parseSimulationArguments(fail, cluster) ?? (await chooseRun(session, document));
  if (run !== undefined) await simulateAndShow(session, document, run, token);
}

/** Runs a simulation, shows its verdict as a message, and opens its report. */
export async function simulateAndShow(
  session: Session,
  document: OpenDocument,
  run: Run,
  token: CancellationToken,
): Promise<void> {
  const answer = await runSimulation(session, { uri: document.uri, ...run }, token);
  if (answer === null) return showNoResult(session, token);
  if (answer.problem !== undefined) {
    showMessage(session, 'error', answer.problem);
    return;
  }
  const type = answer.ok ? 'information' : 'warning';
  const text = answer.summary ?? answer.sentence;
  await showReportPage(session, document, answer.html, {
    type,
    text,
    brief: answer.story?.lens ?? text,
  });
}

/** Asks the user for a scenario, then for its variant, such as the zone that fails, and then for any further parameters. */
export async function chooseScenario(session: Session, document: OpenDocument): Promise<Run | undefined> {
  const { scenarios } = await scenarioChoices(session, document);
  if (scenarios.length === 0)
    return warnCannotSimulate(session, document, failureChoices(session, document).problem);
  const scenario = await chooseItem(
    session,
    translate(messages.whichScenario, languageOf(session, document.uri)),
    scenarios,
  );
  const variant = scenario && (await chooseItem(session, scenario.label, scenario.runs));
  return (
    variant &&
    completeRun(variant.run, scenario, ({ title, choices }) => chooseTitle(session, title, choices))
  );
}

/** Asks the user for a failure. The first list also has an entry that leads to the scenarios. */
async function chooseRun(session: Session, document: OpenDocument): Promise<Run | undefined> {
  const { menu, problem } = failureChoices(session, document);
  if (menu === undefined) return warnCannotSimulate(session, document, problem);
  const chosen = await chooseFailure(session, menu).catch((error: unknown) => {
    if (!(error instanceof CannotAsk)) throw error;
    const command = `${commands.simulateFailure} null ${JSON.stringify(menu.parts[0]?.path)}`;
    throw new CannotAsk(formatIn(languageOf(session, document.uri))(withoutList, { command }));
  });
  return chosen === 'scenarios' ? chooseScenario(session, document) : chosen;
}

/** Warns that nothing can be simulated, with `problem` as the reason if it is known. */
function warnCannotSimulate(session: Session, { uri, path }: OpenDocument, problem?: string): undefined {
  const format = formatIn(languageOf(session, uri));
  showMessage(session, 'warning', problem ?? format(messages.nothingToSimulate, { path }));
  return undefined;
}
