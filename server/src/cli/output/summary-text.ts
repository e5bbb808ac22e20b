/**
 * This module formats the summary of any answer for a terminal. A summary has a head (verdict, main table and
 * figures), notes, next steps, and sections of details that only `--all` shows.
 */

import { formatIn, joinList, punctuation, sanitizeLine, tr, translate } from '#core/base';
import { type NextStep, padEnd, width } from '#core/model';
import {
  type ListItem,
  nextBlock,
  pasteBlocks,
  type Section,
  type Summary,
  toValue,
  withoutDetails,
} from '#core/present';
import { outcomeLine } from '../text/outcome';
import { screen, sentencesOf, wrapFirstParts, wrapParagraph } from '../text/screen';
import { fittedTable, fullTable, withWrappedLastColumn } from '../text/summary-table';
import type { PrintOptions } from './check-text';

const messages = {
  next: tr('Next'),
  later: tr('Then'),
  beforehand: tr('Beforehand'),
  oneStep: tr('1 more step'),
  steps: tr('{count} more steps'),
  commands: tr('the commands'),
  rest: tr('the rest of this answer'),
  allShows: tr('--all shows {contents}.'),
};

/** Lines that belong together. A blank line separates two blocks. */
type Block = readonly string[];

/** The limits on the screen lines for notes. Notes keep `minNoteLines` lines even if fewer next steps fit as a result. */
const [minNoteLines, maxNoteLines] = [3, 8];

/** The first screen lists this many orders, which is two years of quarterly orders. */
const maxOrderRows = 8;

/** The number of lines that a table's rows and the figures below the table share. */
const tableAndFigureLines = 16;

/** Formats a summary to fit one screen, or in full if `all` is true. Only commands may exceed the screen's width. */
export function summaryText(summary: Summary, print: PrintOptions & { readonly all: boolean }): string {
  return joinBlocks(print.all ? allBlocks(summary, print) : oneScreenBlocks(withoutDetails(summary), print));
}

/**
 * Returns the beginning of `summaryText`, without the comparison table. This text can be printed early, because later
 * parts of the result do not change it.
 */
export function summaryHead(
  { comparison: _, ...summary }: Summary,
  print: PrintOptions & { readonly all: boolean },
): string {
  return joinBlocks(headBlocks(print.all ? summary : withoutDetails(summary), print, print.all));
}

function joinBlocks(blocks: readonly Block[]): string {
  const nonEmptyBlocks = blocks.filter((lines) => lines.length > 0);
  return `${nonEmptyBlocks.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

function allBlocks(summary: Summary, print: PrintOptions): Block[] {
  return [
    ...headBlocks(summary, print, true),
    ...(summary.reasons ?? []).map((reason) => reasonLines(reason, print)),
    noteLines(summary, print, Number.POSITIVE_INFINITY),
    summary.next.flatMap((step, index) => stepLines(step, index, print)),
    ...summary.sections.map((section) => sectionLines(section, print)),
  ];
}

/** Fits a summary into one screen. A step's commands are shown all or none, because half of a procedure may do harm. */
function oneScreenBlocks(whole: Summary, print: PrintOptions): Block[] {
  const summary = withRoomForOrders(whole, print);
  const head = headWithReason(summary, print);
  // Reserve the last line for the footer, which says what is left out.
  const freeLines = screen.lines - 1 - heightOf(head);
  const leastNoteLines = Math.max(essentialLineCount(summary), summary.reasons?.length ? 1 : minNoteLines);
  const wholeNotes = noteLines(summary, print, Number.POSITIVE_INFINITY, leastNoteLines);
  const reservedNoteLines = heightOf([wholeNotes.slice(0, leastNoteLines)]);
  const linesByStep = summary.next.map((step, index) => stepLines(step, index, print));
  // The number of steps to show, or -1 for all. The list ends before the first step that does not fit, or before a
  // fallback step: one that is needed only if the failed nodes never come back.
  const shownStepCount = summary.next.findIndex(
    ({ isFallback }, index) =>
      (isFallback && index > 0) ||
      heightOf([linesByStep.slice(0, index + 1).flat()]) > freeLines - reservedNoteLines,
  );
  const [firstStep] = summary.next;
  // If not even the first step fits, show its title without its commands.
  const steps =
    shownStepCount === 0 && firstStep
      ? titleLines(firstStep, print, freeLines - reservedNoteLines - 1)
      : linesByStep.slice(0, shownStepCount < 0 ? undefined : shownStepCount).flat();
  const notes = noteLines(summary, print, freeLines - heightOf([steps]) - 1, maxNoteLines);
  return [...head, notes, steps, footer(summary, shownStepCount < 0 ? undefined : shownStepCount, print)];
}

/** Returns as many sentences of a step's title as fit into `maxLines` lines, without its commands. */
function titleLines({ title }: NextStep, print: PrintOptions, maxLines: number): string[] {
  const sentences = sentencesOf(title);
  const forms = sentences.map((_, index) =>
    stepLines({ title: sentences.slice(0, index + 1).join(''), commands: [] }, 0, print),
  );
  return forms.findLast(({ length }) => length <= maxLines) ?? [];
}

/** Counts the lines of the notes that the first screen must show. */
function essentialLineCount({ notes }: Summary): number {
  return notes.flatMap(({ text, isEssential }) => (isEssential ? wrapParagraph(text) : [])).length;
}

/** Counts the lines of the blocks, including a blank line after each non-empty block. */
function heightOf(blocks: readonly Block[]): number {
  return blocks.reduce((sum, { length }) => sum + (length && length + 1), 0);
}

/** Leaves out the key figures, some notes, the table and the notes of the choices, in that order, until the orders fit. */
function withRoomForOrders(summary: Summary, print: PrintOptions): Summary {
  const { orders, choices } = summary;
  if (orders === undefined) return summary;
  const { comparison: _, ...withoutFigures } = { ...summary, figures: [] };
  const options = choices?.options.map((option) => ({ ...option, note: '' })) ?? [];
  const { table: __, ...withoutTable } = withoutFigures;
  const notes = summary.notes.map((note) => (note.yieldsToTable ? { ...note, isEssential: false } : note));
  const otherLines = 2 + (summary.next.length > 0 ? 2 : 0);
  const fits = (one: Summary) =>
    heightOf(headBlocks(one, print, false)) + Math.max(1, essentialLineCount(one)) + otherLines <=
    screen.lines;
  return (
    [summary, withoutFigures, { ...withoutFigures, notes }, withoutTable].find(fits) ?? {
      ...withoutTable,
      choices: choices && { ...choices, options },
    }
  );
}

/** Returns the head with the first reason, if that fits. The key figures give way to it if necessary. */
function headWithReason(summary: Summary, print: PrintOptions): Block[] {
  const head = headBlocks(summary, print, false);
  const [first] = summary.reasons ?? [];
  if (first === undefined) return head;
  const reason = reasonLines(first, print);
  const subject = [...summary.subject, ...summary.figures.flatMap(({ brief }) => brief ?? [])];
  const shortHead = headBlocks({ ...summary, subject, figures: [] }, print, false);
  // A few notes, the first next step and the footer must still fit.
  const fits = (blocks: readonly Block[], noteCount: number) =>
    heightOf([...blocks, reason]) + noteCount + 2 + (summary.next.length > 0 ? 2 : 0) <= screen.lines;
  if (fits(head, minNoteLines)) return [...head, reason];
  return fits(shortHead, Math.max(1, essentialLineCount(summary))) ? [...shortHead, reason] : head;
}

function reasonLines({ title, text = '', items = [], table }: Section, print: PrintOptions): string[] {
  const paragraphLines = (paragraph: string) =>
    wrapParagraph(paragraph, { indent: 4 }).map((line) => `    ${line}`);
  return [
    `  ${print.style.strong(sanitizeLine(title))}`,
    ...(text === '' ? [] : paragraphLines(text)),
    ...(table ? fullTable(withWrappedLastColumn(table, 4), print).map((line) => `  ${line}`) : []),
    ...items.flatMap((item) => paragraphLines(toValue(item).text)),
  ];
}

/** Returns the head of a summary. `subject` says what the answer is about. `showsAll` lifts all limits on length. */
function headBlocks(
  { outcome, explanation, subject, lead, diff = [], choices, orders, figures, table, comparison }: Summary,
  print: PrintOptions,
  showsAll: boolean,
): Block[] {
  const limited = (limit: number) => (showsAll ? Number.POSITIVE_INFINITY : limit);
  const maxRows = limited(12);
  // The lines not used by the table's rows are divided equally among the figures.
  const linesPerFigure =
    table && Math.floor((tableAndFigureLines - Math.min(maxRows, table.rows.length)) / figures.length);
  const maxLinesPerFigure = limited(Math.min(3, linesPerFigure ?? 2));
  const { style, language } = print;
  const labelWidth = Math.max(0, ...figures.map(({ label }) => width(label)));
  const figureLines = figures.flatMap(({ label, text, note, status }) => {
    const parts = [...sentencesOf(text), ...(note === undefined ? [] : [punctuation(language).remark(note)])];
    const paint = (line: string, index: number) =>
      index === 0 && line.startsWith(text)
        ? style.status(status)(text) + style.faint(line.slice(text.length))
        : style.faint(line);
    return wrapFirstParts(parts, { indent: labelWidth + 4, lines: maxLinesPerFigure }).map(
      (line, index) => `  ${padEnd(index === 0 ? label : '', labelWidth)}  ${paint(line, index)}`,
    );
  });
  const paragraphLines = (text: string | undefined, lines: number) =>
    text ? wrapFirstParts(sentencesOf(text), { indent: 2, lines: limited(lines) }) : [];
  const subjectLines = wrapFirstParts(subject, { indent: 2, lines: limited(2) }, (shown) =>
    shown.join(' · '),
  ).map((line) => `  ${style.faint(line)}`);
  const diffLines = diff.map(({ text, status }) => `  ${style.status(status)(sanitizeLine(text))}`);
  return [
    [
      outcomeLine(outcome, style),
      ...[...paragraphLines(explanation, 3), ...paragraphLines(lead, 4)].map((line) => `  ${line}`),
      ...(subject.length > 0 ? subjectLines : []),
    ],
    diffLines,
    choices === undefined ? [] : choiceLines(choices, print),
    orders ? fittedTable(orders, print, limited(maxOrderRows)) : [],
    table ? fittedTable(table, print, maxRows) : [],
    figureLines,
    comparison ? fittedTable(comparison, print, maxRows) : [],
  ];
}

/** Returns at most `maxLines` lines. No note begins after `enoughLines`, and the last may leave sentences to `--all`. */
function noteLines(
  { notes }: Summary,
  { style }: PrintOptions,
  maxLines: number,
  enoughLines = maxLines,
): string[] {
  const lines: string[] = [];
  for (const { text, status } of notes) {
    if (lines.length >= enoughLines) break;
    const freeLines = maxLines - lines.length;
    const whole = wrapParagraph(text);
    const fitsWhole = whole.length <= freeLines;
    const shown = fitsWhole ? whole : wrapFirstParts(sentencesOf(text), { lines: freeLines });
    if (shown.length <= freeLines) lines.push(...shown.map(style.status(status)));
    if (!fitsWhole) break;
  }
  return lines;
}

function stepLines(
  { title, setup = [], commands, unless, when }: NextStep,
  index: number,
  { style, language }: PrintOptions,
): string[] {
  const name = messages[when === 'beforehand' ? when : index === 0 ? 'next' : 'later'];
  const label = translate(name, language) + punctuation(language).colon;
  // `unless` is a sentence that warns when not to take the step.
  const sentences = [title, ...(unless === undefined ? [] : [unless])].join(punctuation(language).sentence);
  const [first = '', ...rest] = wrapParagraph(label + sentences);
  return [
    style.strong(label) + first.slice(label.length),
    ...rest,
    ...pasteBlocks([...setup, ...commands]).flatMap((block, blockIndex) => [
      ...(blockIndex === 0 ? [] : [style.faint(translate(nextBlock, language))]),
      // Indent the commands, except those with a here-document, whose closing `EOF` must start its line.
      ...block
        .flatMap((command) =>
          command.split('\n').map((line) => (command.endsWith('\nEOF') ? line : `  ${line}`)),
        )
        .map(sanitizeLine),
    ]),
  ];
}

/**
 * Returns the line that says what `--all` adds. `shownStepCount` is the number of steps that fitted, or undefined if
 * all did.
 */
function footer(
  { next, sections }: Summary,
  shownStepCount: number | undefined,
  { style, language }: PrintOptions,
): string[] {
  const format = formatIn(language);
  const hiddenStepCount = shownStepCount === undefined ? 0 : next.length - Math.max(1, shownStepCount);
  const parts = [
    ...(shownStepCount === 0 ? [format(messages.commands)] : []),
    ...(hiddenStepCount === 0
      ? []
      : [format(hiddenStepCount === 1 ? messages.oneStep : messages.steps, { count: hiddenStepCount })]),
    ...new Set(sections.flatMap(({ contents }) => contents ?? [])),
  ];
  const paint = shownStepCount === undefined ? style.faint : style.strong;
  const sentenceOf = (shown: readonly string[]) => {
    const isComplete = parts.length > 0 && shown.length === parts.length;
    const contents = joinList(isComplete ? shown : [...shown, format(messages.rest)], language);
    return format(messages.allShows, { contents });
  };
  return wrapFirstParts(parts, { lines: 1 }, sentenceOf).map(paint);
}

function sectionLines({ title, text, items = [], table }: Section, print: PrintOptions): string[] {
  return [
    print.style.strong(sanitizeLine(title)),
    ...(text ? wrapParagraph(text, { indent: 2 }).map((line) => `  ${line}`) : []),
    ...items.flatMap((item) => itemLines(item, 1, print)),
    ...(table ? fullTable(table, print) : []),
  ];
}

/** Formats a list item and its children. Items are not wrapped, so that `grep` finds them. */
function itemLines(item: ListItem, depth: number, print: PrintOptions): string[] {
  const { text, status, items = [] } = toValue(item);
  const bullet = status === undefined ? '- ' : '';
  return [
    '  '.repeat(depth) + bullet + print.style.status(status)(sanitizeLine(text)),
    ...items.flatMap((child) => itemLines(child, depth + 1, print)),
  ];
}

/** Numbers the choices. Each has its facts at the end of its line if they fit there, and its note on the next line. */
function choiceLines({ title, options }: NonNullable<Summary['choices']>, { style }: PrintOptions): string[] {
  const indent = 5;
  const titleWidth = Math.max(...options.map((option) => width(option.title)));
  const lines = options.flatMap((option, index) => {
    const facts = option.facts.join(' · ');
    const row = `${padEnd(option.title, titleWidth)}  ${facts}`.trimEnd();
    const [first, ...rest] =
      indent + width(row) <= screen.columns ? [row] : wrapParagraph(`${option.title} · ${facts}`, { indent });
    const below = [...rest, ...wrapParagraph(option.note, { indent }).filter(Boolean).map(style.faint)];
    return [`  ${index + 1}  ${first}`, ...below.map((line) => ' '.repeat(indent) + line)];
  });
  return [`  ${style.faint(title)}`, ...lines];
}
