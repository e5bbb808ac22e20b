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
const repairsMax = 8;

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

function parse(scalar: ScalarNode, offsets: ScalarOffsets | undefined): ParsedToml {
  const problems: TomlProblem[] = [];
  let text = scalar.text;
  const nothing: MapNode = { ...place(scalar), kind: 'map', flow: false, pairs: [] };
  if (text.length > limits.tomlLength) {
    return { root: nothing, problems: [{ at: place(scalar), fault: 'too-large' }] };
  }
  const deep = tooDeepAt(text, limits.tomlDepth);
  if (deep !== undefined) {
    return {
      root: nothing,
      problems: [{ at: placeOf(scalar, offsets, deep, deep + 1), fault: 'too-deep' }],
    };
  }
  for (let repairs = 0; repairs <= repairsMax; repairs++) {
    try {
      const program = parseTOML(text, { tomlVersion: '1.0' });
      problems.sort((a, b) => a.at.from - b.at.from);
      return { root: new Converter(scalar, offsets).table(program.body[0].body, scalar), problems };
    } catch (error) {
      if (!(error instanceof ParseError)) throw error;
      const faulty = faultyLine(text, error.index);
      if (faulty === undefined) {
        // Only white space is left, but TOML allows only spaces and tabs as white space.
        const at = Math.min(error.index, text.length);
        const isTold = problems.length > 0;
        if (!isTold)
          problems.push({ at: placeOf(scalar, offsets, at, at), fault: tomlFaultOf(error.message) });
        break;
      }
      const { from, to } = faulty;
      problems.push({ at: placeOf(scalar, offsets, from, to), fault: tomlFaultOf(error.message) });
      text = withoutLine(text, faulty);
    }
  }
  return { root: nothing, problems };
}

interface Line {
  readonly from: number;
  readonly to: number;
}

/**
 * Returns the line to skip after an error at `index`. The cause may be that line, the previous line (a missing
 * value), or a line with an unclosed bracket or quote. Chooses the line whose removal lets the parser get furthest.
 */
function faultyLine(text: string, index: number): Line | undefined {
  const here = lineAt(text, Math.min(index, text.length));
  const candidates = [here, lineBefore(text, here), openedBefore(text, here)].filter(
    (line): line is Line => line !== undefined && text.slice(line.from, line.to).trim() !== '',
  );
  let best: { readonly line: Line; readonly reach: number } | undefined;
  for (const line of candidates) {
    const reach = reachOf(withoutLine(text, line));
    if (best === undefined || reach > best.reach) best = { line, reach };
    if (reach === Number.POSITIVE_INFINITY) break;
  }
  return best?.line;
}

/** Returns the offset of the first parse error, or infinity if there is none. */
function reachOf(text: string): number {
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
    const stated = text.slice(0, end).trimEnd().length;
    if (stated === 0) return undefined;
    const line = lineAt(text, stated - 1);
    if (!/^\s*#/.test(text.slice(line.from, line.to))) return line;
    end = line.from;
  }
}

/** Returns the nearest earlier line whose value has an unclosed bracket or triple quote. */
function openedBefore(text: string, { from }: Line): Line | undefined {
  for (let line = lineBefore(text, { from, to: from }); line !== undefined; line = lineBefore(text, line)) {
    const value = /=(.*)$/.exec(text.slice(line.from, line.to))?.[1];
    if (value !== undefined && isOpen(value)) return line;
  }
  return undefined;
}

function isOpen(value: string): boolean {
  const count = (sign: string) => value.split(sign).length - 1;
  return (
    count('[') > count(']') || count('{') > count('}') || count('"""') % 2 === 1 || count("'''") % 2 === 1
  );
}

function place({ block, from, to }: Place): Place {
  return { block, from, to };
}

function placeOf(scalar: ScalarNode, offsets: ScalarOffsets | undefined, from: number, to: number): Place {
  const start = offsets?.[from];
  const end = offsets?.[to];
  if (start === undefined || end === undefined) return place(scalar);
  return { block: scalar.block, from: start, to: Math.max(start, end) };
}

type Entry = AST.TOMLKeyValue | AST.TOMLTable;

class Converter {
  constructor(
    private readonly scalar: ScalarNode,
    private readonly offsets: ScalarOffsets | undefined,
  ) {}

  table(entries: readonly Entry[], at: Place): MapNode {
    const pairs: Pair[] = [];
    /** The pairs of each item of a list of tables, and the items of each list, by their paths. */
    const tables = new Map([['', pairs]]);
    const lists = new Map<string, YamlNode[]>();
    for (const entry of entries) {
      if (entry.type === 'TOMLKeyValue') {
        pairs.push({ ...this.place(entry), key: this.key(entry.key), value: this.value(entry.value) });
        continue;
      }
      this.addTable(entry, tables, lists);
    }
    return { ...place(at), kind: 'map', flow: false, pairs };
  }

  /** Adds a table to its parent. `[a.b]` below `[[a]]` belongs to the last item of `a`. */
  private addTable(entry: AST.TOMLTable, tables: Map<string, Pair[]>, lists: Map<string, YamlNode[]>): void {
    const { resolvedKey: path } = entry;
    const isItem = entry.kind === 'array';
    const own =
      path.findLastIndex(
        (part, index) => typeof part === 'number' && !(isItem && index === path.length - 1),
      ) + 1;
    const within = path.slice(0, own);
    const owner = tables.get(pathOf(within)) ?? [];
    const key = this.key(entry.key, within.filter((part) => typeof part === 'string').length);
    const where = this.place(entry);
    const value = this.table(entry.body, where);
    if (!isItem) {
      owner.push({ ...where, key, value });
      return;
    }
    tables.set(pathOf(path), value.pairs as Pair[]);
    const items = lists.get(pathOf(path.slice(0, -1)));
    if (items !== undefined) {
      items.push(value);
      return;
    }
    const first: YamlNode[] = [value];
    lists.set(pathOf(path.slice(0, -1)), first);
    owner.push({ ...where, key, value: { ...where, kind: 'sequence', flow: false, items: first } });
  }

  private value(node: AST.TOMLContentNode): YamlNode {
    const where = this.place(node);
    switch (node.type) {
      case 'TOMLArray':
        return {
          ...where,
          kind: 'sequence',
          flow: true,
          items: node.elements.map((item) => this.value(item)),
        };
      case 'TOMLInlineTable':
        return { ...this.table(node.body, where), flow: true };
      case 'TOMLValue':
        return { ...where, kind: 'scalar', ...textOf(node) };
    }
  }

  /** Converts a key to a scalar, without its first `skipped` parts, which name the enclosing tables. */
  private key(node: AST.TOMLKey, skipped = 0): ScalarNode {
    const keys = node.keys.slice(skipped);
    const text = keys.map((part) => (part.type === 'TOMLBare' ? part.name : part.value)).join('.');
    return { ...this.place(node), kind: 'scalar', style: 'plain', text };
  }

  private place(node: AST.HasLocs): Place {
    return placeOf(this.scalar, this.offsets, node.range[0], node.range[1]);
  }
}

function pathOf(parts: readonly (string | number)[]): string {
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
