/** Reads a file or a paste for an import. It finds the output of each command by its content. */

import { message } from '../../base/messages/message';
import { readDisplay } from './cluster/display';
import { isClusterInfo, isHardware, readClusterInfo, readHardware } from './cluster/instances';
import { readJson } from './cluster/json';
import { readKubectl } from './cluster/kubectl';
import { isStoreStatus, readStoreStatus } from './cluster/store-status';
import type { Inventory, Read } from './inventory';
import { readDdl } from './schema/ddl';
import { readTableSizes } from './schema/sizes';
import { readBox } from './tables/box';
import { readDelimited } from './tables/delimited';
import type { ReaderFor, Table } from './tables/table';
import { readVertical } from './tables/vertical';
import { type Block, found, type Position, refused } from './terminal/block';
import { continuedPrompt, isPrompt, type Line, linesOf, sqlPrompt } from './terminal/lines';
import { withinLineLimit } from './terminal/long-text';
import { messages } from './terminal/messages';

/** How many characters `looksPasted` reads. They cover a banner and a few commands before the first known output. */
const headLength = 16_384;
/** Matches a query whose result has known columns. Unknown columns then mean that the result is truncated. */
const wholeTable = /select\s+\*\s+from\s+(?:\S+\.)?`?(?:tikv_store_status|cluster_info)\b/i;
/** Matches the start of most lines of a schema. No prompt or other output begins this way. */
const schemaLine = /^(?:$|[ )]|--(?: |$)|\/\*|CREATE TABLE `|DROP )/;
const statementColumns = ['create table', 'create policy', 'create database'];
const sizeColumns = ['table_rows', 'avg_row_length', 'data_length', 'index_length', 'tidb_pk_type'];

/** Returns whether a text that begins with `head` has output that `readPasted` recognizes. Reads at most 16 KiB. */
export function looksPasted(head: string): boolean {
  return readPasted(head.slice(0, headLength)) !== undefined;
}

/**
 * Reads schemas and the output of TiUP, pd-ctl, kubectl and an SQL client. Returns undefined if the text has none of
 * them. Truncated output gives a problem, and then nothing of the text is used.
 */
export function readPasted(text: string): Read {
  return withinLineLimit(text, readLines);
}

function readLines(text: string): Read {
  const lines = linesOf(text);
  const parts: Inventory[] = [];
  const unknown: number[] = [];
  const rest: Line[] = [];
  let [command, used] = ['', ''];
  for (let at = 0; at < lines.length; ) {
    const line = lines[at] ?? { text: '', number: 0 };
    if (command === '' && schemaLine.test(line.text)) {
      rest.push(line);
      at++;
      continue;
    }
    const block = readBlock({ lines, at, command }, used);
    if (block?.read?.ok === false) return block.read;
    if (block !== undefined && block.read === undefined && wholeTable.test(command)) {
      return refused(message(messages.cutResult), line.number);
    }
    if (block !== undefined) {
      if (block.read === undefined) unknown.push(line.number);
      else for (const part of block.read.result) parts.push(part);
      command = '';
    } else if (isPrompt(line.text)) {
      command = line.text;
      used = /> use `?([^\s`;]+)/i.exec(command)?.[1] ?? used;
    } else if (command !== '' && continuedPrompt.test(line.text)) command += line.text.replace('->', '');
    // A statement typed at the prompt may define a table, and a `$` alone may be a delimiter.
    if (block === undefined && (!isPrompt(line.text) || sqlPrompt.test(line.text) || line.text === '$'))
      rest.push(line);
    at = Math.max(block?.end ?? 0, at + 1);
  }
  const schema = readRest(rest, parts.length > 0);
  if (schema?.ok === false) return schema;
  const all = [...parts, ...(schema?.result ?? [])];
  if (all.length === 0) return schema;
  const warnings = unknown.map((line) => message(messages.leftOut, { line }));
  return { ok: true, result: warnings.length === 0 ? all : [...all, { warnings }] };
}

/**
 * Reads SQL that `readPasted` does not recognize as a schema, such as placement policies alone or a migration that
 * only changes rows. Returns undefined if the text is not SQL.
 */
export function readOtherSql(path: string, text: string): Read {
  const anySql = /\.sql$/i.test(path) ? 'always' : 'changes';
  return withinLineLimit(text, (own) => readDdl(linesOf(own), { anySql }));
}

function readBlock(position: Position, usedDatabase: string): Block | undefined {
  // No output begins with an indented line.
  if (!/^\S/.test(position.lines[position.at]?.text ?? '')) return undefined;
  const readerFor: ReaderFor = (columns) => {
    if (statementColumns.some((column) => columns.includes(column)))
      return (table) => readStatements(table, position.command, usedDatabase);
    if (columns.includes('create view')) return () => found();
    if (isTables(columns)) return readSizes;
    if (isStoreStatus(columns)) return readStoreStatus;
    if (isHardware(columns)) return readHardware;
    return isClusterInfo(columns) ? readClusterInfo : undefined;
  };
  return (
    readJson(position) ??
    readDisplay(position) ??
    readKubectl(position) ??
    readBox(position, readerFor) ??
    readVertical(position, readerFor) ??
    readDelimited(position, readerFor)
  );
}

/** Returns whether the columns are those of TABLES. PARTITIONS has similar columns, but one row for each partition. */
function isTables(columns: readonly string[]): boolean {
  const has = (column: string) => columns.includes(column);
  return has('table_name') && !has('partition_name') && sizeColumns.some(has);
}

function readSizes({ rows }: Table): Read {
  const read = readTableSizes(rows.map(({ cells }) => cells));
  return read?.ok === false ? refused(read.problem, rows[(read.line ?? 1) - 1]?.line) : read;
}

/** Reads the results of `SHOW CREATE`. They do not name the database, so it is taken from the command or the prompt. */
function readStatements({ rows }: Table, command: string, usedDatabase: string): Read {
  const named =
    /create\s+table\s+`?([^\s`.]+)`?\./i.exec(command) ?? /^(?:mysql|mariadb) \[([^\]()]+)\]>/i.exec(command);
  const database = named?.[1] ?? (usedDatabase || undefined);
  const parts: Inventory[] = [];
  for (const { cells, line } of rows) {
    const text = statementColumns.map((column) => cells.get(column) ?? '').join('');
    const read = readDdl([{ text, number: line }], { database, anySql: 'changes' });
    if (read === undefined) return refused(message(messages.badRow), line);
    if (!read.ok) return refused(read.problem, line);
    parts.push(...read.result);
  }
  return { ok: true, result: parts };
}

/** Reads the lines that are not part of any other output as a schema. */
function readRest(rest: readonly Line[], hasOutput: boolean): Read {
  if (!rest.some(({ text }) => /(?:create|alter|drop|rename)(?:\s|$)/i.test(text))) return undefined;
  return readDdl(rest, hasOutput ? { anySql: 'changes' } : {});
}
