/** Asks for what the files of a cluster do not say, and writes the answers into its plan. */

import { type Language, message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { planPath } from '../../input/formats/plan/edit';
import { type PlanEntry, withPlanEntries } from '../../input/formats/plan/entries';
import { firstPlanError } from '../../input/formats/plan/read';
import { describeCluster } from '../../model/description/describe';
import { type Question, toQuestion } from '../new/question';
import { diskSpeedQuestions } from './disk-speed';
import { estimateQuestions } from './estimates';
import { hardwareQuestions } from './hardware';
import {
  type Answers,
  type KeyQuestion,
  type PlannedCluster,
  type PlanQuestion,
  unknown,
  writes,
} from './question';
import { tableQuestions } from './tables';
import { workloadQuestions } from './workload';
import { zoneQuestions } from './zones';

const messages = {
  empty: tr('Choose an answer, or type one.'),
  noChoice: tr('Choose one of the answers.'),
};

export interface AskOptions {
  /** The text of the plan. Empty if there is no plan. */
  readonly text: string;
  readonly answers: Answers;
  /** Limits the questions to these keys, even if a file has their values, and to the open keys below them. */
  readonly keys?: readonly string[] | undefined;
  readonly language: Language;
}

/** Returns all questions. An answer may open or close later questions. */
export function allQuestions(planned: PlannedCluster, answers: Answers): PlanQuestion[] {
  const described = describeCluster(planned.cluster, planned.plan);
  return [
    ...workloadQuestions(planned, answers),
    ...hardwareQuestions(planned),
    // The zones of an import may be known from its dumps alone.
    ...zoneQuestions(described.demand.subject, answers),
    ...estimateQuestions(described),
    ...diskSpeedQuestions(planned),
    ...tableQuestions(described),
  ];
}

const sizingKeys = ['workload.data', 'workload.qps', 'hardware.tikv.disk', 'hardware.tikv.memory'] as const;

export type SizingKey = (typeof sizingKeys)[number];

/** Returns the keys that sizing needs and that no file has. */
export function missingSizingKeys(planned: PlannedCluster): SizingKey[] {
  const rows = [...workloadQuestions(planned, {}), ...hardwareQuestions(planned)];
  return sizingKeys.filter((key) => rows.some(({ id, isOpen }) => id === key && isOpen));
}

/** Returns the first question whose answer is missing or refused, or else the plan's text with all answers. */
export function askPlan(
  planned: PlannedCluster,
  { text, answers, keys, language }: AskOptions,
): { readonly question: Question } | { readonly text: string } {
  const asked = allQuestions(planned, answers).filter(({ id, isOpen, isOptional }) =>
    keys === undefined
      ? isOpen && !isOptional
      : keys.some((key) => id === key || (isOpen && id.startsWith(`${key}.`))),
  );
  const path = planned.plan?.path ?? planPath(planned.cluster.path);
  const rows = asked.map((row) => ({ ...row, entries: (answer: string) => chosenEntries(row, answer) }));
  return askInTurn(rows, path, { text, answers, language });
}

function chosenEntries(row: KeyQuestion, answer: string): Result<readonly PlanEntry[]> {
  if (answer === unknown) return writes();
  if (answer === '') return { ok: false, problem: message(messages.empty) };
  const isOffered = row.hint !== undefined || row.choices.some(({ value }) => value === answer);
  return isOffered ? row.entries(answer) : { ok: false, problem: message(messages.noChoice) };
}

/** Writes the answers into the plan at `path`, up to the first question whose answer is missing or refused. */
export function askInTurn(
  rows: readonly KeyQuestion[],
  path: string,
  { text, answers, language }: Omit<AskOptions, 'keys'>,
): { readonly question: Question } | { readonly text: string } {
  const ids = rows.map(({ id }) => id);
  let written = text;
  for (const row of rows) {
    const answer = answers[row.id]?.trim();
    const next = answer === undefined ? undefined : withEntries(path, written, row.entries(answer));
    if (!next?.ok) return { question: toQuestion(row, ids, next?.problem, language) };
    written = next.result;
  }
  return { text: written };
}

/** Returns the plan's text with the entries of an answer, or the reason why the plan's reader would refuse them. */
export function withEntries(
  path: string,
  text: string,
  entries: Result<readonly PlanEntry[]>,
): Result<string> {
  if (!entries.ok) return entries;
  // The answer is checked alone: a mistake elsewhere in the plan is no reason to refuse it.
  const firsts = entries.result.map(({ path: own, yaml }) => ({ path: own.map(firstItem), yaml }));
  const alone = withPlanEntries(path, '', [...new Map(firsts.map((one) => [one.path.join(), one])).values()]);
  const problem = alone.ok ? firstPlanError(alone.result) : alone.problem;
  if (problem !== undefined) return { ok: false, problem };
  const next = withPlanEntries(path, text, entries.result);
  // An answer may also contradict the rest of the plan.
  const error = next.ok && firstPlanError(text) === undefined ? firstPlanError(next.result) : undefined;
  return error === undefined ? next : { ok: false, problem: error };
}

function firstItem(key: string | number): string | number {
  return typeof key === 'number' ? 0 : key;
}
