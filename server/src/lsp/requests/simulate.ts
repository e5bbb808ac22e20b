/**
 * Runs simulations for the editor. A `Run` holds the parameters of one simulation. The answer has the verdict, the
 * report, and *outcome lines*. An outcome line is a short text that the editor shows beside an instance in a topology,
 * or beside an expectation in a scenario.
 */

import type { CancellationToken } from 'vscode-languageserver';
import { asMap, find, joinList, type Language, message, punctuation, render } from '#core/base';
import { scenarioAnnotations } from '#core/editor';
import { writtenPath } from '#core/input';
import { formatOutcome, partNames, type SimulateResult } from '#core/model';
import { composeScreen, simulateSummary } from '#core/present';
import { type FoldParams, readFolds } from '../../protocol/report-page';
import type { Run, SimulateAnswer, SimulateParams } from '../../protocol/requests';
import { runName } from '../../protocol/run-name';
import type { ProposalParams } from '../../protocol/what-if';
import { toRange } from '../convert';
import type { OpenDocument } from '../documents/document';
import { messages, progressTexts } from '../messages';
import { withProgress } from '../progress';
import { languageOf, type Session } from '../session';
import type { SimulatedAnswer } from '../work/failure';
import { answerMaintenance, planningText } from './maintenance';
import { fileUrisByPath, type JobControl, makeCurrentReport, toReportPage, withUriIn } from './report';
import { captionOf, storyVerdictOf } from './run-caption';
import { validateTried } from './what-if';

const emptyAnswer: SimulateAnswer = { sentence: '', ok: false, lines: [], html: '', title: '' };

/** The fraction of the progress bar that the simulation takes. The report takes the rest. */
const simulationShare = 0.8;

/** Answers `regionwise/simulate` with a report of a failure, an operation, a maintenance or a scenario. */
export async function answerSimulate(
  session: Session,
  params: SimulateParams & ProposalParams & FoldParams,
  token: CancellationToken,
): Promise<SimulateAnswer | null> {
  const { uri, fail, scenario } = params;
  if (scenario === undefined && session.documents.get(uri) === undefined) return null;
  // The language depends on the file's settings, which must be fetched if the file is not open.
  if (session.documents.get(uri) === undefined) await session.settings.fetch(uri);
  const language = languageOf(session, uri);
  const isMaintenance = params.operation === 'maintenance' && scenario === undefined;
  const progressMessage = isMaintenance
    ? message(planningText)
    : fail === undefined
      ? message(progressTexts.run, { name: runName(params) })
      : message(progressTexts.failure, { fail: joinList(partNames(runName({ fail })), language) });
  const title = render(progressMessage, language);
  const answer = await withProgress(session, { title, params, token }, (jobToken, onProgress) =>
    withRunDocument(session, uri, params, async (document) => {
      const jobControl: JobControl = [jobToken, onProgress, params.isRerun ? 'rerun' : undefined];
      if (!isMaintenance) return simulateAndReport(session, document, params, jobControl);
      const planned = await answerMaintenance(session, document, params, jobControl);
      return planned && { ...emptyAnswer, ...planned };
    }),
  );
  return answer === undefined ? notFound(session, uri, params) : answer;
}

function notFound(session: Session, uri: string, run: Run): SimulateAnswer {
  return {
    ...emptyAnswer,
    problem: render(message(messages.notFound, { name: runName(run) }), languageOf(session, uri)),
  };
}

/**
 * Calls `use` with the document to simulate. If the run has a scenario, this is the scenario file, because that file
 * names the cluster's files. Otherwise it is the document at `uri`.
 */
async function withRunDocument<T>(
  { documents }: Session,
  uri: string,
  { scenario }: Run,
  use: (document: OpenDocument) => Promise<T>,
): Promise<T | undefined> {
  const open = scenario === undefined ? documents.get(uri) : undefined;
  return open === undefined ? documents.withDocument(scenario ?? uri, use) : use(open);
}

/** Runs the simulation and an optional second one for comparison, then builds the report. Returns null if cancelled. */
async function simulateAndReport(
  session: Session,
  document: OpenDocument,
  {
    uri,
    withoutReport = false,
    workDoneToken: _,
    isRerun: __,
    proposal,
    folds,
    ...requestedRuns
  }: SimulateParams & ProposalParams & FoldParams,
  [token, onProgress, purpose]: JobControl,
): Promise<SimulateAnswer | null> {
  const { compared: comparedRun, ...run } = requestedRuns;
  const language = languageOf(session, uri);
  const hasScenario = (run.scenario ?? comparedRun?.scenario) !== undefined;
  const { tried, problem } = validateTried(session, document, hasScenario ? undefined : proposal);
  if (problem !== undefined) return { ...emptyAnswer, problem };
  const progressPerRun = withoutReport ? 1 : simulationShare / (comparedRun === undefined ? 1 : 2);
  const simulate = async (
    runDocument: OpenDocument,
    runToSimulate: Run,
    progressStart: number,
  ): Promise<SimulatedAnswer | null> => {
    // A job uses the document's latest reading, so bring that up to date.
    session.documents.read(runDocument);
    const regions = !withoutReport && runToSimulate === run;
    const jobParams = { ...runToSimulate, path: runDocument.path, language, tried, regions };
    const onRunProgress = (fraction: number, headline?: string) =>
      onProgress(progressStart + progressPerRun * fraction, headline);
    if (token.isCancellationRequested) return null;
    return (
      (await session.jobRunner.run({
        job: 'failure',
        params: jobParams,
        document: runDocument,
        purpose: withoutReport ? 'verdict' : (purpose ?? 'report'),
        token,
        onProgress: onRunProgress,
      })) ?? null
    );
  };
  const simulatedRevision = document.revision;
  const answer = await simulate(document, run, 0);
  if (answer === null) return null;
  if ('problem' in answer) return { ...emptyAnswer, problem: answer.problem };
  const result: SimulateResult = JSON.parse(answer.played);
  const verdict = {
    summary: summaryLine(result, language),
    caption: captionOf(run, result, language),
    ...(run.scenario === undefined && !withoutReport ? {} : verdictOf(session, result)),
  };
  if (withoutReport) return { ...emptyAnswer, ...verdict };
  const comparedAnswer =
    comparedRun &&
    (await withRunDocument(session, uri, comparedRun, (runDocument) =>
      simulate(runDocument, comparedRun, progressPerRun),
    ));
  if (comparedAnswer === null) return null;
  if (comparedAnswer === undefined && comparedRun !== undefined) return notFound(session, uri, comparedRun);
  if (comparedAnswer !== undefined && 'problem' in comparedAnswer)
    return { ...emptyAnswer, problem: comparedAnswer.problem };
  const reportOptions = {
    played: answer.played,
    simulatedIn: answer.cluster,
    shown: requestedRuns,
    folds: readFolds(folds),
    tried,
    language,
    ...(comparedAnswer && { compared: comparedAnswer.played }),
  };
  const onReportProgress = (fraction: number) =>
    onProgress(simulationShare + (1 - simulationShare) * fraction);
  const { built: builtReport, isCurrent } = await makeCurrentReport(
    session,
    document,
    [token, onReportProgress, purpose],
    reportOptions,
  );
  if (builtReport === undefined) return null;
  const { failure } = builtReport;
  if (failure === undefined) return emptyAnswer;
  const { sentence, ok } = failure;
  const urisByPath = fileUrisByPath(session, document);
  const withUri = withUriIn(document, urisByPath);
  const isUneditedScenario = run.scenario !== undefined && document.revision === simulatedRevision;
  const annotations = isUneditedScenario
    ? scenarioAnnotations(result, eventsLine(session, document), language)
    : [];
  const scenarioLines = annotations.map((annotation) => ({ ...annotation, uri: document.uri }));
  const { hints = [], steps = [] } = (isCurrent && failure.inFiles) || {};
  const stepLines = steps.map(({ lines }) => [...lines.flatMap(withUri), ...scenarioLines]);
  const story = {
    ...storyVerdictOf(run, result, language),
    hints: hints.flatMap(withUri),
    steps: steps.map(({ title, tooltip, sections }) => ({
      title,
      tooltip,
      sections: sections.flatMap(withUri),
    })),
  };
  return {
    ...verdict,
    ...toReportPage(builtReport, urisByPath),
    sentence,
    ok,
    lines: stepLines.at(-1) ?? scenarioLines,
    stepLines,
    story,
  };
}

/** Returns the line of a scenario's `events` key, where its verdict is drawn. */
function eventsLine({ documents }: Session, scenario: OpenDocument): number {
  const { lines } = documents.read(scenario);
  const root = asMap(scenario.file?.parsed.documents[0]?.root);
  const key = root && find(root, 'events')?.key;
  return key === undefined ? 0 : toRange(key, lines).start.line;
}

function summaryLine(result: SimulateResult, language: Language): string {
  const { outcome, figures } = composeScreen(simulateSummary(result, { language }), language, 'hover');
  const { colon } = punctuation(language);
  return [
    formatOutcome(outcome),
    ...figures.map(({ label, text }) => label + colon + text),
    ...(result.timeAssumes ? [result.timeAssumes] : []),
  ].join(' · ');
}

/** Returns the fields of the answer that say whether a simulation passed. */
function verdictOf(
  { documents }: Session,
  { verdict, expect, path }: SimulateResult,
): Partial<SimulateAnswer> {
  const topology = documents.uriAt(writtenPath(path));
  return {
    sentence: verdict.sentence,
    ok: verdict.ok,
    expect,
    ...(topology === undefined ? {} : { topology }),
  };
}
