/**
 * Reads a file or pasted terminal text for an import. The text may mix prompts, the output of several commands, and a
 * schema. Each output is recognized by its content. A block here is the lines of one output.
 */

import { message } from '../../base/messages/message';
import { firstBadByte } from '../../base/text/bad-bytes';
import { parseJsonValue } from '../../base/text/json/value';
import { readDisplay } from './cluster/display';
import { withCoverage } from './cluster/filtered';
import { isClusterInfo, isHardware, readClusterInfo, readHardware } from './cluster/instances';
import { readJson } from './cluster/json';
import { isStoreStatus, readStoreStatus } from './cluster/store-status';
import type { Inventory, InventoryResult } from './inventory';
import { isKubectlJson, namesPodOrNode } from './kubectl/detect';
import { withPodsAndNodes } from './kubectl/gather';
import { listingOf } from './kubectl/objects';
import { readKubectlTable } from './kubectl/table';
import { readKubectlYaml, readWholeYaml } from './kubectl/yaml';
import { readBareStatus, readStatus } from './mysql/status';
import { readDdl } from './schema/ddl';
import { readTableSizes } from './schema/sizes';
import { readBox } from './tables/box';
import { readDelimited } from './tables/delimited';
import { readJsonRows } from './tables/json-rows';
import { type PastedTable, type ReaderFor, valueColumnOf } from './tables/table';
import { readVertical } from './tables/vertical';
import { importedResult, importProblem, type OutputBlock, type PastePosition } from './terminal/block';
import { continuedPrompt, isPrompt, linesOf, sqlPrompt, type TerminalLine } from './terminal/lines';
import { withinLineLimit } from './terminal/long-text';
import { equalMasks, withDistinctStores } from './terminal/masks';
import { messages } from './terminal/messages';
import { faultIn } from './terminal/remains';

/** How many characters `looksPasted` reads. They cover a banner and a few commands before the first known output. */
const headLength = 16_384;
/**
 * Matches `SELECT *` from a known table. Its complete result is always recognized, so an unrecognized result means that
 * the paste is truncated.
 */
const selectAllQuery = /select\s+\*\s+from\s+(?:\S+\.)?`?(?:tikv_store_status|cluster_info)\b/i;
/**
 * Matches the start of most lines of a schema. No prompt or other output begins this way, so such a line needs no
 * further checks.
 */
const schemaLine = /^(?:$|[ )]|--(?: |$)|\/\*|CREATE TABLE `|DROP )/;
/** The columns in which `SHOW CREATE` prints its statement. */
const statementColumns = ['create table', 'create policy', 'create database'];
const sizeColumns = ['table_rows', 'avg_row_length', 'data_length', 'index_length', 'tidb_pk_type'];

/** Returns whether a text that begins with `head` has output that `readPasted` recognizes. Reads at most 16 KiB. */
export function looksPasted(head: string): boolean {
  return readPasted(head.slice(0, headLength)) !== undefined;
}

/** Returns whether the start of a text has the output of a known command. Bare SQL and broken JSON do not count. */
export function hasKnownOutput(head: string): boolean {
  const lines = linesOf(head.slice(0, headLength));
  return lines.some(({ text }, lineIndex) => {
    const content = readBlock({ lines, lineIndex, command: '' }, '')?.content;
    return content !== undefined && (content.ok || !/^[{[]/.test(text));
  });
}

/**
 * Reads schemas and the output of TiUP, pd-ctl, kubectl and an SQL client. Returns undefined if the text has none of
 * them. Truncated output gives a problem, and then nothing of the text is used.
 */
export function readPasted(text: string): InventoryResult {
  const whole = readWholeText(text);
  if (whole === undefined) return unlessBadByte(text, withinLineLimit(text, readLines));
  const gathered = whole.ok ? withPodsAndNodes(whole.result) : whole;
  return gathered?.ok && gathered.result.length === 0 ? undefined : unlessBadByte(text, gathered);
}

/** Returns what was read from a recognized text, or the problem of its first bad byte. */
function unlessBadByte(text: string, read: InventoryResult): InventoryResult {
  const bad = read && firstBadByte(text, 'sql');
  return bad ? importProblem(bad.problem, bad.line) : read;
}

/** Reads a text that has only kubectl's JSON or YAML. Such a text may be long, so it is not split into lines. */
function readWholeText(text: string): InventoryResult {
  const head = text.slice(0, headLength);
  if (!isKubectlJson(head)) return namesPodOrNode(head) ? readWholeYaml(text) : undefined;
  const listing = listingOf(parseJsonValue(text) ?? null, 1);
  return listing && importedResult({ listing });
}

/** Reads each recognized output, and then the remaining lines as a schema. */
function readLines(text: string): InventoryResult {
  const { lines, warnings } = withDistinctStores(linesOf(text));
  const blockParts: Inventory[] = [];
  const hasObjects = namesPodOrNode(text);
  // A table that lacks its header is of no known kind, but its first row may show what it was.
  const firstUnknownRows: TerminalLine[] = [];
  const remainingLines: TerminalLine[] = [];
  // The command whose output comes next, and the database of the last `USE`.
  let [command, usedDatabase] = ['', ''];
  for (let lineIndex = 0; lineIndex < lines.length; ) {
    const line = lines[lineIndex] ?? { text: '', number: 0 };
    const objects = hasObjects ? readKubectlYaml({ lines, lineIndex, command }) : undefined;
    if (objects === undefined && command === '' && schemaLine.test(line.text)) {
      remainingLines.push(line);
      lineIndex++;
      continue;
    }
    // `block` is undefined if no output starts at this line. Its `content` is undefined for output of an unknown kind.
    const block = objects ?? readBlock({ lines, lineIndex, command }, usedDatabase);
    if (block?.content?.ok === false) return block.content;
    if (block !== undefined && block.content === undefined && selectAllQuery.test(command)) {
      return importProblem(message(messages.truncatedResult), line.number);
    }
    if (block !== undefined) {
      if (block.content === undefined) {
        warnings.push(message(messages.unknownOutput, { line: line.number }));
        if (line.text.startsWith('+')) firstUnknownRows.push(lines[lineIndex + 1] ?? line);
      } else for (const part of block.content.result) blockParts.push(withCoverage(part, command));
      command = '';
    } else if (isPrompt(line.text)) {
      command = line.text;
      usedDatabase = /> use `?([^\s`;]+)/i.exec(command)?.[1] ?? usedDatabase;
    } else if (command !== '' && continuedPrompt.test(line.text)) command += line.text.replace('->', '');
    // Collect the lines that belong to no output, to read them as a schema later. Drop prompts, with two exceptions: a
    // statement at an SQL prompt may define a table, and a lone `$` may be an SQL delimiter.
    if (block === undefined && (!isPrompt(line.text) || sqlPrompt.test(line.text) || line.text === '$'))
      remainingLines.push(line);
    lineIndex = Math.max(block?.end ?? 0, lineIndex + 1);
  }
  const gathered = withPodsAndNodes(blockParts, remainingLines);
  if (!gathered?.ok) return gathered;
  const inventories = gathered.result;
  const [maskProblem] = inventories.flatMap((part) => equalMasks(part) ?? []);
  if (maskProblem !== undefined) return importProblem(maskProblem, undefined);
  const schema = readRest(remainingLines, inventories.length > 0);
  if (schema?.ok === false) return schema;
  const allInventories = [...inventories, ...(schema?.result ?? [])];
  const fault = schema
    ? undefined
    : faultIn([...remainingLines, ...firstUnknownRows], inventories.length > 0);
  if (allInventories.length === 0) return fault ? importProblem(fault, Number(fault.args.line)) : schema;
  if (fault !== undefined) warnings.push(fault);
  const remarks = warnings.length === 0 ? [] : [{ warnings, ...(fault && { gap: fault }) }];
  return { ok: true, result: [...allInventories, ...remarks] };
}

/**
 * Reads SQL that `readPasted` does not recognize as a schema, such as placement policies alone or a migration that
 * only changes rows. Returns undefined if the text is not SQL.
 */
export function readOtherSql(path: string, text: string): InventoryResult {
  // `anySql` says which SQL is accepted. A `.sql` file is always accepted, even if it has only queries or comments. Any
  // other file must have a statement that changes something.
  const anySql = /\.sql$/i.test(path) ? 'always' : 'changes';
  const read = withinLineLimit(text, (checkedText) => readDdl(linesOf(checkedText), { anySql }));
  return unlessBadByte(text, read);
}

function readBlock(position: PastePosition, usedDatabase: string): OutputBlock | undefined {
  // No output begins with an indented line.
  if (!/^\S/.test(position.lines[position.lineIndex]?.text ?? '')) return undefined;
  const readerFor: ReaderFor = (columns) => {
    if (statementColumns.some((column) => columns.includes(column)))
      return (table) => readStatements(table, position.command, usedDatabase);
    if (columns.includes('create view')) return () => importedResult();
    if (valueColumnOf(columns) !== undefined) return (table) => readStatus(table, position.command);
    if (isTableSizes(columns)) return readSizes;
    if (isStoreStatus(columns)) return readStoreStatus;
    if (isHardware(columns)) return readHardware;
    return isClusterInfo(columns) ? readClusterInfo : undefined;
  };
  const json = readJson(position);
  if (json) return json.content ? json : (readJsonRows(position, json.end, readerFor) ?? json);
  return (
    readDisplay(position) ??
    readKubectlTable(position) ??
    readBareStatus(position) ??
    readBox(position, readerFor) ??
    readVertical(position, readerFor) ??
    readDelimited(position, readerFor)
  );
}

/**
 * Returns whether the columns are those of information_schema.TABLES. PARTITIONS has similar columns, but one row for
 * each partition.
 */
function isTableSizes(columns: readonly string[]): boolean {
  const has = (column: string) => columns.includes(column);
  return has('table_name') && !has('partition_name') && sizeColumns.some(has);
}

/** Reads table sizes. `readTableSizes` locates a problem by its row, which is converted here to a line of the text. */
function readSizes({ rows }: PastedTable): InventoryResult {
  const result = readTableSizes(rows.map(({ cells }) => cells));
  return result?.ok === false ? importProblem(result.problem, rows[(result.line ?? 1) - 1]?.line) : result;
}

/** Reads the results of `SHOW CREATE`. They do not name the database, so it is taken from the command or the prompt. */
function readStatements({ rows }: PastedTable, command: string, usedDatabase: string): InventoryResult {
  const databaseMatch =
    /create\s+table\s+`?([^\s`.]+)`?\./i.exec(command) ?? /^(?:mysql|mariadb) \[([^\]()]+)\]>/i.exec(command);
  const database = databaseMatch?.[1] ?? (usedDatabase || undefined);
  const inventories: Inventory[] = [];
  for (const { cells, line } of rows) {
    const text = statementColumns.map((column) => cells.get(column) ?? '').join('');
    const result = readDdl([{ text, number: line }], { database, anySql: 'changes' });
    if (result === undefined) return importProblem(message(messages.badRow), line);
    if (!result.ok) return importProblem(result.problem, line);
    inventories.push(...result.result);
  }
  return { ok: true, result: inventories };
}

/**
 * Reads the remaining lines as a schema. If the text also had recognized output (`hasOutput`), SQL that changes
 * something other than the schema is accepted too.
 */
function readRest(remainingLines: readonly TerminalLine[], hasOutput: boolean): InventoryResult {
  if (!remainingLines.some(({ text }) => /(?:create|alter|drop|rename)(?:\s|$)/i.test(text)))
    return undefined;
  return readDdl(remainingLines, hasOutput ? { anySql: 'changes' } : {});
}
