import type { CancellationToken } from 'vscode-languageserver';
import { render, tr, translate } from '#core/base';
import { checkFixes, toFindingResult, withFindingsOf } from '#core/check';
import { orderFix } from '#core/commands';
import { answerEffect } from '#core/editor';
import { confirmedZones } from '#core/generate';
import { clusterId } from '#core/input';
import { proposalOf } from '#core/workspace';
import type {
  AskAction,
  FixAction,
  OrderAction,
  ReportActionAnswer,
  ReportActionParams,
} from '../../../protocol/report-action';
import { editsDigest, fixDigest } from '../../../report/acts/fix-digest';
import { languageOf, type Session } from '../../session';
import { planFileOf } from '../new-plan';
import { nextPlanStep, writablePlan } from '../plan-questions';
import { alternativeAction } from './alternatives';
import { saveReportAction } from './keep';
import { purchaseRequestAction } from './purchase-request';
import { sampleAction } from './sample';
import { type ActionTarget, editAnswer, pageOutdatedText } from './target';
import { rolloutOf, whatIfAction } from './what-if';

const unknownAction = tr('This button belongs to another version of Regionwise. Open the report again.');

/** Answers `regionwise/reportAction` with the next question or the edit for a button of the report. */
export function reportAction(
  session: Session,
  params: ReportActionParams,
  token: CancellationToken,
): ReportActionAnswer | Promise<ReportActionAnswer> {
  const { uri, cluster: wantedClusterId, action, answers = {} } = params;
  const language = languageOf(session, uri);
  const document = session.documents.get(uri);
  if (document === undefined) return { message: translate(pageOutdatedText, language) };
  const reading = session.documents.read(document);
  // Also search the clusters of the other analysed files, because a scenario's report shows the cluster of its
  // topology.
  const clusters = [...reading.clusters, ...reading.analysis.clusters];
  const cluster = clusters.find(
    (candidate) => wantedClusterId === undefined || clusterId(candidate) === wantedClusterId,
  );
  const target: ActionTarget = { session, document, reading, cluster, language, request: { params, token } };
  switch (action.kind) {
    case 'fix':
      return fixAction(target, action);
    case 'order':
      return orderAction(target, action);
    case 'zones':
      return zonesAction(target);
    case 'ask':
      return askAction(target, action, answers);
    case 'sample':
      return sampleAction(target, action);
    case 'what-if':
    case 'keep':
    case 'page':
    case 'steps':
      return whatIfAction(target, action).then((answer) => answer ?? reportAction(session, params, token));
    case 'rename-alternative':
    case 'delete-alternative':
      return alternativeAction(target, action);
    case 'purchase-request':
      return purchaseRequestAction(target, action);
    case 'report':
      return saveReportAction(target);
    default:
      return { message: translate(unknownAction, language) };
  }
}

const answersWrittenTexts = {
  done: tr('Your answers are in {files}.'),
  open: tr('Open Plan File'),
};

/** Returns the next question about keys of the plan, or the edit that writes the answers. */
function askAction(
  target: ActionTarget,
  { keys }: AskAction,
  answers: Readonly<Record<string, string>>,
): ReportActionAnswer {
  const { session, document, reading, cluster, language } = target;
  if (cluster === undefined) return { message: translate(pageOutdatedText, language) };
  // The functions below use the first cluster of a reading, so put the button's cluster first.
  const clusterReading = { ...reading, clusters: [cluster, ...reading.clusters] };
  const file = planFileOf(session, document, clusterReading);
  const step = nextPlanStep(file, clusterReading, { answers, keys, language });
  if (!('change' in step)) return step;
  const answer = editAnswer(target, [step.change], answersWrittenTexts);
  const [key, otherKey] = keys ?? [];
  if (!('edit' in answer) || key === undefined || otherKey !== undefined) return answer;
  const note = answerEffect(proposalOf(reading.analysis, cluster), step.change, key, language).join(' | ');
  return note === '' ? answer : { ...answer, words: { ...answer.words, note } };
}

/**
 * Returns the edit of a quick fix. `digest` is the hash of the fix that the report shows. The current files must still
 * produce exactly that fix.
 */
function fixAction(target: ActionTarget, { path, code, digest }: FixAction): ReportActionAnswer {
  const analysis = withFindingsOf(new Set([path]), target.reading.analysis);
  const findings = (analysis.byFile.get(path) ?? []).filter((finding) => finding.code === code);
  for (const finding of findings) {
    const result = toFindingResult(finding, analysis);
    // The digest was computed from the fix's rendered form. Find that form first, then look up the original fix by its
    // title.
    const matchingFix = result.fixes.find((renderedFix) => fixDigest(result, renderedFix) === digest);
    const fix = finding.fixes.find(({ title }) => render(title, analysis.language) === matchingFix?.title);
    const checked = fix && checkFixes([{ finding, fix }], analysis);
    if (checked?.ok) return editAnswer(target, checked.result);
  }
  return { message: translate(pageOutdatedText, target.language) };
}

const standInsText = tr(
  'The new machines in {files} have placeholder addresses. Rename each to the real address with F2.',
);

/**
 * Returns the edit of *Add to topology*. `digest` is the hash of the edits that the report offers. The current files
 * must still produce exactly those edits.
 */
function orderAction(target: ActionTarget, { digest }: OrderAction): ReportActionAnswer {
  const { cluster, reading, language } = target;
  const order = cluster && orderFix(cluster, reading.analysis);
  if (cluster === undefined || order === undefined || editsDigest(order.fix) !== digest)
    return { message: translate(pageOutdatedText, language) };
  const answer = editAnswer(target, order.changes, cluster.kubernetes ? {} : { done: standInsText });
  return 'edit' in answer ? { ...answer, rollout: rolloutOf(target, cluster, order.changes) } : answer;
}

const zonesWrittenTexts = {
  done: tr('The zones by subnet are in {files}. Correct any that is wrong.'),
  open: tr('Open Plan File'),
};

/** Returns the edit of the chip *zones by subnet*, which writes the guessed zones of machines into the plan. */
function zonesAction(target: ActionTarget): ReportActionAnswer {
  const { session, document, reading, cluster, language } = target;
  if (cluster === undefined) return { message: translate(pageOutdatedText, language) };
  const clusterReading = { ...reading, clusters: [cluster] };
  const plan = writablePlan(planFileOf(session, document, clusterReading), clusterReading, language);
  if ('message' in plan) return plan;
  const files = reading.analysis.files.map(({ parsed }) => parsed);
  const changes = confirmedZones(plan.file, files);
  return changes
    ? editAnswer(target, changes, zonesWrittenTexts)
    : { message: translate(pageOutdatedText, language) };
}
