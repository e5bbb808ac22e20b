import type { Range, TextDocumentContentChangeEvent } from 'vscode-languageserver';

/** The line that the user edited last. */
export interface LastEdit {
  readonly line: number;
  /** The document's text before the user began to edit that line. */
  readonly earlierText: string;
}

/**
 * Returns the last edit once `change` is made to `text`. Of several inserted lines, the first that is not blank counts.
 * For deleted lines, the line above them counts, because the one below may begin another section.
 */
export function lastEditAfter(
  last: LastEdit | undefined,
  text: string,
  change: TextDocumentContentChangeEvent,
): LastEdit {
  const line =
    'range' in change ? changedLine(text, change.range, change.text) : firstDifferingLine(text, change.text);
  return line === last?.line ? last : { line, earlierText: text };
}

function changedLine(before: string, { start, end }: Range, inserted: string): number {
  if (hasText(inserted)) return start.line + linesOf(inserted).findIndex(hasText);
  const lines = linesOf(before);
  const keepsText =
    hasText(lines[start.line]?.slice(0, start.character)) ||
    (start.line === end.line && hasText(lines[end.line]?.slice(end.character)));
  return keepsText ? start.line : lineAbove(lines, start.line);
}

function hasText(text = ''): boolean {
  return text.trim() !== '';
}

function lineAbove(lines: readonly string[], line: number): number {
  return Math.max(0, lines.slice(0, line).findLastIndex(hasText));
}

function linesOf(text: string): string[] {
  return text.split(/\r\n?|\n/);
}

function firstDifferingLine(before: string, after: string): number {
  const [oldLines, newLines] = [linesOf(before), linesOf(after)];
  const line = newLines.findIndex((one, index) => one !== oldLines[index]);
  if (line < 0) return newLines.length - 1;
  const deleted = oldLines.length - newLines.length;
  return deleted > 0 && newLines[line] === oldLines[line + deleted] ? lineAbove(newLines, line) : line;
}
