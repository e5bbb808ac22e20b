/** Renders the summary of any answer as Markdown, for hovers, runbooks and pull requests. */

import { nextBlock, pasteBlocks } from '../answers/actions/questions';
import { type Language, type Template, tr, translate } from '../base/messages/message';
import { punctuation } from '../base/messages/punctuation';
import { sanitize, sanitizeLine } from '../base/messages/sanitize';
import type { NextStep } from '../model/results/next-step';
import { formatOutcome } from '../model/results/outcome';
import { withoutDetails } from './first-screen';
import { type Cell, type ListItem, type Section, type Summary, type Table, toValue } from './summary';

const messages = {
  next: tr('Next'),
  later: tr('Then'),
};

/**
 * Renders the headline, table, figures, notes and next steps. `showsAll` adds the cluster's name and the detail
 * sections. Do not set it for a hover, which cannot show the sections' `<details>` elements.
 */
export function summaryMarkdown(
  summary: Summary,
  { language, showsAll = false }: { readonly language: Language; readonly showsAll?: boolean },
): string {
  const shown = showsAll ? summary : withoutDetails(summary);
  const { outcome, explanation = '', subject, diff = [], figures, table, notes, next, sections } = shown;
  const { colon } = punctuation(language);
  return joinParagraphs([
    `**${inlineMarkdown(formatOutcome(outcome))}**`,
    inlineMarkdown(explanation),
    showsAll ? inlineMarkdown(subject.join(' · ')) : '',
    codeBlock(
      diff.map(({ text }) => sanitizeLine(text)),
      'diff',
    ),
    // Without `showsAll`, the Markdown may be shown in a hover. Tables have no cell padding there, so a gap is added.
    table === undefined ? '' : tableMarkdown(table, language, showsAll ? '' : '&emsp;'),
    figures
      .map((figure) => `- ${inlineMarkdown(figure.label)}${colon}${cellMarkdown(figure, language)}`)
      .join('\n'),
    ...(shown.reasons ?? []).map((reason) => reasonMarkdown(reason, language, showsAll ? '' : '&emsp;')),
    ...notes.map((note) => cellMarkdown(note, language)),
    ...next.map((step, index) => stepMarkdown(step, index === 0 ? messages.next : messages.later, language)),
    ...(showsAll ? sections.map((section) => sectionMarkdown(section, language)) : []),
  ]);
}

/**
 * Returns a text as one line of Markdown. Code spans in backticks are kept and all other markup is escaped, so that a
 * name from a file cannot inject Markdown.
 */
export function inlineMarkdown(text: string): string {
  return sanitizeLine(text).replace(/`[^`|]+`|[\\`*_~[\]<>|#]/g, (match) =>
    match.length > 1 ? match : `\\${match}`,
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

function stepMarkdown(
  { title, setup = [], commands, unless }: NextStep,
  label: Template,
  language: Language,
): string {
  const { colon, sentence: sentenceSeparator } = punctuation(language);
  // `unless` is a sentence that says when not to take the step.
  const text = unless === undefined ? title : title + sentenceSeparator + unless;
  return joinParagraphs([
    `**${translate(label, language)}**${colon}${inlineMarkdown(text)}`,
    commandsMarkdown([...setup, ...commands], language),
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
