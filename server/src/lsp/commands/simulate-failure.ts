import type { CancellationToken } from 'vscode-languageserver';
import type { FailureChoice, Run } from '../../protocol/requests';
import type { OpenDocument } from '../document';
import { failureChoices } from '../failure-choices';
import { languageOf, type Session } from '../session';
import { simulateFailure as play } from '../simulate';
import { texts } from '../texts';
import { choose } from './choose';
import { showReportPage } from './show-report';
import { tell } from './tell';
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
  const fail = document && (typeof given === 'string' ? given : await chooseFailure(session, document));
  if (document === undefined || fail === undefined) return;
  await playAndShow(session, document, { fail }, token);
}

/** Plays a run, tells its verdict and shows its report. */
export async function playAndShow(
  session: Session,
  document: OpenDocument,
  run: Run,
  token: CancellationToken,
): Promise<void> {
  const answer = await play(session, { uri: document.uri, ...run }, token);
  if (answer === null) return;
  if (answer.problem !== undefined) {
    tell(session, 'error', answer.problem);
    return;
  }
  if (answer.ok) tell(session, 'information', answer.sentence);
  else tell(session, 'warning', answer.sentence);
  await showReportPage(session, document, answer.html);
}

async function chooseFailure(session: Session, { uri }: OpenDocument): Promise<string | undefined> {
  const question = texts.whatFails[languageOf(session, uri)];
  const { domains } = failureChoices(session, { uri });
  const levels = [...new Set(domains.map(({ level }) => level))];
  const level = domains.length > choicesMost ? await choose(session, question, levels) : undefined;
  if (domains.length > choicesMost && level === undefined) return undefined;
  const offered = level === undefined ? domains : domains.filter((domain) => domain.level === level);
  const picked = await choose(session, question, offered.map(titleOf));
  return offered.find((choice) => titleOf(choice) === picked)?.path;
}

function titleOf({ path, detail }: FailureChoice): string {
  return `${path} · ${detail}`;
}
