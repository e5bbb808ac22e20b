import type { TextDocumentContentChangeEvent } from 'vscode-languageserver';

/** The line that the user edited last. */
export interface LastEdit {
  readonly line: number;
  /** The document's text before the user began to edit that line. */
  readonly earlierText: string;
}

/** Returns the last edit once `change` is made to `text`. Of several inserted lines, the first that is not blank counts. */
export function lastEditAfter(
  last: LastEdit | undefined,
  text: string,
  change: TextDocumentContentChangeEvent,
): LastEdit {
  const line =
    'range' in change
      ? change.range.start.line +
        Math.max(
          0,
          linesOf(change.text).findIndex((one) => one.trim() !== ''),
        )
      : firstDifferingLine(text, change.text);
  return line === last?.line ? last : { line, earlierText: text };
}

function linesOf(text: string): string[] {
  return text.split(/\r\n?|\n/);
}

function firstDifferingLine(before: string, after: string): number {
  const [oldLines, newLines] = [linesOf(before), linesOf(after)];
  const line = newLines.findIndex((one, index) => one !== oldLines[index]);
  return line < 0 ? newLines.length - 1 : line;
}
