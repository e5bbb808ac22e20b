/** Renders the summary of any answer as Markdown, for hovers, runbooks and pull requests. */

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
 * Renders the headline, table, figures, notes and next steps. `all` adds the subject and the sections. Each section
 * is folded in a `<details>` element, which a hover cannot show.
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
    // Tables in a hover have no cell padding, so add a gap.
    table === undefined ? '' : tableMarkdown(table, language, all ? '' : '&emsp;'),
    figures.map((one) => `- ${inlineMarkdown(one.label)}${colon}${cellMarkdown(one, language)}`).join('\n'),
    ...notes.map((note) => cellMarkdown(note, language)),
    ...next.map((step, at) => stepMarkdown(step, at === 0 ? messages.next : messages.later, language)),
    ...(all ? sections.map((section) => sectionMarkdown(section, language)) : []),
  ]);
}

/** Escapes a text to one line in which only `code` is markup, so that a name from a file cannot inject Markdown. */
export function inlineMarkdown(text: string): string {
  return sanitizeLine(text).replace(/`[^`|]+`|[\\`*_~[\]<>|#]/g, (found) =>
    found.length > 1 ? found : `\\${found}`,
  );
}

/** Returns the lines as a code block. The fence is longer than any run of backticks in them. */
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

/** Renders a table. `gap` is added before each separator between cells. */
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
