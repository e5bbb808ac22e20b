/**
 * Parses TOML into the same tree of nodes as YAML. TiDB Operator's manifests embed TOML in YAML scalars, so the
 * positions are mapped back to the YAML file. A line with an error is skipped, so that the rest can still be checked.
 */

import { type AST, ParseError, parseTOML } from 'toml-eslint-parser';
import type { TomlFault } from '../../messages/toml';
import { limits } from '../tree/limits';
import type { MapNode, Pair, Place, ScalarNode, YamlNode } from '../tree/node';
import { type ScalarOffsets, scalarOffsets } from '../tree/scalar-offsets';
import { tooDeepAt } from '../yaml/depth';
import { lineEnd, lineStart } from '../yaml/lexical';
import { tomlFaultOf } from './faults';

/** A TOML text, parsed into the same tree as YAML. Its places are in the block that contains the text. */
export interface ParsedToml {
  /** A table `[a.b]` is one pair with the key `a.b`. Readers treat dotted and nested keys alike. */
  readonly root: MapNode;
  readonly problems: readonly TomlProblem[];
}

export interface TomlProblem {
  readonly at: Place;
  readonly fault: TomlFault;
}

/** The most faulty lines that are skipped before the parser gives up. */
const maxSkippedLines = 8;

/** Parses the TOML inside a YAML scalar of any style. Never throws: a faulty line is reported and skipped. */
export function parseToml(scalar: ScalarNode): ParsedToml {
  return parse(scalar, scalarOffsets(scalar));
}

/** Parses a standalone TOML text. The places are offsets in that text. */
export function parseTomlText(text: string): ParsedToml {
  const block = { path: '', text, start: 0 };
  const scalar: ScalarNode = { kind: 'scalar', block, from: 0, to: text.length, style: 'literal', text };
  return parse(
    scalar,
    Array.from({ length: text.length + 1 }, (_, offset) => offset),
  );
}

/** Parses the text of a scalar. `offsets` gives the offset in the YAML block for each offset in the TOML text. */
function parse(scalar: ScalarNode, offsets: ScalarOffsets | undefined): ParsedToml {
  const problems: TomlProblem[] = [];
  let text = scalar.text;
  const emptyRoot: MapNode = { ...place(scalar), kind: 'map', flow: false, pairs: [] };
  if (text.length > limits.tomlLength) {
    return { root: emptyRoot, problems: [{ at: place(scalar), fault: 'too-large' }] };
  }
  const tooDeepOffset = tooDeepAt(text, limits.tomlDepth);
  if (tooDeepOffset !== undefined) {
    return {
      root: emptyRoot,
      problems: [{ at: placeOf(scalar, offsets, tooDeepOffset, tooDeepOffset + 1), fault: 'too-deep' }],
    };
  }
  for (let skippedLines = 0; skippedLines <= maxSkippedLines; skippedLines++) {
    try {
      const program = parseTOML(text, { tomlVersion: '1.0' });
      problems.sort((a, b) => a.at.from - b.at.from);
      return { root: new Converter(scalar, offsets).table(program.body[0].body, scalar), problems };
    } catch (error) {
      if (!(error instanceof ParseError)) throw error;
      const lineToSkip = faultyLine(text, error.index);
      if (lineToSkip === undefined) {
        // No line with content can be blamed, so the error is in white space that TOML forbids. Stop here.
        const at = Math.min(error.index, text.length);
        if (problems.length === 0)
          problems.push({ at: placeOf(scalar, offsets, at, at), fault: tomlFaultOf(error.message) });
        break;
      }
      const { from, to } = lineToSkip;
      problems.push({ at: placeOf(scalar, offsets, from, to), fault: tomlFaultOf(error.message) });
      text = withoutLine(text, lineToSkip);
    }
  }
  return { root: emptyRoot, problems };
}

interface Line {
  readonly from: number;
  readonly to: number;
}

/**
 * Returns the line to skip after an error at `index`. The cause may be on the error's line, on the previous line (a
 * missing value), or on an earlier line with an unclosed bracket or quote. Chooses the line whose removal lets the
 * parser get furthest.
 */
function faultyLine(text: string, index: number): Line | undefined {
  const errorLine = lineAt(text, Math.min(index, text.length));
  const candidates = [errorLine, lineBefore(text, errorLine), unclosedLineBefore(text, errorLine)].filter(
    (line): line is Line => line !== undefined && text.slice(line.from, line.to).trim() !== '',
  );
  let best: { readonly line: Line; readonly reach: number } | undefined;
  for (const line of candidates) {
    const reach = firstErrorOffset(withoutLine(text, line));
    if (best === undefined || reach > best.reach) best = { line, reach };
    if (reach === Number.POSITIVE_INFINITY) break;
  }
  return best?.line;
}

/** Returns the offset of the first parse error, or infinity if there is none. */
function firstErrorOffset(text: string): number {
  try {
    parseTOML(text, { tomlVersion: '1.0' });
    return Number.POSITIVE_INFINITY;
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    return error.index;
  }
}

/** Replaces a line with spaces, so that later offsets do not shift. */
function withoutLine(text: string, { from, to }: Line): string {
  return text.slice(0, from) + ' '.repeat(to - from) + text.slice(to);
}

function lineAt(text: string, at: number): Line {
  const from = lineStart(text, at);
  return { from, to: lineEnd(text, from) };
}

/** Returns the nearest earlier line that is neither empty nor a comment. */
function lineBefore(text: string, { from }: Line): Line | undefined {
  for (let end = from; ; ) {
    const contentEnd = text.slice(0, end).trimEnd().length;
    if (contentEnd === 0) return undefined;
    const line = lineAt(text, contentEnd - 1);
    if (!/^\s*#/.test(text.slice(line.from, line.to))) return line;
    end = line.from;
  }
}

/** Returns the nearest earlier line whose value has an unclosed bracket or triple quote. */
function unclosedLineBefore(text: string, { from }: Line): Line | undefined {
  for (let line = lineBefore(text, { from, to: from }); line !== undefined; line = lineBefore(text, line)) {
    const value = /=(.*)$/.exec(text.slice(line.from, line.to))?.[1];
    if (value !== undefined && hasUnclosedDelimiter(value)) return line;
  }
  return undefined;
}

/** Returns whether a value has an unclosed bracket or triple quote. */
function hasUnclosedDelimiter(value: string): boolean {
  const count = (delimiter: string) => value.split(delimiter).length - 1;
  return (
    count('[') > count(']') || count('{') > count('}') || count('"""') % 2 === 1 || count("'''") % 2 === 1
  );
}

/** Returns only the range of a node, without its other fields. */
function place({ block, from, to }: Place): Place {
  return { block, from, to };
}

/** Maps a range of the TOML text to a place in the YAML block. Without offsets, it returns the whole scalar. */
function placeOf(scalar: ScalarNode, offsets: ScalarOffsets | undefined, from: number, to: number): Place {
  const start = offsets?.[from];
  const end = offsets?.[to];
  if (start === undefined || end === undefined) return place(scalar);
  return { block: scalar.block, from: start, to: Math.max(start, end) };
}

type Entry = AST.TOMLKeyValue | AST.TOMLTable;

/** Converts the syntax tree of the TOML parser into YAML nodes. */
class Converter {
  constructor(
    private readonly scalar: ScalarNode,
    private readonly offsets: ScalarOffsets | undefined,
  ) {}

  table(entries: readonly Entry[], at: Place): MapNode {
    const pairs: Pair[] = [];
    /** Maps the path of a parent table to its pairs. A parent is the root or an item of an `[[array of tables]]`. */
    const pairsByPath = new Map([['', pairs]]);
    /** The items of each `[[array of tables]]`, by its path. */
    const itemsByPath = new Map<string, YamlNode[]>();
    for (const entry of entries) {
      if (entry.type === 'TOMLKeyValue') {
        pairs.push({ ...this.place(entry), key: this.key(entry.key), value: this.value(entry.value) });
        continue;
      }
      this.addTable(entry, pairsByPath, itemsByPath);
    }
    return { ...place(at), kind: 'map', flow: false, pairs };
  }

  /**
   * Adds a `[table]`, or an item of an `[[array of tables]]`, to its parent. `[a.b]` below `[[a]]` belongs to the
   * last item of `a`. Any other table belongs to the root.
   */
  private addTable(
    entry: AST.TOMLTable,
    pairsByPath: Map<string, Pair[]>,
    itemsByPath: Map<string, YamlNode[]>,
  ): void {
    const { resolvedKey: path } = entry;
    const isArrayItem = entry.kind === 'array';
    // `path` has an index after each array's name. The parent's path ends at the last index, not counting the entry's
    // own. Below the first `[[a]]`, both `[a.b]` (path `a, 0, b`) and `[[a.c]]` (path `a, 0, c, 0`) have the parent `a,
    // 0`.
    const parentPathLength =
      path.findLastIndex(
        (part, index) => typeof part === 'number' && !(isArrayItem && index === path.length - 1),
      ) + 1;
    const parentPath = path.slice(0, parentPathLength);
    const parentPairs = pairsByPath.get(pathKey(parentPath)) ?? [];
    const key = this.key(entry.key, parentPath.filter((part) => typeof part === 'string').length);
    const entryPlace = this.place(entry);
    const value = this.table(entry.body, entryPlace);
    if (!isArrayItem) {
      parentPairs.push({ ...entryPlace, key, value });
      return;
    }
    pairsByPath.set(pathKey(path), value.pairs as Pair[]);
    const items = itemsByPath.get(pathKey(path.slice(0, -1)));
    if (items !== undefined) {
      items.push(value);
      return;
    }
    const newItems: YamlNode[] = [value];
    itemsByPath.set(pathKey(path.slice(0, -1)), newItems);
    parentPairs.push({
      ...entryPlace,
      key,
      value: { ...entryPlace, kind: 'sequence', flow: false, items: newItems },
    });
  }

  private value(node: AST.TOMLContentNode): YamlNode {
    const entryPlace = this.place(node);
    switch (node.type) {
      case 'TOMLArray':
        return {
          ...entryPlace,
          kind: 'sequence',
          flow: true,
          items: node.elements.map((item) => this.value(item)),
        };
      case 'TOMLInlineTable':
        return { ...this.table(node.body, entryPlace), flow: true };
      case 'TOMLValue':
        return { ...entryPlace, kind: 'scalar', ...textOf(node) };
    }
  }

  /** Converts a key to a scalar. The first `skippedParts` parts name the enclosing tables, and are left out. */
  private key(node: AST.TOMLKey, skippedParts = 0): ScalarNode {
    const keys = node.keys.slice(skippedParts);
    const text = keys.map((part) => (part.type === 'TOMLBare' ? part.name : part.value)).join('.');
    return { ...this.place(node), kind: 'scalar', style: 'plain', text };
  }

  private place(node: AST.HasLocs): Place {
    return placeOf(this.scalar, this.offsets, node.range[0], node.range[1]);
  }
}

function pathKey(parts: readonly (string | number)[]): string {
  return parts.join('\0');
}

/** Returns the text and style of a value. Strings keep a quoted style, so that `"3"` differs from `3`. */
function textOf(node: AST.TOMLValue): { readonly text: string; readonly style: ScalarNode['style'] } {
  switch (node.kind) {
    case 'string':
      return { text: node.value, style: node.style === 'basic' ? 'double' : 'single' };
    case 'integer':
    case 'float':
      // The parser returns an empty string for a lone zero.
      return { text: node.number === '' ? '0' : node.number, style: 'plain' };
    case 'boolean':
      return { text: String(node.value), style: 'plain' };
    default:
      return { text: node.datetime, style: 'plain' };
  }
}
