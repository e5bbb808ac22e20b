/** Reads JSON in pasted terminal output, from pd-ctl, `tiup cluster display --format json` or `kubectl get -o json`. */

import { message } from '../../../base/messages/message';
import { JsonCursor } from '../../../base/text/json/cursor';
import { asObject, type JsonObject, parseJsonValue } from '../../../base/text/json/value';
import { type DumpKind, dumpCommands, dumpKindByContent } from '../../formats/pd/kind';
import type { InventoryResult } from '../inventory';
import { isKubectlJson } from '../kubectl/detect';
import { listingOf } from '../kubectl/objects';
import {
  brokenBlock,
  importedResult,
  importProblem,
  type OutputBlock,
  type PastePosition,
  type TerminalRow,
} from '../terminal/block';
import type { TerminalLine } from '../terminal/lines';
import { messages } from '../terminal/messages';
import { readDisplayRows } from './display-rows';
import { asFiltered } from './filtered';

/** Matches the curly quotes that forums and word processors substitute for `"`. */
const curlyQuotes = /[“”„]/g;

/**
 * Reads the JSON value that starts in the given line, possibly after pd-ctl's prompt `»`. Returns undefined if none
 * starts there. `command` is the command line above it.
 */
export function readJson({ lines, lineIndex, command }: PastePosition): OutputBlock | undefined {
  const firstLine = /^(?:» *)*((?:\{\s*(?:["“”„]|$)|\[\s*(?:\{|$|\]\s*$|"[\w-]+-scheduler)).*)/s.exec(
    lines[lineIndex]?.text ?? '',
  )?.[1];
  if (firstLine === undefined) return undefined;
  const asPasted = takeValue(firstLine, lines, lineIndex, (line) => line);
  // Valid JSON may have curly quotes inside a string, so they are replaced only after a syntax error.
  const { text, end, isComplete } =
    asPasted.isComplete || asPasted.text.search(curlyQuotes) < 0
      ? asPasted
      : takeValue(firstLine, lines, lineIndex, (line) => line.replace(curlyQuotes, '"'));
  // With `--format json`, TiUP ends by printing its exit code on standard error.
  if (/^\{\s*"exit_code":\s*0\s*\}$/.test(text)) return { end, content: importedResult() };
  const isDisplay = /^\{\s*"(?:cluster_meta|instances)"/.test(text) && text.includes('"cluster_meta"');
  const isKubectl = !isDisplay && isKubectlJson(text);
  const dumpKind =
    isDisplay || isKubectl ? undefined : (dumpKindByContent(text, 0) ?? schedulerKind(command, text));
  // The kind `one` is the output for a single store or Region, which does not describe a cluster.
  const isDump = dumpKind !== undefined && dumpKind !== 'one';
  const isSingleStore = /^\{\s*"store":\s*\{\s*"id":\s*\d+,\s*"address"/.test(text);
  if (!isComplete) {
    // Broken JSON is an error only if its start or its command shows that it comes from pd-ctl, TiUP or kubectl.
    // Other broken JSON is skipped.
    const isKnownOutput =
      isDisplay ||
      isKubectl ||
      isDump ||
      isSingleStore ||
      /^\{\s*"(?:count|header)"/.test(text) ||
      /»|ctl\S* pd|pd-ctl/.test(command);
    return isKnownOutput
      ? brokenBlock(lines, end - 1, message(messages.truncatedJson))
      : { end: Math.max(end - 1, lineIndex + 1), content: undefined };
  }
  const line = lines[lineIndex]?.number ?? 0;
  if (isSingleStore)
    return {
      end,
      content: importedResult(asFiltered({ dumps: [{ kind: 'stores', text: `{ "stores": [${text}] }\n` }] })),
    };
  if (!isDisplay && !isKubectl)
    return {
      end,
      content: isDump ? importedResult({ dumps: [{ kind: dumpKind, text: `${text}\n` }] }) : undefined,
    };
  const root = parseJsonValue(text);
  if (root === undefined) return { end, content: importProblem(message(messages.truncatedJson), line) };
  if (isDisplay) return { end, content: readDisplayJson(asObject(root) ?? {}, line, command) };
  const listing = listingOf(root, line);
  return { end, content: listing && importedResult({ listing }) };
}

/** Returns the kind of a reply about schedulers. Usually only the command above such a reply tells what it is. */
function schedulerKind(command: string, text: string): DumpKind | undefined {
  // A bare list could be that of the paused schedulers, but tools pause only the balancers.
  if (!command.includes('--status') && /^\[[\s\w",-]*"(?:evict|grant)-[\w-]+-scheduler"/.test(text))
    return 'schedulers';
  return (['schedulers', 'paused', 'evict-leader', 'grant-leader'] as const).find((kind) =>
    command.trimEnd().endsWith(dumpCommands[kind].replace('pd-ctl', '')),
  );
}

/**
 * Returns the text of a JSON value, and the index of the line after it. The value starts in line `startIndex`, and
 * `firstLine` is that line without its prompt. `fixLine` is applied to each line first. After a syntax error, the text
 * ends with the faulty line.
 */
function takeValue(
  firstLine: string,
  lines: readonly TerminalLine[],
  startIndex: number,
  fixLine: (line: string) => string,
) {
  const takenLines = [fixLine(firstLine)];
  function* followingLines(): Generator<string, undefined> {
    for (let line = lines[startIndex + 1]; line !== undefined; line = lines[startIndex + takenLines.length]) {
      const text = `\n${fixLine(line.text)}`;
      takenLines.push(text);
      yield text;
    }
  }
  const cursor = new JsonCursor(fixLine(firstLine), 0, followingLines());
  cursor.skip();
  const isComplete = cursor.fault === undefined;
  return {
    text: takenLines.join('').slice(0, isComplete ? cursor.offset : undefined),
    end: startIndex + takenLines.length,
    isComplete,
  };
}

function readDisplayJson(root: JsonObject, line: number, command: string): InventoryResult {
  const list = root.instances ?? root.labels;
  if (!Array.isArray(list)) return undefined;
  const rows = list.map((item) => ({ cells: plainValues(item), line }));
  const headerFields = new Map([...plainValues(root), ...plainValues(root.cluster_meta)]);
  return readDisplayRows(headerFields, { columns: [...(rows[0]?.cells.keys() ?? [])], rows }, command);
}

/** Returns the strings, numbers and booleans of an object as text, by their keys. */
function plainValues(object: unknown): TerminalRow {
  const entries = Object.entries(object ?? {}).filter(([, value]) => typeof value !== 'object');
  return new Map(entries.map(([key, value]) => [key, String(value)]));
}
