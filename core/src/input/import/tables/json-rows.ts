/** Reads a table of stores or variables that an SQL tool has exported as JSON, with one object for each row. */

import { message } from '../../../base/messages/message';
import { isObject, type Json, parseJsonValue } from '../../../base/text/json/value';
import { brokenBlock, type OutputBlock, type PastePosition, rowOf } from '../terminal/block';
import { messages } from '../terminal/messages';
import type { ReaderFor } from './table';

/** Any JSON may have keys such as `address` and `label`, so only these columns show such a table. */
const tellingColumn = /"(?:store_state|variable)_name" ?:/i;

/**
 * Reads the JSON from the given line up to the index `end`, or returns undefined if it is no such table. DataGrip writes a
 * list, and DBeaver and Navicat put that under one key.
 */
export function readJsonRows(
  { lines, lineIndex }: PastePosition,
  end: number,
  readerFor: ReaderFor,
): OutputBlock | undefined {
  const text = lines
    .slice(lineIndex, end)
    .map((line) => line.text)
    .join('\n');
  if (!tellingColumn.test(text)) return undefined;
  const value = parseJsonValue(text);
  const list = isObject(value) ? Object.values(value)[0] : value;
  if (value === undefined) return brokenBlock(lines, end - 1, message(messages.truncatedJson));
  if (!Array.isArray(list) || !list.every(isObject)) return undefined;
  const keys = Object.keys(list[0] ?? {});
  const columns = keys.map((key) => key.toLowerCase());
  const reader = readerFor(columns);
  const line = lines[lineIndex]?.number ?? 0;
  const rows = list.map((row) => ({
    cells: rowOf(
      columns,
      keys.map((key) => textOf(row[key])),
    ),
    line,
  }));
  return reader && { end, content: reader({ columns, rows }) };
}

function textOf(value: Json | undefined): string {
  return typeof value === 'string' ? value : JSON.stringify(value ?? null);
}
