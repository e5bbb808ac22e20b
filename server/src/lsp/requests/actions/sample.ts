/** Answers the action that measures the compression from a sample of rows. */

import { changeBetween, render, tr, translate } from '#core/base';
import { sampledPlan } from '#core/generate';
import type { ReportActionAnswer, SampleAction } from '../../../protocol/report-action';
import { planFileOf } from '../new-plan';
import { writablePlan } from '../plan-questions';
import { type ActionTarget, editAnswer, pageOutdatedText } from './target';

/** The advice for a client that has no file dialog. */
export const sampleByCommand = tr(
  'Run `regionwise import` on a schema and a sample of rows. Then copy `data` and `formulas` from its plan file into yours.',
);

const texts = { done: tr('The measurement is in {files}.'), open: tr('Open Plan File') };

/** Returns the edit that writes the measurement of the files into the plan. */
export function sampleAction(target: ActionTarget, { files }: SampleAction): ReportActionAnswer {
  const { session, document, reading, cluster, language } = target;
  if (cluster === undefined) return { message: translate(pageOutdatedText, language) };
  if (!Array.isArray(files)) return { message: translate(sampleByCommand, language) };
  const clusterReading = { ...reading, clusters: [cluster] };
  const plan = writablePlan(planFileOf(session, document, clusterReading), clusterReading, language);
  if ('message' in plan) return plan;
  const { file, before = '', text } = plan;
  const sampled = sampledPlan(file, { path: file.path, text }, files, language);
  if (!sampled.ok) return { message: render(sampled.problem, language) };
  const note = render(sampled.result.note, language);
  if (sampled.result.text === (file.baseText ?? before)) return { message: note };
  const answer = editAnswer(target, [changeBetween(file.path, before, sampled.result.text)], texts);
  return 'edit' in answer ? { ...answer, words: { ...answer.words, note } } : answer;
}
