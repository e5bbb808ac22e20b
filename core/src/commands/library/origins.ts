/**
 * Rewrites a result so that it refers to the user's own files. A user may supply a file with the pasted output of a
 * tool. Regionwise then generates a topology, a plan and dumps from it in memory, so the raw result refers to files
 * that the user never sees.
 */

import { LineIndex, type Position, type TextRange } from '../../base/text/tree/lines';
import type { CheckedFile, CheckResult } from '../../model/results/check-result';
import type { InputFile } from '../../workspace/files';

/** A file that exists only in memory, with the user's file that it was made from. */
export interface FileOrigin {
  readonly file: InputFile;
  readonly source: InputFile;
  /** True if messages keep the in-memory file's name, because they tell the user what to write into such a file. */
  readonly keepsName?: true;
}

const fileStart: Position = { line: 0, character: 0 };

/**
 * Returns a copy of plain data in which each in-memory path is replaced by the path of its source, in fields and in
 * messages. Text ranges are converted too: if the line names a host, the new range is that host's address in the
 * source, and otherwise the start of the source. Fixes for in-memory files are dropped, because there is no file to
 * edit.
 */
export function withOrigins<Data>(data: Data, origins: readonly FileOrigin[]): Data {
  const byPath = new Map(origins.map((origin) => [origin.file.path, origin]));
  // A message may name a file by its path or, unless it is a dump (`state`), by its base name.
  const sourcePathByName = new Map(
    origins
      .filter(({ keepsName }) => !keepsName)
      .flatMap(({ file, source }) =>
        [file.path, ...(file.state ? [] : file.path.split('/').slice(-1))].map(
          (name) => [name, source.path] as const,
        ),
      ),
  );
  // A path after `>` is the output file of a printed shell command, so it is not replaced.
  const namePattern = new RegExp(
    `(?<![\\w./-]|> )(?:${[...sourcePathByName.keys()].map(escapeForRegExp).join('|')})(?![\\w-])`,
    'g',
  );
  const locators = new Map(origins.map((origin) => [origin, locator(origin)]));
  // A picture finds its nodes by their identity, so an object that stands in two places gets one copy.
  const copies = new Map<object, { readonly origin: FileOrigin | undefined; readonly copied: unknown }>();
  // Copies a value recursively. An object without a `path` refers to the same file as its parent. `enclosingOrigin` is
  // set if the parent's file exists only in memory.
  const copy = (value: unknown, enclosingOrigin: FileOrigin | undefined): unknown => {
    if (typeof value === 'string')
      return (
        byPath.get(value)?.source.path ??
        value.replace(namePattern, (name) => sourcePathByName.get(name) ?? name)
      );
    if (Array.isArray(value)) return value.map((item) => copy(item, enclosingOrigin));
    if (typeof value !== 'object' || value === null) return value;
    const origin =
      'path' in value && typeof value.path === 'string' ? byPath.get(value.path) : enclosingOrigin;
    const earlier = copies.get(value);
    if (earlier !== undefined && earlier.origin === origin) return earlier.copied;
    const locate = origin && locators.get(origin);
    const entries = Object.entries(value).map(([key, item]): [string, unknown] => {
      if (key === 'fixes' && (origin !== undefined || editsAnyPath(item, byPath))) return [key, []];
      if (locate !== undefined && key === 'range' && item?.start?.line !== undefined)
        return [key, locate(item)];
      if (locate !== undefined && key === 'at' && item?.line !== undefined)
        return [key, locate({ start: item, end: item }).start];
      return [key, copy(item, origin)];
    });
    const copied = Object.fromEntries(entries);
    copies.set(value, { origin, copied });
    return copied;
  };
  return copy(data, undefined) as Data;
}

function editsAnyPath(
  fixes: CheckedFile['findings'][number]['fixes'],
  paths: ReadonlyMap<string, unknown>,
): boolean {
  return fixes.some(({ edits }) => edits.some(({ path }) => paths.has(path)));
}

function escapeForRegExp(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}

/** Returns a function that converts a range in the in-memory file to a range in its source. */
function locator({ file, source }: FileOrigin): (range: TextRange) => TextRange {
  const lines = file.text.split('\n');
  const sourceLines = new LineIndex(source.text);
  // A generated plan starts with the text of the user's plan, so ranges in that part need no conversion.
  const lastSharedLine = file.text.startsWith(source.text)
    ? sourceLines.position(source.text.length).line
    : -1;
  return (range) => {
    if (range.end.line <= lastSharedLine) return range;
    const lineNumber = range.start.line;
    // Find the host address on the range's first line, and look for the same address in the source.
    const address = /\b(?:host|address)"?: *"?([\w.:-]+)/.exec(lines[lineNumber] ?? '')?.[1];
    if (address === undefined) return { start: fileStart, end: fileStart };
    // A machine may run several servers, so the port and the role are used to find the right one.
    const port = /^ +(?:client_|tcp_)?port: (\d+)/.exec(lines[lineNumber + 1] ?? '')?.[1];
    const role = /^(\w+)_servers:/.exec(
      lines
        .slice(0, lineNumber)
        .reverse()
        .find((line) => /^\w/.test(line)) ?? '',
    )?.[1];
    const addressPattern = `(?<![\\w.-])${escapeForRegExp(address)}(?![\\w.-])`;
    const patterns = [
      ...(port === undefined ? [] : [`${addressPattern}(?=:${port}\\b)`]),
      ...(role === undefined ? [] : [`${addressPattern}(?=.*\\b${role}\\b)`]),
      addressPattern,
    ];
    const addressOffset = patterns
      .map((pattern) => source.text.search(new RegExp(pattern)))
      .find((offset) => offset >= 0);
    return addressOffset === undefined
      ? { start: fileStart, end: fileStart }
      : sourceLines.range(addressOffset, addressOffset + address.length);
  };
}

/**
 * Merges the entries of a `check` result that have the same path, as happens when several in-memory files share a
 * source. Also adds an empty entry for each of the `sources` that has none.
 */
export function withOneEntryPerSource(result: CheckResult, sources: readonly InputFile[]): CheckResult {
  const kind = result.files[0]?.kind ?? 'tiup';
  const files = new Map<string, CheckedFile>(
    sources.map(({ path }) => [path, { path, kind, findings: [], ms: 0 }]),
  );
  for (const file of result.files) {
    const earlierEntry = files.get(file.path);
    files.set(
      file.path,
      earlierEntry === undefined
        ? file
        : {
            ...earlierEntry,
            findings: [...earlierEntry.findings, ...file.findings],
            ms: earlierEntry.ms + file.ms,
          },
    );
  }
  return { ...result, files: [...files.values()], summary: { ...result.summary, files: files.size } };
}
