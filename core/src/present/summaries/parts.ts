/** Provides the parts that all summaries have in common. */

import { sampleAdvice } from '../../answers/actions/measuring/sample-commands';
import { shellWord } from '../../answers/actions/shell';
import { type Format, formatIn, type Language, render, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import type { NextStep } from '../../model/results/next-step';
import type { GuessNote } from '../../model/results/outcome';
import { type OutcomeStatus, statusMarks } from '../../model/results/outcome';
import type { Warned } from '../../model/results/results';
import type { Expected } from '../../model/results/size/deadline';
import { type FigureDays, figureDaysText } from '../../model/results/size/figure-days';
import type { Column, Section, Summary, Value } from '../summary';
import { inputFilesSection } from './input-files';

const messages = {
  assumptions: tr('Assumptions'),
  oneAssumption: tr('1 assumption'),
  someAssumptions: tr('{count} assumptions'),
  details: tr('In detail'),
  fixErrors: tr('Fix the errors in the files first.'),
  errors: tr('The files have errors, so this answer may be wrong. `regionwise check` lists them.'),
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

/** Returns the parts of a subject line with the day of the figures. That comes early, because a long line is cut. */
export function withFigureDays(subject: readonly string[], days: FigureDays, language: Language): string[] {
  return subject.toSpliced(1, 0, ...figureDaysText(days).map((text) => render(text, language)));
}

/** Returns the note with the stated and the expected amounts, if they differ. */
export function expectedNotes({ expected }: { readonly expected?: Expected }): Value[] {
  return [expected?.sentence, expected?.advice].flatMap((text) =>
    text ? { text, isEssential: true, yieldsToTable: true } : [],
  );
}

/** What the result of every command has. `errors` counts the errors in the files, and `now` describes a current outage. */
type Answer = Warned & { readonly path: string; readonly assumptions: readonly string[] };

/**
 * Completes a summary: adds the assumptions, drops empty sections, and chooses the next steps. The first matching case
 * decides the steps:
 * - The cluster has an outage now: the steps that end it.
 * - The caller's steps repair a running cluster (`isUrgent`): those steps.
 * - The files have errors: one step that says to fix them.
 * - Otherwise: the caller's steps.
 */
export function summaryOf(
  result: Answer,
  options: SummaryOptions,
  {
    isUrgent = false,
    ...parts
  }: Partial<Summary> & Pick<Summary, 'subject'> & { readonly isUrgent?: boolean },
): Summary {
  const { assumptions, errors, outcome, now: currentOutage } = result;
  const { notes = [], sections = [] } = parts;
  // A guess and the way to measure it come before any other step, unless the explanation has both already.
  const guess =
    outcome.guess && !parts.explanation?.includes(outcome.guess.advice) ? outcome.guess : undefined;
  const next = [
    ...(guess ? [{ title: guess.advice, commands: [], keys: [guess.key] }] : []),
    ...(parts.next ?? []),
  ];
  const explanation = [guess?.sentence, parts.explanation]
    .filter(Boolean)
    .join(punctuation(options.language).sentence);
  const format = formatIn(options.language);
  const fixErrorsStep: NextStep = {
    title: format(messages.fixErrors),
    commands: [commandForSameCluster(result, options, 'check')],
  };
  const skipsFixStep = errors === undefined || currentOutage !== undefined || (isUrgent && next.length > 0);
  const errorWarning: Value[] =
    errors !== undefined && skipsFixStep ? [{ text: format(messages.errors), status: 'warning' }] : [];
  // Mention a current outage, unless the first note already does.
  const outageNote: Value[] =
    currentOutage === undefined || notes[0]?.text.startsWith(currentOutage.sentence)
      ? []
      : [{ text: currentOutage.sentence }];
  // A cluster is often named after its file or folder.
  const namesInPath = result.path.replace(/\.\w+$/, '').split('/');
  return {
    outcome,
    figures: [],
    ...parts,
    ...(guess && { explanation }),
    subject: [
      ...withFigureDays(parts.subject, result, options.language).filter(
        (part) => !namesInPath.includes(part),
      ),
      result.path,
    ],
    notes: [
      ...(currentOutage === undefined && !isUrgent
        ? [...errorWarning, ...notes]
        : [...outageNote, ...notes, ...errorWarning]),
      ...(outcome.assumes === undefined ? [] : [{ text: outcome.assumes, isCaveat: true }]),
    ],
    next: currentOutage?.next ?? (skipsFixStep ? next : [fixErrorsStep]),
    sections: [
      ...sections,
      assumptionSection(assumptions, options.language),
      inputFilesSection(result.inputFiles ?? [], format),
    ].filter(
      // A table may be costly, so it is read only for a section that has nothing else.
      (section) =>
        Boolean(section.text) || Boolean(section.items?.length) || Boolean(section.table?.rows.length),
    ),
  };
}

/** Returns the folded section with the assumptions of an answer. */
export function assumptionSection(items: readonly string[], language: Language): Section {
  const [format, count] = [formatIn(language), items.length];
  const contents = format(count === 1 ? messages.oneAssumption : messages.someAssumptions, { count });
  return { id: 'assumptions', title: format(messages.assumptions), contents, items };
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

/** Returns the note on the price of a repair across zones, if the answer has one. */
export function repairPriceNotes(result: {
  readonly repairPrice?: string;
  readonly unaskedRepair?: string;
}): Value[] {
  return [result.repairPrice, result.unaskedRepair].flatMap((text) =>
    text ? { text, isEssential: true, yieldsToTable: true } : [],
  );
}

/** Returns the two sentences that name a guess and say how to measure it. */
export function guessText({ sentence, advice }: GuessNote, language: Language): string {
  return sentence + punctuation(language).sentence + advice;
}
