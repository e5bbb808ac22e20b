/** Draws the screen of any answer in a terminal. Only commands may exceed the screen's width. */

import { formatIn, punctuation, sanitizeLine, tr, translate } from '#core/base';
import { padEnd, width } from '#core/model';
import {
  composeScreen,
  type ListItem,
  markedText,
  nextBlock,
  pasteBlocks,
  type Screen,
  type ScreenLine,
  type Section,
  type Summary,
  stepNumbers,
  type TitledPart,
  toValue,
} from '#core/present';
import { isKustomization } from '#core/workspace';
import { outcomeLine } from '../text/outcome';
import { screen as terminal, wrapParagraph } from '../text/screen';
import { fittedTable, fullTable } from '../text/summary-table';
import type { PrintOptions } from './check-text';

const aboutFile = tr('This answer is about the cluster in {path}.');
const aboutOverlay = tr('This answer is about what {path} renders.');

/** Lines that belong together. A blank line separates two blocks. */
type Block = readonly string[];

/** With `namesSubject`, a first screen says which file it is about. */
type Options = PrintOptions & { readonly all: boolean; readonly namesSubject?: boolean };

/** Formats the first screen of a summary, or all of it. */
export function summaryText(summary: Summary, print: Options): string {
  const screen = composeScreen(summary, print.language, print.all ? 'all' : 'first');
  return joinBlocks([
    ...headBlocks(screen, print),
    ...screen.titled.map(({ part, title }) => [print.style.strong(title), ...partLines(screen, part, print)]),
    ...screen.sections.map((section, index) => sectionLines(section, screen.sections[index - 1], print)),
    wrapParagraph(screen.footer ?? '').flatMap((line) => (line ? print.style.faint(line) : [])),
  ]);
}

/** Returns the beginning of `summaryText`: the headline, its reason and the figures. */
export function summaryHead(summary: Summary, print: Options): string {
  const screen = composeScreen(
    { ...summary, sections: () => [] },
    print.language,
    print.all ? 'all' : 'first',
  );
  return joinBlocks(headBlocks(screen, print));
}

function joinBlocks(blocks: readonly Block[]): string {
  const nonEmptyBlocks = blocks.filter((lines) => lines.length > 0);
  return `${nonEmptyBlocks.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

function headBlocks(screen: Screen, print: Options): Block[] {
  const { outcome, sentence, reason, subject, path, diff, table, figures } = screen;
  const { style } = print;
  // No file shows an overlay's cluster, so the reader must learn that its patches are applied.
  const isOverlay = path !== undefined && isKustomization(path);
  const firstSubject =
    path === undefined
      ? subject.join(' · ')
      : formatIn(print.language)(isOverlay ? aboutOverlay : aboutFile, { path });
  const about = print.all ? subject.join(' · ') : (print.namesSubject || isOverlay) && firstSubject;
  return [
    [
      outcomeLine({ ...outcome, headline: sentence }, style),
      ...reason.flatMap((line) => [...indented(line.text, '  '), ...belowText(line, 2, print)]),
      ...(about ? indented(about, '  ').map(style.faint) : []),
    ],
    diff.map(({ text, status }) => `  ${style.status(status)(sanitizeLine(text))}`),
    table ? fittedTable(table, print) : [],
    figureLines(figures, print),
  ];
}

/** Wraps a text behind `prefix`. Its further lines begin in the same column, or `hang` columns later. */
function indented(text: string, prefix: string, hang = 0): string[] {
  const [first = ''] = wrapParagraph(text, { indent: width(prefix) });
  const indent = width(prefix) + hang;
  const rest = sanitizeLine(text).slice(first.length).trimStart();
  return [
    prefix + first,
    ...(rest ? wrapParagraph(rest, { indent }) : []).map((line) => ' '.repeat(indent) + line),
  ];
}

function figureLines(figures: readonly ScreenLine[], { style, language }: PrintOptions): string[] {
  const labelWidth = Math.max(0, ...figures.map(({ label }) => width(label)));
  return figures.flatMap(({ label, text, note, status }) => {
    const whole = note === undefined ? text : text + punctuation(language).remark(note);
    return wrapParagraph(whole, { indent: labelWidth + 4 }).map(
      (line, index) => `  ${padEnd(index === 0 ? label : '', labelWidth)}  ${style.status(status)(line)}`,
    );
  });
}

function partLines(screen: Screen, part: TitledPart, print: PrintOptions): string[] {
  const lines = screen[part];
  const numbers = part === 'todo' ? stepNumbers(lines) : [];
  const indent = numbers.some(Boolean) ? Math.max(5, String(lines.length).length + 3) : 2;
  return lines.flatMap((line, index) => {
    const prefix = padEnd(`  ${numbers[index] ?? ''}`, indent);
    // Without numbers, only the hanging indent shows where the next statement begins.
    const text = indented(markedText(line, part), prefix, numbers[index] ? 0 : 2);
    return [...text.map(print.style.status(line.status)), ...belowText(line, indent, print)];
  });
}

/** Returns the table and the commands of a statement. */
function belowText({ table, step }: ScreenLine, indent: number, print: PrintOptions): string[] {
  const margin = ' '.repeat(indent);
  const rows = table ? fittedTable(table, print, terminal.columns - indent) : [];
  const commands = pasteBlocks([...(step?.setup ?? []), ...(step?.commands ?? [])]).flatMap(
    (block, index) => [
      ...(index === 0 ? [] : [margin + print.style.faint(translate(nextBlock, print.language))]),
      // Indent the commands, except those with a here-document, whose closing `EOF` must start its line.
      ...block
        .flatMap((command) =>
          command.split('\n').map((line) => (command.endsWith('\nEOF') ? line : margin + line)),
        )
        .map(sanitizeLine),
    ],
  );
  return [...rows.map((row) => margin + row), ...commands];
}

/** The first section of a group also has the group's title. A section with that same title needs no other. */
function sectionLines(section: Section, before: Section | undefined, print: PrintOptions): string[] {
  const { title, group, text, items = [], table } = section;
  const heading = (words: string) => print.style.strong(sanitizeLine(words));
  const opensGroup = group !== undefined && group !== before?.group;
  const hasTitle = !opensGroup || title !== group;
  const margin = group !== undefined && hasTitle ? '  ' : '';
  const columns = terminal.columns - margin.length;
  const lines = [
    ...(hasTitle ? [heading(title)] : []),
    ...(text ? wrapParagraph(text, { indent: margin.length + 2 }).map((line) => `  ${line}`) : []),
    ...items.flatMap((item) => itemLines(item, '  ', columns, print)),
    ...(table === undefined ? [] : group ? fittedTable(table, print, columns) : fullTable(table, print)),
  ];
  return [...(opensGroup ? [heading(group)] : []), ...lines.map((line) => margin + line)];
}

/** Formats a list item and its children. */
function itemLines(item: ListItem, margin: string, columns: number, print: PrintOptions): string[] {
  const { text, status, items = [] } = toValue(item);
  const bullet = status === undefined ? '- ' : '';
  return [
    ...sentenceLines(sanitizeLine(text), columns - margin.length - 2).map(
      (line, index) => margin + (index === 0 ? bullet : '  ') + print.style.status(status)(line),
    ),
    ...items.flatMap((child) => itemLines(child, `${margin}  `, columns, print)),
  ];
}

/** Breaks a long text only between its sentences, so that `grep` finds each of them and a command stays whole. */
function sentenceLines(text: string, columns: number): string[] {
  const lines: string[] = [];
  // A stop inside backticks ends no sentence.
  for (const sentence of text.split(/(?<=\S\. |。)(?=(?:[^`]*`[^`]*`)*[^`]*$)/u)) {
    const last = lines.at(-1);
    if (last !== undefined && width(last + sentence.trimEnd()) <= columns)
      lines[lines.length - 1] += sentence;
    else lines.push(sentence);
  }
  return lines.map((line) => line.trimEnd());
}
