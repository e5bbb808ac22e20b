/** Builds edits of TOML that is embedded in a YAML scalar. That scalar is called the host. */

import { parseTomlText } from '../toml/toml';
import type { Edit, MapNode, Pair, ScalarNode } from '../tree/node';
import { scalarOffsets } from '../tree/scalar-offsets';
import { indentOf, lineEnd, lineStart } from '../yaml/lexical';
import { editsOverlap, lineBreakOf, replaceScalar } from './edit';
import type { EditValue } from './render';

/** A replacement, with offsets in the TOML text. */
interface Change {
  readonly from: number;
  readonly to: number;
  readonly newText: string;
}

/**
 * Sets the TOML key at a path such as `['flash', 'service_addr']`, whether it is dotted or nested. A missing key or
 * table is added. A literal block is edited in place, and a scalar of another style is rewritten. Returns no edits
 * for a value that TOML cannot express.
 */
export function setTomlValue(host: ScalarNode, path: readonly string[], value: EditValue): readonly Edit[] {
  const { text } = host;
  const written = tomlText(value);
  const { root } = parseTomlText(text);
  const found = findPair(root, path);
  if (written === undefined || path.length === 0) return [];
  if (found?.pair.value === undefined) {
    const added = insertion(text, root, path, written);
    return added === undefined ? [] : inHost(host, added);
  }
  const { from, to } = found.pair.value;
  // A table spans several lines, so it cannot be replaced like a value.
  const isTable = found.pair.value.kind === 'map' && !found.pair.value.flow;
  return isTable ? [] : inHost(host, { from, to, newText: written });
}

/** Removes the key at a path with its line, or with its comma in an inline table. */
export function removeTomlKey(host: ScalarNode, path: readonly string[]): readonly Edit[] {
  const { text } = host;
  const found = findPair(parseTomlText(text).root, path);
  if (found === undefined || (found.pair.value?.kind === 'map' && !found.pair.value.flow)) return [];
  const { pair, map } = found;
  if (map.flow) {
    const index = map.pairs.indexOf(pair);
    const next = map.pairs[index + 1];
    const before = map.pairs[index - 1];
    const change =
      next === undefined
        ? { from: before?.to ?? pair.from, to: pair.to }
        : { from: pair.from, to: next.from };
    return inHost(host, { ...change, newText: '' });
  }
  const from = lineStart(text, pair.from);
  const end = lineEnd(text, pair.to);
  // Remove the last line with the line break before it, because the final line break belongs to the YAML scalar.
  const isLast = end + 1 >= text.length;
  const change = isLast ? { from: Math.max(0, from - 1), to: end } : { from, to: end + 1 };
  return inHost(host, { ...change, newText: '' });
}

/**
 * Moves a value to another path. If only the name changes, the key is renamed in place. Otherwise the value moves to
 * its new table. A plain key never becomes a dotted key, because TiDB Operator v1 cannot read dotted keys.
 */
export function renameTomlKey(
  host: ScalarNode,
  path: readonly string[],
  to: readonly string[],
): readonly Edit[] {
  const { text } = host;
  const { root } = parseTomlText(text);
  const pair = findPair(root, path)?.pair;
  const value = pair?.value;
  if (pair === undefined || value === undefined || isTable(value)) return [];
  const above = path.length - pair.key.text.split('.').length;
  const name = to.slice(above);
  const isBeside = to.length > above && path.slice(0, above).every((part, index) => part === to[index]);
  if (isBeside && (name.length === 1 || pair.key.text.includes('.'))) {
    return inHost(host, { from: pair.key.from, to: pair.key.to, newText: name.map(bareKey).join('.') });
  }
  const added = insertion(text, root, to, text.slice(value.from, value.to));
  const removed = removeTomlKey(host, path);
  if (added === undefined || host.style !== 'literal' || removed.length === 0) return [];
  if (text.slice(0, lineStart(text, pair.from)).trim() === '' && text.slice(pair.to).trim() === '') {
    return inHost(host, { ...added, from: pair.from, to: pair.to, newText: added.newText.trimStart() });
  }
  const edits = [...inHost(host, added), ...removed];
  return edits.some((edit) => removed.some((other) => edit !== other && editsOverlap(edit, other)))
    ? []
    : edits;
}

/**
 * Returns a TOML text in which the dotted name `table` is replaced by a new table of these values, at the end.
 * Returns undefined if the result is not valid TOML, as when the old table is inside an inline table.
 */
export function withTomlTable(
  text: string,
  table: string,
  values: ReadonlyMap<string, string>,
): string | undefined {
  const pairsInside = ({ pairs }: MapNode, above: string): Pair[] =>
    pairs.flatMap((pair) => {
      const name = `${above}${pair.key.text}.`;
      if (name.startsWith(`${table}.`)) return pair;
      return pair.value?.kind === 'map' && !pair.value.flow ? pairsInside(pair.value, name) : [];
    });
  const { root, problems } = parseTomlText(text);
  const kept = pairsInside(root, '').reduceRight(
    (rest, { from, to }) =>
      rest.slice(0, lineStart(rest, from)) + rest.slice(lineEnd(rest, to)).replace(/^\s*\n/, ''),
    text.trimEnd(),
  );
  const lines = [...values].map(([key, value]) => `${bareKey(key)} = ${tomlText(value)}\n`);
  const result = `${kept.replace(/[^\n]$/, '$&\n')}[${table}]\n${lines.join('')}`;
  return problems.length + parseTomlText(result).problems.length === 0 ? result : undefined;
}

interface Found {
  readonly pair: Pair;
  readonly map: MapNode;
}

/** Returns the pair at a path. The keys may be dotted or nested, in tables or in inline tables. */
function findPair(map: MapNode, path: readonly string[]): Found | undefined {
  for (const pair of map.pairs) {
    const name = pair.key.text;
    const length = nameLength(name, path);
    if (length === path.length) return { pair, map };
    if (length === 0 || pair.value?.kind !== 'map') continue;
    const found = findPair(pair.value, path.slice(length));
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Returns how many leading parts of a path a dotted name matches, or 0 if it does not match. */
function nameLength(name: string, path: readonly string[]): number {
  for (let length = 1; length <= path.length; length++) {
    if (path.slice(0, length).join('.') === name) return length;
  }
  return 0;
}

/** Returns the change that adds a key: to its existing table, or else at the top level or in a new table. */
function insertion(
  text: string,
  root: MapNode,
  path: readonly string[],
  written: string,
): Change | undefined {
  for (let length = path.length - 1; length > 0; length--) {
    const pair = findPair(root, path.slice(0, length))?.pair;
    if (pair === undefined) continue;
    if (pair.value?.kind !== 'map') return undefined;
    const inside = path[length] ?? '';
    const isDotted = pair.value.pairs.some(({ key }) => key.text.startsWith(`${inside}.`));
    if (length < path.length - 1 && !pair.value.flow && !isDotted) break;
    const entry = `${path.slice(length).map(bareKey).join('.')} = ${written}`;
    const last = pair.value.pairs.at(-1);
    if (!pair.value.flow) return below(text, (last ?? pair.key).to, entry, (last ?? pair).from);
    const at = last?.to ?? pair.value.from + 1;
    return { from: at, to: at, newText: last === undefined ? ` ${entry} ` : `, ${entry}` };
  }
  const heads = root.pairs.filter(({ value }) => !isTable(value));
  const last = heads.at(-1);
  const [first = ''] = path;
  if (path.length === 1 || heads.some(({ key }) => key.text.startsWith(`${first}.`))) {
    // A top-level key must come before all tables.
    const line = `${path.map(bareKey).join('.')} = ${written}`;
    if (last !== undefined) return below(text, last.to, line, last.from);
    return { from: 0, to: 0, newText: text === '' ? line : `${line}\n` };
  }
  const table = path.slice(0, -1).map(bareKey).join('.');
  const lines = `[${table}]\n${bareKey(path[path.length - 1] ?? '')} = ${written}`;
  const end = text.trimEnd().length;
  return { from: end, to: end, newText: end === 0 ? lines : `\n${lines}` };
}

function isTable(value: Pair['value']): boolean {
  return (value?.kind === 'map' || value?.kind === 'sequence') && !value.flow;
}

/** Returns a change that inserts `line` below the line of offset `to`, indented like the line of offset `like`. */
function below(text: string, to: number, line: string, like: number): Change {
  const at = lineEnd(text, to);
  const from = lineStart(text, like);
  return { from: at, to: at, newText: `\n${' '.repeat(indentOf(text, from, lineEnd(text, from)))}${line}` };
}

function bareKey(name: string): string {
  return /^[A-Za-z0-9_-]+$/.test(name) ? name : JSON.stringify(name);
}

/** Returns a value as one line of TOML, or undefined if TOML cannot express it, as with null. */
function tomlText(value: EditValue): string | undefined {
  if (value === null) return undefined;
  // JSON does not escape character 127, but TOML forbids it.
  if (typeof value === 'string') return JSON.stringify(value).replaceAll('\u007f', '\\u007f');
  if (typeof value !== 'object')
    return Number.isFinite(value) || typeof value === 'boolean' ? String(value) : undefined;
  if (Array.isArray(value)) {
    const items = value.map(tomlText);
    return items.includes(undefined) ? undefined : `[${items.join(', ')}]`;
  }
  const pairs = Object.entries(value).map(([key, inner]) => [bareKey(key), tomlText(inner)] as const);
  if (pairs.some(([, inner]) => inner === undefined)) return undefined;
  return `{ ${pairs.map(([key, inner]) => `${key} = ${inner}`).join(', ')} }`;
}

/**
 * Converts a change of the TOML to an edit of the file. A literal block is edited in place, and another scalar is
 * rewritten. Returns no edits if the change adds a TOML error, such as a key that is also a table.
 */
function inHost(host: ScalarNode, { from, to, newText }: Change): readonly Edit[] {
  const text = host.text.slice(0, from) + newText + host.text.slice(to);
  if (parseTomlText(text).problems.length > parseTomlText(host.text).problems.length) return [];
  const offsets = host.style === 'literal' ? scalarOffsets(host) : undefined;
  if (offsets === undefined || text.trim() === '' || host.text.trim() === '')
    return replaceScalar(host, text);
  const { block } = host;
  const lineBreak = lineBreakOf(block.text);
  const indented = newText.replaceAll('\n', lineBreak + ' '.repeat(contentIndent(host, offsets)));
  const start = offsets[from] ?? host.to;
  return [{ at: { block, from: start, to: Math.max(start, offsets[to] ?? host.to) }, newText: indented }];
}

/** Returns the indentation that the YAML file adds to each line of a literal block. */
function contentIndent(host: ScalarNode, offsets: readonly number[]): number {
  const { text } = host.block;
  const first = host.text.search(/\S/);
  const at = offsets[first] ?? host.from;
  const column = at - lineStart(text, at);
  return column - (first - lineStart(host.text, first));
}
