/** Draws the summary of any answer as Markdown, for hovers, runbooks and pull requests. */

import { type Language, type Template, tr, translate } from '../base/messages/message';
import { punctuation } from '../base/messages/punctuation';
import { sanitize, sanitizeLine } from '../base/messages/sanitize';
import type { NextStep } from '../model/results/next-step';
import { formatOutcome } from '../model/results/outcome';
import { type Cell, type ListItem, type Section, type Summary, type Table, toValue } from './summary';

const messages = {
  next: tr('Next'),
  later: tr('Then'),
};

/**
 * The headline, the figures or the table, the notes and the next steps. With `all`, also the subject and the sections,
 * each folded in a `<details>` element, which a hover cannot show.
 */
export function summaryMarkdown(
  summary: Summary,
  { language, all = false }: { readonly language: Language; readonly all?: boolean },
): string {
  const { outcome, explanation = '', subject, diff = [], figures, table, notes, next, sections } = summary;
  const { colon } = punctuation(language);
  return paragraphs([
    `**${inlineMarkdown(formatOutcome(outcome))}**`,
    inlineMarkdown(explanation),
    all ? inlineMarkdown(subject.join(' · ')) : '',
    codeBlock(
      diff.map(({ text }) => sanitizeLine(text)),
      'diff',
    ),
    // The tables of a hover have no padding.
    table === undefined ? '' : tableMarkdown(table, language, all ? '' : '&emsp;'),
    figures.map((one) => `- ${inlineMarkdown(one.label)}${colon}${cellMarkdown(one, language)}`).join('\n'),
    ...notes.map((note) => cellMarkdown(note, language)),
    ...next.map((step, at) => stepMarkdown(step, at === 0 ? messages.next : messages.later, language)),
    ...(all ? sections.map((section) => sectionMarkdown(section, language)) : []),
  ]);
}

/** One line in which only `code` is markup, so that a name from a file makes no link, picture or table cell. */
export function inlineMarkdown(text: string): string {
  return sanitizeLine(text).replace(/`[^`|]+`|[\\`*_~[\]<>|#]/g, (found) =>
    found.length > 1 ? found : `\\${found}`,
  );
}

/** Lines in a fence that none of them can end. */
export function codeBlock(commands: readonly string[], syntax = 'sh'): string {
  const text = sanitize(commands.join('\n'));
  const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return commands.length === 0 ? '' : `${fence}${syntax}\n${text}\n${fence}`;
}

function paragraphs(texts: readonly string[]): string {
  return texts.filter((text) => text !== '').join('\n\n');
}

function cellMarkdown(cell: Cell, language: Language): string {
  const { text, note } = toValue(cell);
  return inlineMarkdown(note === undefined ? text : text + punctuation(language).remark(note));
}

/** Returns a table. `gap` stands behind each cell. */
export function tableMarkdown({ columns, rows }: Table, language: Language, gap = ''): string {
  const line = (cells: readonly Cell[]) =>
    `| ${cells.map((cell) => cellMarkdown(cell, language)).join(`${gap} | `)} |`;
  return [
    line(columns.map(({ title }) => title)),
    `| ${columns.map(({ align }) => (align === 'right' ? '--:' : ':--')).join(' | ')} |`,
    ...rows.map(line),
  ].join('\n');
}

function stepMarkdown(
  { title, setup = [], commands, unless }: NextStep,
  label: Template,
  language: Language,
): string {
  const { colon, sentence } = punctuation(language);
  const text = unless === undefined ? title : title + sentence + unless;
  return paragraphs([
    `**${translate(label, language)}**${colon}${inlineMarkdown(text)}`,
    codeBlock([...setup, ...commands]),
  ]);
}

function sectionMarkdown({ title, text = '', items = [], table }: Section, language: Language): string {
  const heading = sanitizeLine(title).replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  return paragraphs([
    `<details><summary>${heading}</summary>`,
    inlineMarkdown(text),
    items.flatMap((item) => itemLines(item, '', language)).join('\n'),
    table === undefined ? '' : tableMarkdown(table, language),
    '</details>',
  ]);
}

function itemLines(item: ListItem, indent: string, language: Language): string[] {
  const inner = (toValue(item).items ?? []).flatMap((one) => itemLines(one, `${indent}  `, language));
  return [`${indent}- ${cellMarkdown(item, language)}`, ...inner];
}
