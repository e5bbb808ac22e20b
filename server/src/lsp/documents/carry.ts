import type { Position, Range, TextDocumentContentChangeEvent } from 'vscode-languageserver';
import { isBefore } from '../convert';

/**
 * Returns where a range is after the given LSP changes, so that the old text need not be kept. Returns undefined if a
 * change overlaps the range or replaces the whole text.
 */
export function moveRangeThroughEdits(
  range: Range,
  changes: readonly TextDocumentContentChangeEvent[],
): Range | undefined {
  let { start, end } = range;
  for (const change of changes) {
    if (!('range' in change)) return undefined;
    if (isBefore(end, change.range.start)) continue;
    if (isBefore(start, change.range.end)) return undefined;
    start = shift(start, change.range, change.text);
    end = shift(end, change.range, change.text);
  }
  return { start, end };
}

/** Returns where `position` is after an edit. It must be at or after the end of the replaced range. */
function shift(position: Position, replaced: Range, text: string): Position {
  const insertedLines = text.split(/\r\n|\r|\n/);
  const lastInsertedLine = insertedLines[insertedLines.length - 1] ?? '';
  const line = position.line + insertedLines.length - 1 - (replaced.end.line - replaced.start.line);
  if (position.line !== replaced.end.line) return { line, character: position.character };
  const insertStartCharacter = insertedLines.length === 1 ? replaced.start.character : 0;
  return {
    line,
    character: insertStartCharacter + lastInsertedLine.length + position.character - replaced.end.character,
  };
}
