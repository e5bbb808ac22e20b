import { render, tr, translate } from '#core/base';
import { checkFixes, toFindingResult, withFindingsOf } from '#core/check';
import { orderFix } from '#core/commands';
import { confirmedZones } from '#core/generate';
import { clusterId } from '#core/input';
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
import { editAnswer, outdated, type Target } from './target';
import { whatIfAction } from './what-if';

const unknownAction = tr('This button belongs to another version of Regionwise. Open the report again.');

/** Answers `regionwise/reportAction` with the next question or the edit for a button of the report. */
export function reportAction(
  session: Session,
  { uri, cluster: id, action, answers = {} }: ReportActionParams,
): ReportActionAnswer {
  const language = languageOf(session, uri);
  const document = session.documents.get(uri);
  if (document === undefined) return { message: translate(outdated, language) };
  const reading = session.documents.read(document);
  // The report of a scenario shows a cluster of another file.
  const clusters = [...reading.clusters, ...reading.analysis.clusters];
  const cluster = clusters.find((one) => id === undefined || clusterId(one) === id);
  const target: Target = { session, document, reading, cluster, language };
  switch (action.kind) {
    case 'fix':
      return fixAction(target, action);
    case 'order':
      return orderAction(target, action);
    case 'zones':
      return zonesAction(target);
    case 'ask':
      return askAction(target, action, answers);
    case 'what-if':
      return whatIfAction(target, action);
    default:
      return { message: translate(unknownAction, language) };
  }
}

const words = {
  done: tr('Your answers are in {files}.'),
  open: tr('Open the Plan'),
};

/** Returns the next question about keys of the plan, or the edit that writes the answers. */
function askAction(
  target: Target,
  { keys }: AskAction,
  answers: Readonly<Record<string, string>>,
): ReportActionAnswer {
  const { session, document, reading, cluster, language } = target;
  if (cluster === undefined) return { message: translate(outdated, language) };
  const about = { ...reading, clusters: [cluster, ...reading.clusters] };
  const file = planFileOf(session, document, about);
  const next = nextPlanStep(file, about, { answers, keys, language });
  return 'change' in next ? editAnswer(target, [next.change], words) : next;
}

/** Returns the edit of a quick fix, if the current texts still have exactly that fix. */
function fixAction(target: Target, { path, code, digest }: FixAction): ReportActionAnswer {
  const analysis = withFindingsOf(new Set([path]), target.reading.analysis);
  const findings = (analysis.byFile.get(path) ?? []).filter((finding) => finding.code === code);
  for (const finding of findings) {
    const result = toFindingResult(finding, analysis);
    const shown = result.fixes.find((one) => fixDigest(result, one) === digest);
    const fix = finding.fixes.find(({ title }) => render(title, analysis.language) === shown?.title);
    const checked = fix && checkFixes([{ finding, fix }], analysis);
    if (checked?.ok) return editAnswer(target, checked.result);
  }
  return { message: translate(outdated, target.language) };
}

const added = tr('The new nodes have example addresses. Replace them in {files}.');

/** Returns the edit of *Add to topology*, if the current texts still need the nodes that the page shows. */
function orderAction(target: Target, { digest }: OrderAction): ReportActionAnswer {
  const { cluster, reading, language } = target;
  const order = cluster && orderFix(cluster, reading.analysis);
  if (order === undefined || editsDigest(order.fix) !== digest)
    return { message: translate(outdated, language) };
  return editAnswer(target, order.changes, cluster?.kubernetes === undefined ? { done: added } : {});
}

const confirmed = {
  done: tr('The zones by subnet are in {files}. Correct any that is wrong.'),
  open: tr('Open the Plan'),
};

/** Returns the edit of the chip *zones by subnet*, which writes the guessed zones of machines into the plan. */
function zonesAction(target: Target): ReportActionAnswer {
  const { session, document, reading, cluster, language } = target;
  if (cluster === undefined) return { message: translate(outdated, language) };
  const about = { ...reading, clusters: [cluster] };
  const plan = writablePlan(planFileOf(session, document, about), about, language);
  if ('message' in plan) return plan;
  const files = reading.analysis.files.map(({ parsed }) => parsed);
  const changes = confirmedZones(plan.file, files);
  return changes ? editAnswer(target, changes, confirmed) : { message: translate(outdated, language) };
}
