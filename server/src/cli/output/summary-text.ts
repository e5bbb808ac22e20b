/** This module formats the summary of any answer for a terminal. */

import { formatIn, joinList, punctuation, sanitizeLine, tr, translate } from '#core/base';
import { type NextStep, padEnd, width } from '#core/model';
import { type ListItem, type Section, type Summary, toValue } from '#core/present';
import { outcomeLine } from '../text/outcome';
import { paragraph, screen } from '../text/screen';
import { fittedTable, fullTable } from '../text/summary-table';
import type { Print } from './check-text';

const messages = {
  next: tr('Next'),
  later: tr('Then'),
  oneStep: tr('1 more step'),
  steps: tr('{count} more steps'),
  commands: tr('the commands'),
  rest: tr('the rest of this answer'),
  all: tr('--all shows {contents}.'),
};

type Block = readonly string[];

/** The number of screen lines for notes. `notesLeast` lines are reserved even if the steps need them. */
const [notesLeast, notesMost] = [3, 8];

/** The number of lines that a table's rows and the figures below the table share. */
const bodyLines = 16;

/** Formats a summary to fit one screen, or in full if `all` is true. Only commands may exceed the screen's width. */
export function summaryText(summary: Summary, print: Print & { readonly all: boolean }): string {
  return textOf(print.all ? everything(summary, print) : oneScreen(summary, print));
}

/** Returns the beginning of `summaryText` up to the main table. Later parts of the result do not change this text. */
export function summaryHead(
  { comparison: _, ...summary }: Summary,
  print: Print & { readonly all: boolean },
): string {
  return textOf(top(summary, print, print.all));
}

function textOf(blocks: readonly Block[]): string {
  const shown = blocks.filter((lines) => lines.length > 0);
  return `${shown.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

function everything(summary: Summary, print: Print): Block[] {
  return [
    ...top(summary, print, true),
    noteLines(summary, print, Number.POSITIVE_INFINITY),
    summary.next.flatMap((step, at) => stepLines(step, at, print)),
    ...summary.sections.map((section) => sectionLines(section, print)),
  ];
}

/** Fits a summary into one screen. A step's commands are shown all or none, because half of a procedure may do harm. */
function oneScreen(summary: Summary, print: Print): Block[] {
  const head = top(summary, print, false);
  const size = (blocks: readonly Block[]) =>
    blocks.reduce((sum, { length }) => sum + (length && length + 1), 0);
  // Reserve the last line for the footer, which says what is left out.
  const room = screen.lines - 1 - size(head);
  const kept = size([noteLines(summary, print, notesLeast)]);
  const all = summary.next.map((step, at) => stepLines(step, at, print));
  const count = summary.next.findIndex(
    ({ isFallback }, at) => (isFallback && at > 0) || size([all.slice(0, at + 1).flat()]) > room - kept,
  );
  const [first] = summary.next;
  const steps =
    count === 0 && first
      ? stepLines({ title: first.title, commands: [] }, 0, print).slice(0, room - kept - 1)
      : all.slice(0, count < 0 ? undefined : count).flat();
  const notes = noteLines(summary, print, Math.min(notesMost, room - size([steps]) - 1));
  return [...head, notes, steps, footer(summary, count < 0 ? undefined : count, print)];
}

function top(
  { outcome, explanation, subject, diff = [], figures, table, comparison }: Summary,
  print: Print,
  isWhole: boolean,
): Block[] {
  const rowsMost = isWhole ? Number.POSITIVE_INFINITY : 12;
  // Below a table, the figures share the lines that its rows leave.
  const left = table && Math.floor((bodyLines - Math.min(rowsMost, table.rows.length)) / figures.length);
  const figureLines = isWhole ? Number.POSITIVE_INFINITY : Math.min(3, left ?? 2);
  const { style, language } = print;
  const labels = Math.max(0, ...figures.map(({ label }) => width(label)));
  const lines = figures.flatMap(({ label, text, note, status }) => {
    const whole = note === undefined ? text : text + punctuation(language).remark(note);
    const paint = (line: string, at: number) =>
      at === 0 && line.startsWith(text)
        ? style.status(status)(text) + style.faint(line.slice(text.length))
        : style.faint(line);
    return paragraph(whole, { indent: labels + 4, lines: figureLines }).map(
      (line, at) => `  ${padEnd(at === 0 ? label : '', labels)}  ${paint(line, at)}`,
    );
  });
  const why =
    explanation === undefined ? [] : paragraph(explanation, { indent: 2, lines: isWhole ? rowsMost : 2 });
  const about = paragraph(subject.join(' · '), { indent: 2, lines: 1 }).map(
    (line) => `  ${style.faint(line)}`,
  );
  const changes = diff.map(({ text, status }) => `  ${style.status(status)(sanitizeLine(text))}`);
  return [
    [outcomeLine(outcome, style), ...why.map((line) => `  ${line}`), ...about],
    changes,
    table ? fittedTable(table, print, rowsMost) : [],
    lines,
    comparison ? fittedTable(comparison, print, rowsMost) : [],
  ];
}

function noteLines({ notes }: Summary, { style }: Print, most: number): string[] {
  const lines: string[] = [];
  for (const { text, status } of notes)
    lines.push(...paragraph(text, { lines: most - lines.length }).map(style.status(status)));
  return lines;
}

function stepLines(
  { title, setup = [], commands, unless }: NextStep,
  at: number,
  { style, language }: Print,
): string[] {
  const label = translate(at === 0 ? messages.next : messages.later, language) + punctuation(language).colon;
  const sentences = [title, ...(unless === undefined ? [] : [unless])].join(punctuation(language).sentence);
  const [first = '', ...rest] = paragraph(label + sentences);
  return [
    style.strong(label) + first.slice(label.length),
    ...rest,
    // The end of a here-document must start its line.
    ...[...setup, ...commands]
      .flatMap((command) =>
        command.split('\n').map((line) => (command.endsWith('\nEOF') ? line : `  ${line}`)),
      )
      .map(sanitizeLine),
  ];
}

/** Returns the line that says what `--all` adds. `shown` is the number of steps that fitted, or undefined if all did. */
function footer(
  { next, sections }: Summary,
  shown: number | undefined,
  { style, language }: Print,
): string[] {
  const format = formatIn(language);
  const count = shown === undefined ? 0 : next.length - Math.max(1, shown);
  const parts = [
    ...(shown === 0 ? [format(messages.commands)] : []),
    ...(count === 0 ? [] : [format(count === 1 ? messages.oneStep : messages.steps, { count })]),
    ...new Set(sections.flatMap(({ contents }) => contents ?? [])),
  ];
  const contents = joinList(parts, language) || format(messages.rest);
  const paint = shown === undefined ? style.faint : style.strong;
  return paragraph(format(messages.all, { contents }), { lines: 1 }).map(paint);
}

function sectionLines({ title, text, items = [], table }: Section, print: Print): string[] {
  return [
    print.style.strong(sanitizeLine(title)),
    ...(text ? paragraph(text, { indent: 2 }).map((line) => `  ${line}`) : []),
    ...items.flatMap((item) => itemLines(item, 1, print)),
    ...(table ? fullTable(table, print) : []),
  ];
}

/** Formats a list item and its children. Items are not wrapped, so that `grep` finds them. */
function itemLines(item: ListItem, depth: number, print: Print): string[] {
  const { text, status, items = [] } = toValue(item);
  const bullet = status === undefined ? '- ' : '';
  return [
    '  '.repeat(depth) + bullet + print.style.status(status)(sanitizeLine(text)),
    ...items.flatMap((inner) => itemLines(inner, depth + 1, print)),
  ];
}
