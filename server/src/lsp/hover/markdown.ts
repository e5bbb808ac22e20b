import type { MarkupContent } from 'vscode-languageserver';
import { sanitizeLine } from '#core/base';
import { padEnd, width } from '#core/model';

/** Escapes a text for Markdown, so that names from a user's file are shown literally. */
export function asLiteralMarkdown(text: string): string {
  return sanitizeLine(text)
    .replace(/[\\`*_[\]<>|#]/g, '\\$&')
    .replace(/\s+/g, ' ');
}

/** Returns our own Markdown in the format that the client prefers. */
export function markupOf(markdown: string, isPlain: boolean): MarkupContent {
  if (!isPlain) return { kind: 'markdown', value: markdown };
  // The split gives the text before a code block, its fence, and its code, which stays as it is.
  const parts = markdown.split(/^(`{3,})\w*\n([\s\S]*?)\n\1$/m);
  const value = parts.map((part, index) => [plainText(part), '', part][index % 3]).join('');
  return { kind: 'plaintext', value };
}

function plainText(markdown: string): string {
  return markdown
    .replace(/^#+ /gm, '')
    .replace(/^(\|.*\|(?:\n\|.*\|)*)$|^.+$/gm, (line, table?: string) =>
      table ? plainTable(table) : plainLine(line),
    )
    .replace(/ +$/gm, '');
}

/** Removes the marks within a line. An escaped character and the text of a code span stay. */
function plainLine(markdown: string): string {
  return markdown.replace(
    /\\([^A-Za-z0-9\s])|`([^`]+)`|\[((?:\\.|[^\\\]])*)\]\(([^)\s]*)\)|\*+|&emsp;/g,
    (_, escaped?: string, code?: string, label?: string, target?: string) =>
      label === undefined ? (escaped ?? code ?? '') : `${plainLine(label)} (${target})`,
  );
}

/** Aligns the columns of a table with spaces. */
function plainTable(table: string): string {
  const rows = table
    .split('\n')
    .filter((row) => !/^[-:| ]+$/.test(row))
    .map((row) =>
      row
        .split(/(?<!\\)\|/)
        .slice(1, -1)
        .map((cell) => plainLine(cell).trim()),
    );
  const widthOf = (column: number) => Math.max(...rows.map((row) => width(row[column] ?? '')));
  return rows.map((row) => row.map((cell, column) => padEnd(cell, widthOf(column))).join('  ')).join('\n');
}
