/**
 * This module fills a cluster's plan through questions. Each request carries all answers so far. The response is the
 * next question, an edit that writes the answers, or a message that there is nothing to write.
 */

import { changeBetween, formatIn, type Language, LineIndex, render, tr, translate } from '#core/base';
import { type AskOptions, askPlan, missingSizingKeys, type SizingKey } from '#core/generate';
import { isBrokenPlan } from '#core/input';
import { blockingUnreadFile } from '#core/workspace';
import type {
  PlanEdit,
  PlanQuestionsAnswer,
  PlanQuestionsParams,
  PlanUnchanged,
} from '../../protocol/plan-questions';
import { toRange } from '../convert';
import type { DocumentAnalysis, OpenDocument } from '../documents/document';
import { whyNotEditable } from '../documents/editable';
import { messages as commonMessages } from '../messages';
import { languageOf, type Session } from '../session';
import { type NewPlanFile, planFileOf } from './new-plan';

const messages = {
  broken: tr('{path} cannot be read as a plan file. Correct it first.'),
  complete: tr('There is nothing to ask. To change a value, edit {path}.'),
  unanswered: tr('No value was given, so nothing was written.'),
  title: tr('Plan file for the cluster in {name}.'),
};

/** The change that writes the answers into a plan. */
export interface PlanChange extends Omit<PlanEdit, 'edit'> {
  readonly change: ReturnType<typeof changeBetween>;
}

type PlanStep = Exclude<PlanQuestionsAnswer, PlanEdit> | PlanChange;

/** Answers `regionwise/planQuestions` with the next question about a document's cluster, or the edit of its plan. */
export function planQuestions(session: Session, params: PlanQuestionsParams): PlanQuestionsAnswer {
  const step = planStep(session, params);
  if (!('change' in step)) return step;
  const { uri, isNew, change } = step;
  const [{ at, newText }] = change.edits;
  return { uri, isNew, edit: { range: toRange(at, new LineIndex(change.before)), newText } };
}

/**
 * Returns the next question, or the change of the plan as a `PlanChange`, which is not yet converted to an LSP edit.
 */
export function planStep(session: Session, { uri, answers = {}, keys }: PlanQuestionsParams): PlanStep {
  const document = session.documents.get(uri);
  const language = languageOf(session, uri);
  if (document === undefined) return { message: translate(commonMessages.saveWhole, language) };
  const reading = session.documents.read(document);
  return nextPlanStep(planFileOf(session, document, reading), reading, { answers, keys, language });
}

/**
 * Returns the `text` that answers are written into, or the reason why the plan cannot be written. `before` is the
 * plan's current text. If there is no plan yet, `before` is undefined and `text` is only a heading.
 */
export function writablePlan(
  file: NewPlanFile | undefined,
  { clusters: [cluster], analysis }: DocumentAnalysis,
  language: Language,
):
  | PlanUnchanged
  | { readonly file: NewPlanFile; readonly before: string | undefined; readonly text: string } {
  const format = formatIn(language);
  // If `file` is missing, the cause may be another file that could not be read and blocks all answers on the cluster.
  const refusal =
    file === undefined
      ? cluster && blockingUnreadFile(cluster, analysis)?.reason
      : whyNotEditable(analysis, [file.path]);
  if (refusal !== undefined) return { message: render(refusal, language) };
  if (file === undefined) return { message: format(commonMessages.saveWhole) };
  // Remove a byte order mark, because editors do not count it in a document's positions.
  const before = file.text?.replace(/^\ufeff/, '');
  if (before !== undefined && isBrokenPlan(before))
    return { message: format(messages.broken, { path: file.path }) };
  const text =
    before ??
    file.baseText ??
    `# ${format(messages.title, { name: file.topology.split('/').at(-1) ?? '' })}\n`;
  return { file, before, text };
}

/** Returns the next question or the change for a plan file that has already been looked up. */
export function nextPlanStep(
  planFile: NewPlanFile | undefined,
  reading: DocumentAnalysis,
  { answers, keys, language }: Omit<AskOptions, 'text'>,
): PlanStep {
  const format = formatIn(language);
  const plan = writablePlan(planFile, reading, language);
  if ('message' in plan) return plan;
  const { file, before, text } = plan;
  const step = askPlan(file, { text, answers, keys, language, today: reading.analysis.today });
  if ('question' in step) return step;
  if (step.text !== text)
    return {
      uri: file.uri,
      isNew: before === undefined,
      change: changeBetween(file.path, before ?? '', step.text),
    };
  // The user skips a question with the answer `unknown`.
  const hasSkippedQuestion = Object.values(answers).includes('unknown');
  return {
    message: format(hasSkippedQuestion ? messages.unanswered : messages.complete, { path: file.path }),
  };
}

/** Returns the plan keys that sizing still needs. Returns an empty list if the cluster cannot have a plan. */
export function missingPlanKeys(
  session: Session,
  document: OpenDocument,
  reading: DocumentAnalysis,
): SizingKey[] {
  const file = planFileOf(session, document, reading);
  // A plan file that exists but cannot be read must be corrected first, so nothing is asked.
  if (file === undefined || (file.plan === undefined && isBrokenPlan(file.text ?? ''))) return [];
  return missingSizingKeys(file);
}
