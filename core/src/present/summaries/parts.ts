/** Provides the parts that all summaries have in common. */

import { shellWord } from '../../answers/actions/shell';
import { type Format, formatIn, type Language, tr } from '../../base/messages/message';
import type { NextStep } from '../../model/results/next-step';
import { type OutcomeStatus, statusMarks } from '../../model/results/outcome';
import type { Warned } from '../../model/results/results';
import type { Column, Section, Summary, Value } from '../summary';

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
  /** The paths and flags that name the same cluster to another command. Default: the path of its topology. */
  readonly input?: readonly string[];
}

/** Returns a `regionwise` command line for the same cluster. */
export function ownCommand(
  { path }: { readonly path: string },
  { input = [path] }: SummaryOptions,
  command: string,
  ...flags: readonly string[]
): string {
  // `check` has no `--cluster` flag, because it reads all clusters.
  const words =
    command === 'check' ? input.filter((word, at) => ![word, input[at - 1]].includes('--cluster')) : input;
  return ['regionwise', command, ...words, ...flags].map(shellWord).join(' ');
}

/** Returns a value whose text starts with the mark of its status, such as `✓ stays up`. */
export function marked(status: OutcomeStatus, text: string, note?: string): Value {
  return { text: `${statusMarks[status]} ${text}`, status, note };
}

export function left(title: string): Column {
  return { title, align: 'left' };
}

export function right(title: string): Column {
  return { title, align: 'right' };
}

/** Returns the folded section that holds the result's full explanation. */
export function detailSection(text: string, format: Format): Section {
  return { id: 'details', title: format(messages.details), text };
}

type Answer = Warned & { readonly path: string; readonly assumptions: readonly string[] };

/**
 * Completes a summary: adds the assumptions and drops empty sections. Errors in the files become the next step,
 * unless `isUrgent` says that the given steps repair a running cluster. A current outage takes precedence over both.
 */
export function summaryOf(
  result: Answer,
  options: SummaryOptions,
  {
    isUrgent = false,
    ...parts
  }: Partial<Summary> & Pick<Summary, 'subject'> & { readonly isUrgent?: boolean },
): Summary {
  const { assumptions, errors, outcome, now } = result;
  const { notes = [], next = [], sections = [] } = parts;
  const format = formatIn(options.language);
  const count = assumptions.length;
  const assumed: Section = {
    id: 'assumptions',
    title: format(messages.assumptions),
    contents: format(count === 1 ? messages.oneAssumption : messages.someAssumptions, { count }),
    items: assumptions,
  };
  const fix: NextStep = {
    title: format(messages.fixErrors),
    commands: [ownCommand(result, options, 'check')],
  };
  const keepsSteps = errors === undefined || now !== undefined || (isUrgent && next.length > 0);
  const warning: Value[] =
    errors !== undefined && keepsSteps ? [{ text: format(messages.errors), status: 'warning' }] : [];
  const outage: Value[] =
    now === undefined || notes[0]?.text.startsWith(now.sentence) ? [] : [{ text: now.sentence }];
  return {
    outcome,
    figures: [],
    ...parts,
    subject: [...parts.subject, result.path],
    notes: [
      ...(now === undefined ? [...warning, ...notes] : [...outage, ...notes, ...warning]),
      ...(outcome.assumes === undefined ? [] : [{ text: outcome.assumes, isCaveat: true }]),
    ],
    next: now?.next ?? (keepsSteps ? next : [fix]),
    sections: [...sections, assumed].filter(
      ({ text, items, table }) => Boolean(text) || Boolean(items?.length) || Boolean(table?.rows.length),
    ),
  };
}
