/** Renders the summary of any answer as Markdown, for hovers, runbooks and pull requests. */

import { nextBlock, pasteBlocks } from '../answers/actions/questions';
import { type Language, translate } from '../base/messages/message';
import { punctuation } from '../base/messages/punctuation';
import { sanitize, sanitizeLine } from '../base/messages/sanitize';
import { formatOutcome } from '../model/results/outcome';
import { composeScreen, markedText, type ScreenLine, stepNumbers, type TitledPart } from './screen';
import { type Cell, type ListItem, type Section, type Summary, type Table, toValue } from './summary';

/**
 * Renders a summary. `hover` gives the first screen. `all` adds the cluster's name, every statement and the sections,
 * whose `<details>` elements a hover cannot show.
 */
export function summaryMarkdown(
  summary: Summary,
  language: Language,
  extent: 'hover' | 'page' | 'all',
): string {
  return joinParagraphs(summaryParagraphs(summary, language, extent));
}

/** Returns the parts of `summaryMarkdown`. The first is the headline, and no title is parted from its statements. */
export function summaryParagraphs(
  summary: Summary,
  language: Language,
  extent: 'hover' | 'page' | 'all',
): string[] {
  const screen = composeScreen(summary, language, extent);
  const { outcome, sentence, reason, subject, diff, table, figures, titled, sections } = screen;
  // The tables of a hover have no cell padding, so a gap is added.
  const gap = extent === 'hover' ? '&emsp;' : '';
  const { colon } = punctuation(language);
  const belowText = ({ table: own, step }: ScreenLine) => [
    own ? tableMarkdown(own, language, gap) : '',
    commandsMarkdown([...(step?.setup ?? []), ...(step?.commands ?? [])], language),
  ];
  const partMarkdown = (part: TitledPart) => {
    const lines = screen[part];
    const numbers = stepNumbers(lines);
    // A code block stands outside the list, so that it is copied without indentation.
    return lines.flatMap((line, index) => {
      const marker = part !== 'todo' ? '- ' : numbers[index] ? `${numbers[index]}. ` : '';
      return [marker + inlineMarkdown(markedText(line, part)), ...belowText(line)];
    });
  };
  return [
    `**${inlineMarkdown(formatOutcome({ ...outcome, headline: sentence }))}**`,
    ...reason.map((line) => joinParagraphs([inlineMarkdown(line.text), ...belowText(line)])),
    extent === 'all' ? inlineMarkdown(subject.join(' · ')) : '',
    codeBlock(
      diff.map(({ text }) => sanitizeLine(text)),
      'diff',
    ),
    table === undefined ? '' : tableMarkdown(table, language, gap),
    figures
      .map((figure) => `- ${inlineMarkdown(figure.label)}${colon}${cellMarkdown(figure, language)}`)
      .join('\n'),
    ...titled.map(({ part, title }) =>
      joinParagraphs([`**${inlineMarkdown(title)}**`, ...partMarkdown(part)]),
    ),
    ...sections.map((section) => sectionMarkdown(section, language)),
  ]
    .filter((paragraph) => paragraph !== '')
    .map((paragraph) => withNamesAsText(paragraph, [...subject, ...(summary.names ?? [])]));
}

/** Matches a code span of a message. It stands apart from words, unlike the backticks within a name. */
const codeSpan = /(?<![\w`\\])`(?! )[^`|\n]+(?<! )`(?![\w`])/g;
const markup = /[\\`*_~[\]<>|#]|&(?=#?\w+;)/g;
const codeSpanOrMarkup = new RegExp(`${codeSpan.source}|${markup.source}`, 'g');
const codeBlockOrSpan = new RegExp(String.raw`^(\x60{3,})[^]*?^\1$|${codeSpan.source}`, 'gm');

/**
 * Returns a text as one line of Markdown. Code spans in backticks are kept and all other markup is escaped, so that a
 * name from a file cannot inject Markdown.
 */
export function inlineMarkdown(text: string): string {
  return sanitizeLine(text).replace(codeSpanOrMarkup, (match) => (match.length > 1 ? match : `\\${match}`));
}

/** Escapes the code spans that are parts of these names. `inlineMarkdown` cannot tell them from those of a message. */
export function withNamesAsText(markdown: string, names: readonly string[]): string {
  return markdown.replace(codeBlockOrSpan, (code) =>
    names.some((name) => name.includes(code)) ? code.replace(markup, '\\$&') : code,
  );
}

/** Returns the lines as a code block. The fence is longer than any run of backticks in them. */
export function codeBlock(lines: readonly string[], syntax = 'sh'): string {
  const text = sanitize(lines.join('\n'));
  const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return lines.length === 0 ? '' : `${fence}${syntax}\n${text}\n${fence}`;
}

/** Returns commands as code blocks that can each be pasted at once. */
export function commandsMarkdown(commands: readonly string[], language: Language): string {
  return pasteBlocks(commands)
    .map((block) => codeBlock(block))
    .join(`\n\n${translate(nextBlock, language)}\n\n`);
}

function joinParagraphs(texts: readonly string[]): string {
  return texts.filter((text) => text !== '').join('\n\n');
}

function cellMarkdown(cell: Cell, language: Language): string {
  const { text, note, isStrong } = toValue(cell);
  const markdown = inlineMarkdown(note === undefined ? text : text + punctuation(language).remark(note));
  return isStrong && markdown !== '' ? `**${markdown}**` : markdown;
}

/** Renders a table. `gap` is added before each separator between cells. */
export function tableMarkdown({ columns, rows }: Table, language: Language, gap = ''): string {
  const rowMarkdown = (cells: readonly Cell[]) =>
    `| ${cells.map((cell) => cellMarkdown(cell, language)).join(`${gap} | `)} |`;
  return [
    rowMarkdown(columns.map(({ title }) => title)),
    `| ${columns.map(({ align }) => (align === 'right' ? '--:' : ':--')).join(' | ')} |`,
    ...rows.map(rowMarkdown),
  ].join('\n');
}

/** Renders a section that is not folded. `gap` is as for `tableMarkdown`. */
export function reasonMarkdown(
  { title, text = '', items = [], table }: Section,
  language: Language,
  gap = '',
): string {
  return joinParagraphs([
    `**${inlineMarkdown(title)}**`,
    inlineMarkdown(text),
    table === undefined ? '' : tableMarkdown(table, language, gap),
    ...items.map((item) => cellMarkdown(item, language)),
  ]);
}

function sectionMarkdown({ title, text = '', items = [], table }: Section, language: Language): string {
  const heading = sanitizeLine(title).replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  return joinParagraphs([
    `<details><summary>${heading}</summary>`,
    inlineMarkdown(text),
    items.flatMap((item) => itemLines(item, '', language)).join('\n'),
    table === undefined ? '' : tableMarkdown(table, language),
    '</details>',
  ]);
}

function itemLines(item: ListItem, indent: string, language: Language): string[] {
  const nestedLines = (toValue(item).items ?? []).flatMap((child) =>
    itemLines(child, `${indent}  `, language),
  );
  return [`${indent}- ${cellMarkdown(item, language)}`, ...nestedLines];
}
