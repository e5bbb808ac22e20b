/** Provides the parts that all summaries have in common. */

import { sampleAdvice } from '../../answers/actions/measuring/sample-commands';
import { shellWord } from '../../answers/actions/shell';
import {
  type Format,
  formatIn,
  type Language,
  message,
  render,
  type Template,
  tr,
  type Wording,
} from '../../base/messages/message';
import { paragraph, punctuation } from '../../base/messages/punctuation';
import { printDay } from '../../base/units/print-day';
import type { NextStep, RecoveryProcedure } from '../../model/results/next-step';
import type { GuessNote } from '../../model/results/outcome';
import { type OutcomeStatus, statusMarks } from '../../model/results/outcome';
import type { Warned } from '../../model/results/results';
import type { FigureDays } from '../../model/results/size/figure-days';
import {
  firstErrorId,
  isStrayReason,
  lackedFactId,
  type Part,
  type Rank,
  remarksOf,
} from '../../model/results/statements/remark';
import { outageId } from '../../model/results/verdict';
import type { Column, Section, Statement, Summary, Table, Value } from '../summary';
import { inputFilesSection } from './input-files';
import { uncountedSection, uncountedStatements } from './uncounted';

const messages = {
  assumptions: tr('Assumptions'),
  stated: tr('The figures in the files are from {day}.'),
  expected: tr('The figures for {today} are estimated from those of {day}.'),
  details: tr('In detail'),
  fixError: tr('Fix the 1 error in the files first.'),
  fixErrors: tr('Fix the {count} errors in the files first.'),
  doubt: tr('An error in the files can make this answer wrong.'),
  missingReplicas: tr('A Region that lacks replicas can lose its majority with the next failure.'),
  stopNothing: tr('Stop no store until PD has added the missing replicas.'),
  load: tr('Load'),
  unchecked: tr('not checked<cli> (to check it, add --qps 20k)</cli>'),
  onlyError: tr('The error is “{title}”.'),
  firstError: tr('One of them is “{title}”.'),
  error: tr('The files have 1 error, so this answer may be wrong.<cli> `regionwise check` shows it.</cli>'),
  errors: tr(
    'The files have {count} errors, so this answer may be wrong.<cli> `regionwise check` lists them.</cli>',
  ),
};

const procedures: Readonly<Record<RecoveryProcedure, Template>> = {
  recovery: tr(
    'Only if the failed stores can never start again, run an unsafe recovery. It saves only the Regions that still have a replica, may lose their last writes, and cannot be undone.',
  ),
  'pd-recovery': tr('Only if the failed PD members can never start again, rebuild PD. Table data is kept.'),
  'full-recovery': tr(
    'Only if the failed nodes can never start again, rebuild PD and then run an unsafe recovery. The recovery saves only the Regions that still have a replica, may lose their last writes, and cannot be undone.',
  ),
  replacement: tr('If the failed nodes can never start again, replace them with new ones.'),
};

export interface SummaryOptions {
  readonly language: Language;
  /** The paths and flags that select this cluster on a command line. Default: the path of its topology. */
  readonly input?: readonly string[];
  /** The flags that gave the workload, such as `--data 2TB`. */
  readonly workload?: readonly string[];
  /** The flags that said how the parts fail, such as `--for 10m`. */
  readonly failure?: readonly string[];
}

/** Returns a `regionwise` command line for the same cluster. */
export function commandForSameCluster(
  { path }: { readonly path: string },
  { input = [path] }: SummaryOptions,
  command: string,
  ...flags: readonly string[]
): string {
  // The `check` command reads all clusters, so `--cluster` and the value after it are dropped.
  const words =
    command === 'check'
      ? input.filter((word, index) => ![word, input[index - 1]].includes('--cluster'))
      : input;
  return ['regionwise', command, ...words, ...flags].map(shellWord).join(' ');
}

/** Returns a value whose text starts with the mark of its status, such as `✓ stays up`. */
export function markedValue(status: OutcomeStatus, text: string, note?: string): Value {
  return { text: `${statusMarks[status]} ${text}`, status, note };
}

/** Returns a bar for a share from 0 to 1. A terminal prints the text, and a page draws the bar instead. */
export function barCell(bar: number, width = 10): Value {
  return { text: '█'.repeat(Math.round(width * bar)) || '▏', bar };
}

/** Returns the table without the columns in which no row has a text. */
export function withoutEmptyColumns({ columns, rows }: Table): Table {
  const hasText = (_: unknown, index: number) => rows.some((row) => row[index] !== '');
  return { columns: columns.filter(hasText), rows: rows.map((row) => row.filter(hasText)) };
}

export function leftColumn(title: string): Column {
  return { title, align: 'left' };
}

export function rightColumn(title: string): Column {
  return { title, align: 'right' };
}

/** Returns the folded section that holds the result's full explanation. */
export function detailSection(text: string, format: Format): Section {
  return { id: 'details', title: format(messages.details), text };
}

/** What the result of every command has. `errors` counts the errors in the files, and `now` describes a current outage. */
type Answer = Warned & { readonly path: string; readonly assumptions: readonly string[] };

/** What a command lists. With `isUrgent`, its steps repair a running cluster, and so come before errors in the files. */
type Listed = Omit<Summary, 'outcome' | 'sections' | 'assumptionCount'> & {
  readonly sections?: Summary['sections'];
  readonly isUrgent?: boolean;
};

/**
 * Completes a summary with the statements that every answer can have: an outage now, errors in the files, a guess that
 * decides the mark, and the assumptions. A command's own statement with the same id replaces one of these.
 * During an outage, the only actions are those that end it. Errors in the files replace the actions too.
 */
export function summaryOf(result: Answer, options: SummaryOptions, listed: Listed): Summary {
  const { isUrgent = false, statements: own, sections = () => [], ...parts } = listed;
  const { assumptions, errors, outcome, now, uncounted = [] } = result;
  const { language } = options;
  const { guess } = outcome;
  const isStep = ({ part }: Statement) => part === 'todo';
  const unlessOwn = (...some: Statement[]) => some.filter(({ id }) => !own.some((one) => one.id === id));
  const steps = [
    ...(guess
      ? unlessOwn(
          ...stepStatements('measure-guess', [{ title: guess.advice, commands: [], keys: [guess.key] }]),
        )
      : []),
    // For a failure that is only imagined, the last line of a screen counts the steps that replace the nodes.
    ...own.filter(isStep).filter(({ id }, index) => !(parts.todoTitle && id === 'replacement' && index > 0)),
  ];
  // A headline that a shared condition gives needs its own reason and step, unless the command has them.
  const lacks = (part: Part) => !own.some((one) => one.part === part && (one.rank ?? 'detail') !== 'detail');
  const lacksReplicas = outcome.decidedBy === 'replicas';
  const sharedReason = lacksReplicas
    ? (lacks('reason') || parts.todoTitle) && messages.missingReplicas
    : outcome.decidedBy === 'files' && outcome.status === 'warning' && lacks('reason') && messages.doubt;
  const sharedSteps = statementsOf(
    { id: 'mend-short', topic: 'cause', part: 'todo', rank: 'vital', step: { commands: [] } },
    lacksReplicas && lacks('todo') && !parts.todoTitle && message(messages.stopNothing),
  );
  const lacksQps = outcome.conditions.some(
    ({ what, rests }) => what === 'load' && rests.includes('workload.qps'),
  );
  const loadRow = { label: message(messages.load), text: message(messages.unchecked) };
  const fixesErrors = errors !== undefined && now === undefined && !(isUrgent && steps.length > 0);
  const title = remarksOf(outcome).find(({ id }) => id === firstErrorId)?.text;
  const fix = paragraph([
    message(errors === 1 ? messages.fixError : messages.fixErrors, { count: errors ?? 0 }),
    ...(title ? [message(errors === 1 ? messages.onlyError : messages.firstError, { title })] : []),
  ]);
  const fixErrors = {
    title: render(fix, language),
    commands: [commandForSameCluster(result, options, 'check')],
  };
  // Below another headline, the outage needs its whole sentence.
  const explainsOutage = outcome.decidedBy === 'now' && remarksOf(outcome).some(({ id }) => id === outageId);
  const statements = [
    ...unlessOwn(
      ...(explainsOutage
        ? remarksOf(outcome).filter(({ id }) => id === outageId)
        : statementsOf({ id: outageId, topic: 'now', part: 'reason', rank: 'vital' }, now?.sentence)),
      ...statementsOf({ id: 'guess', topic: 'measurements', part: 'reason', rank: 'vital' }, guess?.sentence),
    ),
    // A file that gives the headline explains it better than the command's own reason.
    ...unlessOwn(...remarksOf(outcome).filter(isStrayReason)),
    ...statementsOf(
      { id: lacksReplicas ? 'short' : 'error-doubt', topic: 'cause:shared', part: 'reason', rank: 'main' },
      sharedReason && message(sharedReason),
    ),
    ...own.filter((one) => !isStep(one)),
    ...unlessOwn(
      ...statementsOf(
        { id: 'errors', topic: 'files', part: 'also', rank: 'vital', status: 'warning' },
        errors !== undefined &&
          !fixesErrors &&
          message(errors === 1 ? messages.error : messages.errors, { count: errors }),
      ),
      // Under another title, such as *If this happens*, the correction of a file would be misread.
      ...remarksOf(outcome)
        .filter((one) => one.id !== outageId && one.id !== firstErrorId && !isStrayReason(one))
        .map((one) => (parts.todoTitle && isStep(one) ? { ...one, part: 'reason' as const } : one))
        .map((one) => (lacksQps && one.topic === 'load:assumed' ? { ...one, row: loadRow } : one)),
      ...figureDayStatements(result),
      ...uncountedStatements(uncounted),
    ),
    ...(now
      ? stepStatements('end-outage', now.next)
      : fixesErrors
        ? stepStatements('fix-errors', [fixErrors])
        : [...sharedSteps, ...steps]),
  ];
  // A cluster is often named after its file or folder.
  const namesInPath = result.path.replace(/\.\w+$/, '').split('/');
  return {
    ...parts,
    outcome,
    subject: [...parts.subject.filter((part) => !namesInPath.includes(part)), result.path],
    path: result.path,
    statements,
    assumptionCount: assumptions.length + statements.filter(({ id }) => id === lackedFactId).length,
    sections: () => [
      ...sections(),
      assumptionSection(assumptions, language),
      uncountedSection(uncounted, language),
      inputFilesSection(result.inputFiles ?? [], formatIn(language)),
    ],
  };
}

/** Returns one statement for each of the texts that apply. */
export function statementsOf(
  head: Omit<Statement, 'text'>,
  ...texts: readonly (Wording | false | null | undefined)[]
): Statement[] {
  return texts.flatMap((text) => (text ? { text, ...head } : []));
}

/**
 * Returns the steps as actions. Half a procedure is dangerous, so its steps all wait for `--all`, and one action sums them
 * up. Any other later step waits too if it is needed only if the failed nodes never come back.
 */
export function stepStatements(id: string, steps: readonly NextStep[], rank: Rank = 'main'): Statement[] {
  const vital = rank === 'detail' ? rank : 'vital';
  return steps.flatMap(({ title, ...step }, index): Statement[] => {
    const { procedure, isFallback, isVital } = step;
    const waits = procedure !== undefined || (isFallback && index > 0);
    const action = { id, topic: `step:${id}-${index}`, part: 'todo', text: title, step } as const;
    const own: Statement = { ...action, rank: waits ? 'detail' : isVital ? vital : rank };
    if (procedure === undefined || steps.findIndex((one) => one.procedure === procedure) < index)
      return [own];
    const digest: Statement = {
      id: procedure,
      topic: `step:${id}-${procedure}`,
      part: 'todo',
      rank: procedure === 'replacement' ? rank : vital,
      text: message(procedures[procedure]),
      isDigest: true,
    };
    return [digest, own];
  });
}

/** Says of which day the figures are, if the plan file has `asOf`. */
export function figureDayStatements({ asOf, expectedOn }: FigureDays): Statement[] {
  return statementsOf(
    { id: 'figure-days', topic: 'date:figures', part: 'assumed', rank: 'main' },
    asOf !== undefined &&
      message(expectedOn === undefined ? messages.stated : messages.expected, {
        day: printDay(asOf),
        today: printDay(expectedOn ?? asOf),
      }),
  );
}

/** Returns the folded section with the assumptions of an answer. */
export function assumptionSection(items: readonly string[], language: Language): Section {
  return { id: 'assumptions', title: formatIn(language)(messages.assumptions), items };
}

/** Returns the step that samples rows, if a sample settles the largest unknown, which is the first. */
export function sampleSteps(
  [largest]: readonly { readonly commands?: readonly string[] }[],
  language: Language,
) {
  return largest?.commands
    ? [
        {
          title: formatIn(language)(sampleAdvice),
          commands: largest.commands,
          keys: ['formulas.compression_ratio'],
        },
      ]
    : [];
}

/** Returns the statements on a repair that needs other zones, and on one for which the disks have no room. */
export function repairStatements(
  {
    repairPrice,
    unaskedRepair,
    now,
  }: Pick<Warned, 'now'> & { readonly repairPrice?: string; readonly unaskedRepair?: string },
  usualRank: Rank = 'main',
): Statement[] {
  // During an outage, nobody asks about a later loss.
  const rank = now ? 'detail' : usualRank;
  return [
    ...statementsOf({ id: 'repair-price', topic: 'repair:other-zones', part: 'also', rank }, repairPrice),
    ...statementsOf({ id: 'unasked-repair', topic: 'repair:room', part: 'also', rank }, unaskedRepair),
  ];
}

/** Returns the two sentences that name a guess and say how to measure it. */
export function guessText({ sentence, advice }: GuessNote, language: Language): string {
  return sentence + punctuation(language).sentence + advice;
}
