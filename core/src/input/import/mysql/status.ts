/** Reads one output of `SHOW GLOBAL STATUS` from MySQL or MariaDB. Only the counters that sizing needs are kept. */

import { message, tr } from '../../../base/messages/message';
import type { InventoryResult } from '../inventory';
import { cellOf, numberOf, type PastedTable, valueColumnOf } from '../tables/table';
import { importedResult, importProblem, type OutputBlock, type PastePosition } from '../terminal/block';
import { type Counters, counterNames, type StatusCounter } from './counters';

const messages = {
  lacks: tr(
    'This output of SHOW GLOBAL STATUS lacks {counter}, so it is cut off or filtered. Give the whole output.',
  ),
  notWhole: tr(
    '{counter} is not a whole number with all its digits. Give the output as the client printed it.',
  ),
  joined: tr('{counter} occurs twice in one table. Give each output whole, with its header.'),
  differences: tr(
    'This output has differences, as `mysqladmin -r` prints them. Take two outputs without -r.',
  ),
  session: tr(
    'This output counts only one connection, as SHOW STATUS does without GLOBAL. Run SHOW GLOBAL STATUS.',
  ),
};

const sessionQuery = /^(?!.*global[\s_]+status).*(?:show\s+(?:session\s+|local\s+)?status|session_status)\b/i;

/**
 * Reads a table of variables that `command` printed. Returns undefined if it counts no statements, as with
 * `SHOW VARIABLES` and the status of a TiDB.
 */
export function readStatus({ columns, rows }: PastedTable, command: string): InventoryResult {
  const column = valueColumnOf(columns) ?? '';
  // information_schema spells the names in capitals.
  const named = rows.map((row) => ({
    name: cellOf(row.cells, 'variable_name')?.toLowerCase() ?? '',
    ...row,
  }));
  if (!named.some(({ name }) => name === 'questions' || name.startsWith('com_'))) return undefined;
  const counters: Partial<Record<StatusCounter, number>> = {};
  for (const counter of counterNames) {
    const lowerCase = counter.toLowerCase();
    const [row, repeated] = named.filter(({ name }) => name === lowerCase);
    if (repeated) return importProblem(message(messages.joined, { counter }), repeated.line);
    const text = row && cellOf(row.cells, column);
    if (row === undefined || text === undefined) continue;
    // A counter has no fraction, so a mark separates thousands. A spreadsheet's 1.2E+11 has lost the digits that differ.
    const value = numberOf(row.cells, column, text.includes('.') ? ',' : '.');
    if (value !== undefined && Number.isInteger(value) && /^\d[\d\s,.']*$/.test(text))
      counters[counter] = value;
    else if (!counter.startsWith('Bytes_'))
      return importProblem(message(messages.notWhole, { counter }), row.line);
  }
  const { Questions, Uptime } = counters;
  if (Questions === undefined || Uptime === undefined) {
    const counter = Questions === undefined ? 'Questions' : 'Uptime';
    return importProblem(message(messages.lacks, { counter }), rows.at(-1)?.line);
  }
  // The client that asks is a connection itself, so a true count is at least 1.
  if (counters.Max_used_connections === 0) return importProblem(message(messages.differences), rows[0]?.line);
  if (sessionQuery.test(command) || isOfOneSession(Questions, counters))
    return importProblem(message(messages.session), rows[0]?.line);
  const poolLoad = named.find(({ name }) => name === 'innodb_buffer_pool_load_status')?.cells.get(column);
  const startMark = /completed at (.+)/.exec(poolLoad ?? '')?.[1]?.replace(/\D/g, '');
  return importedResult({ statuses: [{ counters: { ...counters, Questions, Uptime }, startMark }] });
}

/** Reads the output of `mysql -NB`, which has no header. Every server prints Aborted_clients first. */
export function readBareStatus({ lines, lineIndex, command }: PastePosition): OutputBlock | undefined {
  const isFirst = (index: number) => /^Aborted_clients\s+\d+$/.test(lines[index]?.text ?? '');
  if (!isFirst(lineIndex)) return undefined;
  let end = lineIndex + 1;
  while (/^[A-Za-z]\w*(?:\s|$)/.test(lines[end]?.text ?? '') && !isFirst(end)) end++;
  const rows = lines.slice(lineIndex, end).map(({ text, number }) => {
    const [, name = '', value = ''] = /^(\w+)\s*(.*)/.exec(text) ?? [];
    return { line: number, cells: new Map(Object.entries({ variable_name: name, value })) };
  });
  return { end, content: readStatus({ columns: ['variable_name', 'value'], rows }, command) };
}

/**
 * Returns whether `Questions` is that of a client at which someone types. Even without GLOBAL, `Queries` and
 * `Connections` count the whole server, so they are then far larger.
 */
function isOfOneSession(questions: number, { Queries, Connections = 0 }: Counters): boolean {
  return questions < 10_000 && (Queries ?? Connections) > 20 * questions;
}
