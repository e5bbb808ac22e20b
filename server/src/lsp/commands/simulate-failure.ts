import type { CancellationToken } from 'vscode-languageserver';
import { completeRun } from '../../protocol/complete-run';
import type { FailureChoice, Run } from '../../protocol/requests';
import type { OpenDocument } from '../documents/document';
import { messages } from '../messages';
import { failureChoices } from '../requests/failure-choices';
import { scenarioChoices } from '../requests/scenario-choices';
import { simulateFailure as play } from '../requests/simulate';
import { languageOf, type Session } from '../session';
import { choose, pick } from './choose';
import { showMessage } from './show-message';
import { showReportPage } from './show-report';
import { topologyOf } from './topology';

/** More than this are not read through: the reader first says what kind of thing fails. */
const choicesMost = 15;

/** `regionwise.simulateFailure [uri, fail]`: the verdict on a failure as a message, and the report with the failure in it. */
export async function simulateFailure(
  session: Session,
  [uri, given]: readonly unknown[],
  token: CancellationToken,
): Promise<void> {
  const document = await topologyOf(session, uri);
  const run = document && (typeof given === 'string' ? { fail: given } : await chooseRun(session, document));
  if (document !== undefined && run !== undefined) await simulateAndShow(session, document, run, token);
}

/** Plays a run, tells its verdict and shows its report. */
export async function simulateAndShow(
  session: Session,
  document: OpenDocument,
  run: Run,
  token: CancellationToken,
): Promise<void> {
  const answer = await play(session, { uri: document.uri, ...run }, token);
  if (answer === null) return;
  if (answer.problem !== undefined) {
    showMessage(session, 'error', answer.problem);
    return;
  }
  showMessage(session, answer.ok ? 'information' : 'warning', answer.summary ?? answer.sentence);
  await showReportPage(session, document, answer.html);
}

/** One of the scenarios of a document, and what it happens to. */
export async function chooseScenario(session: Session, document: OpenDocument): Promise<Run | undefined> {
  const { scenarios } = await scenarioChoices(session, document);
  const scenario = await pick(session, messages.whichScenario[languageOf(session, document.uri)], scenarios);
  const picked = scenario && (await pick(session, scenario.label, scenario.runs));
  return picked && completeRun(picked.run, scenario, ({ title, choices }) => choose(session, title, choices));
}

/** The first list also leads to the scenarios. */
async function chooseRun(session: Session, document: OpenDocument): Promise<Run | undefined> {
  const language = languageOf(session, document.uri);
  const [question, scenarios] = [messages.whatFails[language], messages.scenarios[language]];
  const { domains, problem } = await failureChoices(session, document);
  if (problem !== undefined) {
    showMessage(session, 'warning', problem);
    return undefined;
  }
  const isLong = domains.length >= choicesMost;
  const offered = isLong ? [...new Set(domains.map(({ level }) => level))] : domains.map(titleOf);
  const first = await choose(session, question, [...offered, scenarios]);
  if (first === scenarios) return chooseScenario(session, document);
  const picked = isLong
    ? await choose(session, question, domains.filter(({ level }) => level === first).map(titleOf))
    : first;
  const fail = domains.find((choice) => titleOf(choice) === picked)?.path;
  return fail === undefined ? undefined : { fail };
}

function titleOf({ path, detail }: FailureChoice): string {
  return `${path} · ${detail}`;
}
