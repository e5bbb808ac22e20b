import type { CancellationToken } from 'vscode-languageserver';
import { asMap, find, joinList, type Language, message, punctuation, render } from '#core/base';
import { scenarioMarks } from '#core/editor';
import { formatOutcome, partNames, type SimulateResult } from '#core/model';
import { simulateSummary } from '#core/present';
import type { OutcomeLine, Run, SimulateAnswer, SimulateParams } from '../../protocol/requests';
import { runName } from '../../protocol/run-name';
import { toRange } from '../convert';
import type { OpenDocument } from '../documents/document';
import { messages, progressTexts } from '../messages';
import { withProgress } from '../progress';
import { languageOf, type Session } from '../session';
import type { SimulatedAnswer } from '../work/failure';
import type { ReportMade } from '../work/report';
import { filesOf, makeReport, pageOf, type Waiting } from './report';
import { captionOf } from './run-caption';

const nothing: SimulateAnswer = { sentence: '', ok: false, lines: [], html: '', title: '' };

/** The fraction of the progress bar that the simulation takes. The report takes the rest. */
const simulationShare = 0.8;

/** The maximum number of times the report is built while the user keeps typing. After that, the lines have no outcomes. */
const reportTries = 3;

/** Answers `regionwise/simulate` by simulating a failure, an operation or a scenario, and building a report with it. */
export async function simulateFailure(
  session: Session,
  params: SimulateParams,
  token: CancellationToken,
): Promise<SimulateAnswer | null> {
  const { uri, fail, scenario } = params;
  if (scenario === undefined && session.documents.get(uri) === undefined) return null;
  // Fetch the settings of a closed file, because they choose the language.
  if (session.documents.get(uri) === undefined) await session.settings.learn(uri);
  const language = languageOf(session, uri);
  const note =
    fail === undefined
      ? message(progressTexts.run, { name: runName(params) })
      : message(progressTexts.failure, { fail: joinList(partNames(runName({ fail })), language) });
  const title = render(note, language);
  const answer = await withProgress(session, { title, params, token }, (...waiting) =>
    onDocument(session, uri, params, (document) => simulateAndReport(session, document, params, waiting)),
  );
  return answer === undefined ? notFound(session, uri, params) : answer;
}

function notFound(session: Session, uri: string, run: Run): SimulateAnswer {
  return {
    ...nothing,
    problem: render(message(messages.notFound, { name: runName(run) }), languageOf(session, uri)),
  };
}

/** Calls `use` with the document to simulate. A scenario is read as its own document, because it names its files. */
async function onDocument<T>(
  { documents }: Session,
  uri: string,
  { scenario }: Run,
  use: (document: OpenDocument) => Promise<T>,
): Promise<T | undefined> {
  const open = scenario === undefined ? documents.get(uri) : undefined;
  return open === undefined ? documents.borrow(scenario ?? uri, use) : use(open);
}

async function simulateAndReport(
  session: Session,
  document: OpenDocument,
  { uri, withoutReport = false, workDoneToken: _, ...shown }: SimulateParams,
  [token, onShare]: Waiting,
): Promise<SimulateAnswer | null> {
  const { compared, ...run } = shown;
  const language = languageOf(session, uri);
  const share = withoutReport ? 1 : simulationShare / (compared === undefined ? 1 : 2);
  const play = async (on: OpenDocument, what: Run, from: number): Promise<SimulatedAnswer | null> => {
    session.documents.read(on);
    const asked = { ...what, path: on.path, language };
    const purpose = withoutReport ? 'verdict' : 'report';
    const onPlayed = (done: number, headline?: string) => onShare(from + share * done, headline);
    if (token.isCancellationRequested) return null;
    return (
      (await session.longWork.do({
        work: 'failure',
        asked,
        document: on,
        purpose,
        token,
        onShare: onPlayed,
      })) ?? null
    );
  };
  const simulatedRevision = document.revision;
  const answer = await play(document, run, 0);
  if (answer === null) return null;
  if ('problem' in answer) return { ...nothing, problem: answer.problem };
  const result: SimulateResult = JSON.parse(answer.played);
  const verdict = {
    summary: summaryLine(result, language),
    caption: captionOf(run, result, language),
    ...(run.scenario === undefined && !withoutReport ? {} : verdictOf(session, result)),
  };
  if (withoutReport) return { ...nothing, ...verdict };
  const other = compared && (await onDocument(session, uri, compared, (on) => play(on, compared, share)));
  if (other === null) return null;
  if (other === undefined && compared !== undefined) return notFound(session, uri, compared);
  if (other !== undefined && 'problem' in other) return { ...nothing, problem: other.problem };
  const runs = {
    played: answer.played,
    simulatedIn: answer.cluster,
    shown,
    language,
    ...(other && { compared: other.played }),
  };
  const onMade = (share: number) => onShare(simulationShare + (1 - simulationShare) * share);
  let made: ReportMade | undefined;
  let revision: number;
  let tries = 0;
  // Rebuild the report if the document changes meanwhile, so that the outcomes refer to the current lines.
  do {
    revision = document.revision;
    made = await makeReport(session, document, [token, onMade], runs);
  } while (made !== undefined && document.revision !== revision && ++tries < reportTries);
  if (made === undefined) return null;
  const { failure } = made;
  if (failure === undefined) return nothing;
  const { sentence, ok, lines } = failure;
  const files = filesOf(session, document);
  const stated = (document.revision === revision ? lines : []).flatMap(({ path, ...line }): OutcomeLine[] => {
    const elsewhere = files[path];
    if (path === document.path) return [line];
    return elsewhere === undefined ? [] : [{ ...line, uri: elsewhere }];
  });
  const isScenario = run.scenario !== undefined && document.revision === simulatedRevision;
  const marks = isScenario ? scenarioMarks(result, eventsLine(session, document), language) : [];
  const own = marks.map((mark) => ({ ...mark, uri: document.uri }));
  return { ...verdict, ...pageOf(made, files), sentence, ok, lines: [...stated, ...own] };
}

function eventsLine({ documents }: Session, scenario: OpenDocument): number {
  const { lines } = documents.read(scenario);
  const root = asMap(scenario.file?.parsed.documents[0]?.root);
  const key = root && find(root, 'events')?.key;
  return key === undefined ? 0 : toRange(key, lines).start.line;
}

function summaryLine(result: SimulateResult, language: Language): string {
  const { outcome, figures } = simulateSummary(result, { language });
  const { colon } = punctuation(language);
  return [formatOutcome(outcome), ...figures.map(({ label, text }) => label + colon + text)].join(' · ');
}

function verdictOf(
  { documents }: Session,
  { verdict, expect, path }: SimulateResult,
): Partial<SimulateAnswer> {
  const topology = documents.uriAt(path);
  return {
    sentence: verdict.sentence,
    ok: verdict.ok,
    expect,
    ...(topology === undefined ? {} : { topology }),
  };
}
