/** Composes a screen from a summary. The terminal, Markdown, hovers and the report only draw what it returns. */

import { withFields } from '../base/collections/lazy-fields';
import { type Language, message, render, type Template, tr, type Wording } from '../base/messages/message';
import { listOf, punctuation } from '../base/messages/punctuation';
import type { NextStep } from '../model/results/next-step';
import { type Headline, statusMarks } from '../model/results/outcome';
import type { Part } from '../model/results/statements/remark';
import { type ChosenStatements, chooseStatements } from './first-screen';
import { type KeyFigure, wordedFigure } from './key-figure';
import { placeholderSentences, standaloneCommands, withOwnSetup } from './standalone-commands';
import type { Section, Statement, Summary, Table, Value } from './summary';

const titles = { why: tr('Why'), todo: tr('To do'), also: tr('Also'), assumed: tr('Assumed') };

const messages = {
  commandsWait: tr('--all has the commands.'),
  rest: tr('--all has {contents}.'),
  details: tr('the details'),
  oneProblem: tr('1 more problem'),
  problems: tr('{count} more problems'),
  oneNote: tr('1 more note'),
  notes: tr('{count} more notes'),
  oneStep: tr('1 more step'),
  steps: tr('{count} more steps'),
  oneOption: tr('1 more option'),
  options: tr('{count} more options'),
  everyOption: tr('other possible options'),
  oneAssumption: tr('1 assumption'),
  assumptions: tr('{count} assumptions'),
};

/** Longer commands would push the rest of an answer off the screen. */
const maxCommandLines = 6;

/**
 * How much of a summary is shown.
 * - `first`: the first screen of a terminal. Each of its commands works when it is pasted alone.
 * - `hover`: the same statements without shell commands.
 * - `page`: the same statements with all their commands. The report folds `rest` below them.
 * - `rest`: what those three leave out.
 * - `all`: everything.
 */
export type Extent = 'first' | 'hover' | 'page' | 'rest' | 'all';

/** A statement in words. */
export interface ScreenLine
  extends Value,
    Pick<Statement, 'id' | 'topic' | 'rank' | 'isAlternative' | 'edit'> {
  /** The name of a figure. Empty for the other parts. */
  readonly label: string;
  /** The commands of an action. Its caution is a part of `text`. */
  readonly step?: Omit<NextStep, 'title' | 'unless'> | undefined;
  readonly table?: Table | undefined;
}

export type TitledPart = keyof typeof titles;

export interface Screen extends Readonly<Record<Part, readonly ScreenLine[]>> {
  readonly outcome: Headline;
  /** The headline with its full stop. */
  readonly sentence: string;
  readonly subject: readonly string[];
  readonly path?: string | undefined;
  readonly diff: readonly Value[];
  /** Only a page has these. */
  readonly keyFigures: readonly KeyFigure<string>[];
  readonly table: Table | undefined;
  /** The parts below the figures that have something to say, in their order. */
  readonly titled: readonly { readonly part: TitledPart; readonly title: string }[];
  /** Says what `--all` adds. Only a first screen has it. */
  readonly footer: string | undefined;
  readonly sections: readonly Section[];
}

/** Returns what is shown of a summary. Only that is worded. */
export function composeScreen(summary: Summary, language: Language, extent: Extent): Screen {
  const { outcome, table, wholeTable } = summary;
  const isWhole = extent === 'all' || extent === 'rest';
  const statements = summary.statements
    .flatMap((one) => one.standsFor?.(isWhole) ?? one)
    .filter(({ isExtra }) => !(isExtra && extent === 'first'))
    .map(
      (one): Statement =>
        extent === 'first' && one.row ? { ...one, ...one.row, part: 'figures', rank: 'vital' } : one,
    );
  const choice = chooseStatements({ ...summary, statements });
  const chosen = choice.ordered.filter(
    (one) => !(isWhole && one.isDigest) && (extent === 'all' || choice.shown.has(one) !== isWhole),
  );
  // The reason is the same on every screen, so further reasons stand under *Why*.
  const partOf = (one: Statement) => (one.part === 'reason' && !choice.shown.has(one) ? 'why' : one.part);
  const steps = withOwnSetup(
    choice.ordered.flatMap(({ step }) => step ?? []),
    extent === 'first' ? 'each' : chosen.flatMap(({ step }) => step ?? []),
  );
  const printed: string[] = [];
  const linesOf = (part: Part) =>
    chosen
      .filter((one) => partOf(one) === part)
      .map((one) => (summary.hasOverview && one.isDigest ? { ...one, isDigest: false } : one))
      .map((one) => {
        const line = lineOf(one, one.step && steps.get(one.step), language, extent, printed);
        printed.push(...(line.step?.commands ?? []));
        return line;
      })
      .filter(({ text }) => text !== '');
  const lines = {
    reason: linesOf('reason'),
    figures: linesOf('figures'),
    why: linesOf('why'),
    todo: linesOf('todo'),
    also: linesOf('also'),
    assumed: linesOf('assumed'),
  };
  const ownTitles = { ...titles, todo: summary.todoTitle ?? titles.todo };
  return {
    ...lines,
    outcome,
    sentence: asSentence(outcome.headline, language),
    subject: summary.subject,
    path: summary.path,
    diff: summary.diff ?? [],
    keyFigures: extent === 'page' ? keyFiguresOf(summary, lines.figures, language) : [],
    table: extent === 'all' ? (wholeTable?.() ?? table) : extent === 'rest' ? wholeTable?.() : table,
    titled: (Object.keys(titles) as TitledPart[])
      .filter((part) => lines[part].length > 0)
      .map((part) => ({ part, title: render(message(ownTitles[part]), language) })),
    footer: extent === 'first' ? footerOf(summary, choice, language) : undefined,
    sections: isWhole ? summary.sections().filter(hasContent) : [],
  };
}

/** Returns the sentences that stand below the headline, as one text. It is empty if there are none. */
export function reasonOf(summary: Summary, language: Language): string {
  return [...chooseStatements(summary).shown]
    .flatMap(({ part, text }) => (part === 'reason' ? worded(text, language) : []))
    .join(punctuation(language).sentence);
}

/** Returns the answer with `outcome.reason`, which the library and the JSON have. */
export function withReason<Result extends { readonly outcome: Headline }>(
  result: Result,
  summary: Summary,
  language: Language,
): Result {
  const reason = reasonOf(summary, language);
  const { status, headline, ...rest } = result.outcome;
  return withFields(result, { outcome: { status, headline, ...(reason && { reason }), ...rest } });
}

/** Adds a full stop to a headline or a clause, unless it ends a sentence already. */
export function asSentence(text: string, language: Language): string {
  return /[.?!…。？！]$/.test(text) ? text : text + punctuation(language).stop;
}

/** Returns the number of each action. An alternative has none, and neither has an only action. */
export function stepNumbers(lines: readonly ScreenLine[]): (number | undefined)[] {
  const steps = lines.filter(({ isAlternative }) => !isAlternative);
  return lines.map((line) => (steps.length > 1 && steps.indexOf(line) + 1) || undefined);
}

/** Returns the text of a line. That of a problem begins with its mark, so that colour is not its only sign. */
export function markedText({ text, status }: ScreenLine, part: Part): string {
  return part === 'also' && status !== undefined ? `${statusMarks[status]} ${text}` : text;
}

function keyFiguresOf({ keyFigures }: Summary, figures: readonly ScreenLine[], language: Language) {
  return (
    keyFigures?.().map((figure) => wordedFigure(figure, language)) ??
    figures.map(({ id, label, text, note, status }) => ({ id, label, value: text, note, status }))
  );
}

function worded(text: Wording, language: Language): string {
  return typeof text === 'string' ? text : render(text, language);
}

/** `earlier` has the commands above this line, so that a placeholder is explained only once. */
function lineOf(
  statement: Statement,
  step: Statement['step'],
  language: Language,
  extent: Extent,
  earlier: readonly string[],
): ScreenLine {
  const { id, topic, rank, isAlternative, edit, status, source, label = '', note, table } = statement;
  const standalone = step && extent === 'first' ? standaloneCommands(step) : undefined;
  const commands = standalone?.commands;
  const fits = commands !== undefined && commands.join('\n').split('\n').length <= maxCommandLines;
  const waits = extent === 'first' && !fits && Boolean(statement.isDigest || step?.commands.length);
  const own = worded(statement.text, language);
  const notes = fits ? [...(standalone?.sentences ?? []), ...placeholderSentences(commands, earlier)] : [];
  // A colon introduces the commands, so it ends the sentence if they are left out or do not follow at once.
  const losesCommands = (extent === 'hover' || waits) && Boolean(step?.commands.length);
  const text = losesCommands || notes.length > 0 ? own.replace(/[:：]$/, punctuation(language).stop) : own;
  // `unless` is a sentence that warns when not to take the step.
  const { unless, ...action } = step ?? { commands: [] };
  const sentences = [text, unless, ...notes, waits ? message(messages.commandsWait) : undefined];
  const isBare = extent === 'first' || extent === 'hover';
  return {
    id,
    topic,
    rank,
    isAlternative,
    edit,
    status,
    source,
    label: worded(label, language),
    text: sentences.flatMap((one) => (one ? worded(one, language) : [])).join(punctuation(language).sentence),
    note: note && worded(note, language),
    step: step && (isBare ? { ...action, setup: [], commands: fits ? commands : [] } : action),
    table: table?.(),
  };
}

/** A table may be costly, so it is read only for a section that has nothing else. */
function hasContent(section: Section): boolean {
  return Boolean(section.text) || Boolean(section.items?.length) || Boolean(section.table?.rows.length);
}

/** Counts what a first screen leaves out. It is undefined if `--all` would add nothing. */
function footerOf(summary: Summary, { ordered, shown, crowdedOut }: ChosenStatements, language: Language) {
  const waiting = ordered.filter((one) => !shown.has(one) && !one.isDigest);
  const counted = (count: number, one: Template, several: Template) =>
    count === 0 ? [] : [message(count === 1 ? one : several, { count })];
  const countOf = (isCounted: (one: Statement) => boolean | undefined) => waiting.filter(isCounted).length;
  const isProblem = (one: Statement) =>
    crowdedOut.has(one) && (one.status === 'failed' || one.status === 'warning');
  const isNote = (one: Statement) => crowdedOut.has(one) && one.part === 'also' && !isProblem(one);
  const contents = [
    ...counted(countOf(isProblem), messages.oneProblem, messages.problems),
    ...counted(countOf(isNote), messages.oneNote, messages.notes),
    ...counted(
      countOf(({ part, isAlternative }) => part === 'todo' && !isAlternative && !summary.hasOverview),
      messages.oneStep,
      messages.steps,
    ),
    // Options that have not been tried cannot be counted.
    ...(waiting.some(({ standsFor }) => standsFor)
      ? [message(messages.everyOption)]
      : counted(
          countOf(({ isAlternative }) => isAlternative),
          messages.oneOption,
          messages.options,
        )),
    ...(summary.more ?? (waiting.length > 0 || summary.wholeTable ? [message(messages.details)] : [])),
    ...counted(
      (summary.assumptionCount ?? 0) + countOf((one) => one.part === 'assumed' && crowdedOut.has(one)),
      messages.oneAssumption,
      messages.assumptions,
    ),
  ];
  return contents.length === 0
    ? undefined
    : render(message(messages.rest, { contents: listOf(contents) }), language);
}
