/** Rewrites a result so that it refers to the user's pasted files, not to the files imported from them in memory. */

import { LineIndex, type Position, type Range } from '../../base/text/tree/lines';
import type { CheckedFile, CheckResult } from '../../model/results/results';
import type { InputFile } from '../../workspace/files';

/** A file that exists only in memory, with the user's file that it was made from. */
export interface Origin {
  readonly file: InputFile;
  readonly source: InputFile;
  /** True if messages keep the file's own name, because they tell the user what to write into such a file. */
  readonly keepsName?: true;
}

const start: Position = { line: 0, character: 0 };

/**
 * Returns a copy of plain data with each in-memory path replaced by its source's, in fields and in messages. A range
 * moves to the same host address in the source, or else to its start. Fixes are dropped: there is no file to edit.
 */
export function withOrigins<Data>(data: Data, origins: readonly Origin[]): Data {
  const byPath = new Map(origins.map((origin) => [origin.file.path, origin]));
  const names = new Map(
    origins
      .filter(({ keepsName }) => !keepsName)
      .flatMap(({ file, source }) =>
        [file.path, ...(file.state ? [] : file.path.split('/').slice(-1))].map(
          (name) => [name, source.path] as const,
        ),
      ),
  );
  // A path after `>` is the output file of a printed command, and stays.
  const mentions = new RegExp(
    `(?<![\\w./-]|> )(?:${[...names.keys()].map(escaped).join('|')})(?![\\w-])`,
    'g',
  );
  const locators = new Map(origins.map((origin) => [origin, locator(origin)]));
  const copy = (value: unknown, around: Origin | undefined): unknown => {
    if (typeof value === 'string')
      return byPath.get(value)?.source.path ?? value.replace(mentions, (name) => names.get(name) ?? name);
    if (Array.isArray(value)) return value.map((item) => copy(item, around));
    if (typeof value !== 'object' || value === null) return value;
    const origin = 'path' in value && typeof value.path === 'string' ? byPath.get(value.path) : around;
    const locate = origin && locators.get(origin);
    const entries = Object.entries(value).map(([key, item]) => {
      if (key === 'fixes' && (origin !== undefined || editsAny(item, byPath))) return [key, []];
      if (locate !== undefined && key === 'range' && item?.start?.line !== undefined)
        return [key, locate(item)];
      if (locate !== undefined && key === 'at' && item?.line !== undefined)
        return [key, locate({ start: item, end: item }).start];
      return [key, copy(item, origin)];
    });
    return Object.fromEntries(entries);
  };
  return copy(data, undefined) as Data;
}

function editsAny(
  fixes: CheckedFile['findings'][number]['fixes'],
  paths: ReadonlyMap<string, unknown>,
): boolean {
  return fixes.some(({ edits }) => edits.some(({ path }) => paths.has(path)));
}

function escaped(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}

function locator({ file, source }: Origin): (range: Range) => Range {
  const lines = file.text.split('\n');
  const index = new LineIndex(source.text);
  const lastShared = file.text.startsWith(source.text) ? index.position(source.text.length).line : -1;
  return (range) => {
    if (range.end.line <= lastShared) return range;
    const at = range.start.line;
    const address = /\b(?:host|address)"?: *"?([\w.:-]+)/.exec(lines[at] ?? '')?.[1];
    if (address === undefined) return { start, end: start };
    // A machine may run several servers, so the port and the role are used to find the right one.
    const port = /^ +(?:client_|tcp_)?port: (\d+)/.exec(lines[at + 1] ?? '')?.[1];
    const role = /^(\w+)_servers:/.exec(
      lines
        .slice(0, at)
        .reverse()
        .find((line) => /^\w/.test(line)) ?? '',
    )?.[1];
    const exact = `(?<![\\w.-])${escaped(address)}(?![\\w.-])`;
    const patterns = [
      ...(port === undefined ? [] : [`${exact}(?=:${port}\\b)`]),
      ...(role === undefined ? [] : [`${exact}(?=.*\\b${role}\\b)`]),
      exact,
    ];
    const found = patterns
      .map((pattern) => source.text.search(new RegExp(pattern)))
      .find((offset) => offset >= 0);
    return found === undefined ? { start, end: start } : index.range(found, found + address.length);
  };
}

/** Returns the result with exactly one entry for each file. A source may have produced several files, or none. */
export function bySource(result: CheckResult, sources: readonly InputFile[]): CheckResult {
  const kind = result.files[0]?.kind ?? 'tiup';
  const files = new Map<string, CheckedFile>(
    sources.map(({ path }) => [path, { path, kind, findings: [], ms: 0 }]),
  );
  for (const file of result.files) {
    const known = files.get(file.path);
    files.set(
      file.path,
      known === undefined
        ? file
        : { ...known, findings: [...known.findings, ...file.findings], ms: known.ms + file.ms },
    );
  }
  return { ...result, files: [...files.values()], summary: { ...result.summary, files: files.size } };
}
