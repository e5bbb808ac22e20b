/**
 * Describes the cursor's position in unfinished TOML that is embedded in YAML. The result reuses the fields of a YAML
 * cursor. `path` lists the table and keys above the cursor, with `[]` for an array item. `isFlow` is true in a table
 * header and after a `=`.
 */
import type { Cursor } from './cursor';
import { newScannedMap, type ScannedMap, unquoted } from './scanned-map';

type TomlCursor = Omit<Cursor, 'isItem' | 'column' | 'isToml'>;

const keyPattern = /^\s*((?:"[^"]*"|'[^']*'|[\w-]+)(?:\s*\.\s*(?:"[^"]*"|'[^']*'|[\w-]+))*)\s*=/;
const tablePattern = /^\s*\[\[?\s*([^\]#]*?)\s*\]/;

/** Returns the cursor in the TOML between `from` and `to`. Returns undefined in a comment or after a table header. */
export function tomlCursor(text: string, from: number, to: number, offset: number): TomlCursor | undefined {
  const rootMap = newScannedMap();
  let table = '';
  let tableAtCursor = '';
  let isInMultilineArray = false;
  // Record the keys of all lines except the cursor's, and note which table contains the cursor.
  for (let start = from; start < to; ) {
    const newline = text.indexOf('\n', start);
    const end = newline < 0 ? to : newline;
    if (start <= offset && offset <= end) tableAtCursor = table;
    else if (isInMultilineArray) isInMultilineArray = !/\]\s*(?:#.*)?$/.test(text.slice(start, end));
    else {
      const line = text.slice(start, end);
      const tableHeader = tablePattern.exec(line)?.[1];
      if (tableHeader !== undefined) table = normalizeDottedKey(tableHeader);
      else isInMultilineArray = recordLine(line, table, rootMap);
    }
    start = end + 1;
  }
  const lineStart = offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;
  return cursorInLine(text, lineStart, offset, tableAtCursor, rootMap);
}

/** Records the key and value of a line. Returns true if the value is an array that continues on the next line. */
function recordLine(line: string, table: string, rootMap: ScannedMap): boolean {
  const key = keyPattern.exec(line);
  if (key === null) return false;
  const path = joinKeys(table, normalizeDottedKey(key[1] ?? ''));
  const value = line
    .slice(key[0].length)
    .replace(/\s#[^"']*$/, '')
    .trim();
  rootMap.dottedKeys.push(path);
  rootMap.values.set(path, unquoted(value));
  return value.startsWith('[') && !value.includes(']');
}

/** Returns the cursor in the line at `start`, which belongs to `table`. `rootMap` holds the keys of all other lines. */
function cursorInLine(
  text: string,
  start: number,
  offset: number,
  table: string,
  rootMap: ScannedMap,
): TomlCursor | undefined {
  const line = text.slice(start, offset);
  const key = keyPattern.exec(line);
  const value = key === null ? undefined : line.slice(key[0].length);
  if (/^\s*#/.test(line) || /\s#[^"']*$/.test(line)) return undefined;
  const end = wordEnd(text, offset);
  if (value === undefined) {
    const tableHeader = /^\s*\[\[?\s*([^\]]*)$/.exec(line);
    if (line.includes(']')) return undefined;
    const typed = tableHeader?.[1] ?? line.trimStart();
    // The name in a table header is relative to the root, not to the current table.
    const steps = tableHeader === null ? splitDotted(table) : [];
    const siblingKeys = rootMap.dottedKeys.flatMap((path) =>
      steps.length === 0 ? [path] : keyRelativeTo(path, table),
    );
    const enclosingMaps = [
      rootMap,
      ...steps.map(() => ({ ...newScannedMap(), keys: siblingKeys, dottedKeys: siblingKeys })),
    ];
    const isFlow = tableHeader !== null;
    return {
      path: steps,
      side: 'key',
      typed,
      from: offset - typed.length,
      ...end,
      siblingKeys,
      enclosingMaps,
      quote: '',
      isFlow,
    };
  }
  const steps = splitDotted(joinKeys(table, normalizeDottedKey(key?.[1] ?? '')));
  return cursorInValue(value, steps, offset, end, rootMap);
}

/** Returns the cursor after a `=`: in a plain value, an array item, or a key or value of an inline table. */
function cursorInValue(
  value: string,
  steps: readonly string[],
  offset: number,
  end: Pick<Cursor, 'to' | 'hasColon'>,
  rootMap: ScannedMap,
): TomlCursor {
  const openingBracket = /^\s*([[{])/.exec(value)?.[1];
  // The text of the array item or inline-table entry that is being typed, or else the whole value.
  const currentElement =
    openingBracket === undefined
      ? value
      : value.slice(Math.max(value.lastIndexOf(','), value.indexOf(openingBracket)) + 1);
  const isInlineTable = openingBracket === '{';
  const equalsIndex = isInlineTable ? currentElement.indexOf('=') : -1;
  const word = currentElement.slice(equalsIndex + 1).trimStart();
  const quote = word.startsWith('"') ? '"' : word.startsWith("'") ? "'" : '';
  const typed = quote === '' ? word : word.slice(1);
  const innerSteps =
    isInlineTable && equalsIndex >= 0
      ? [currentElement.slice(0, equalsIndex).trim()]
      : openingBracket === '['
        ? ['[]']
        : [];
  const path = [...steps, ...innerSteps];
  return {
    path,
    side: isInlineTable && equalsIndex < 0 ? 'key' : 'value',
    typed,
    from: offset - typed.length,
    ...end,
    siblingKeys: isInlineTable ? [...value.matchAll(/([\w-]+)\s*=/g)].map(([, name = '']) => name) : [],
    enclosingMaps: [rootMap, ...path.map(() => newScannedMap())],
    quote,
    isFlow: true,
  };
}

/**
 * Returns the end offset of the word at the cursor. `hasColon` tells whether `=`, TOML's equivalent of the colon,
 * follows.
 */
function wordEnd(text: string, offset: number): Pick<Cursor, 'to' | 'hasColon'> {
  const length = /^[\w.-]*/.exec(text.slice(offset, offset + 200))?.[0].length ?? 0;
  return {
    to: offset + length,
    hasColon: /^["']?[ \t]*=/.test(text.slice(offset + length, offset + length + 20)),
  };
}

function normalizeDottedKey(key: string): string {
  return key
    .split('.')
    .map((part) => unquoted(part.trim()))
    .join('.');
}

function joinKeys(table: string, key: string): string {
  return table === '' ? key : `${table}.${key}`;
}

function splitDotted(path: string): string[] {
  return path === '' ? [] : path.split('.');
}

/** Returns `path` relative to `table` as a list of one key, or an empty list if it is outside the table. */
function keyRelativeTo(path: string, table: string): string[] {
  return path.startsWith(`${table}.`) ? [path.slice(table.length + 1)] : [];
}
