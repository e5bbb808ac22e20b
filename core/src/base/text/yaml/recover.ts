import { isCollection, isMap, isScalar, isSeq, type Node, Scalar } from 'yaml';
import { limits } from '../tree/limits';
import type { Block, SyntaxProblem } from '../tree/node';
import { quotable } from '../tree/quotable';
import { type Attempt, attempt } from './attempt';
import type { SyntaxFault } from './errors';
import { classify, indentOf, Lexical, lineEnd, lineStart } from './lexical';
import { editOf, type Repair, withRepair } from './repair';

/** How many characters are searched for a closing bracket. */
const flowLengthMost = 4096;

/**
 * Repairs the syntax errors of a block one at a time, until the rest can be parsed. An open quote or bracket is
 * closed at the end of its line, a missing colon is added, and a line that cannot be repaired is skipped. Each error
 * is reported once, without the parser's follow-up errors.
 */
export function recover(
  block: Block,
  first: Attempt,
  roundsMax: number,
): { readonly attempt: Attempt; readonly problems: readonly SyntaxProblem[] } {
  const problems: SyntaxProblem[] = [];
  const rounds = Math.min(roundsMax, Math.floor(limits.repairLength / Math.max(1, block.text.length)));
  let current = first;
  for (let round = 0; round < rounds; round++) {
    const fault = current.faults.find((candidate) => !candidate.tolerable);
    if (fault === undefined) break;
    const start = startOf(fault, current);
    const loose = fault.reason === 'unclosed-bracket' ? withLooseFlow(block, current, start) : undefined;
    if (loose !== undefined) {
      current = loose;
      continue;
    }
    const lead = strayLead(current, fault) ?? strayItem(current, fault);
    if (lead !== undefined) {
      problems.push(problemOf(block, current, { ...fault, ...lead, reason: 'indentation' }, lead.from));
      current = attempt(block.text, withRepair(current.repairs, leftOutUntil(current, lead.from, start)));
      continue;
    }
    const mended = mend(block, current, fault, start);
    if (mended === undefined) break;
    problems.push(problemOf(block, current, fault, start, mended.repairs));
    current = mended.attempt;
  }
  for (const fault of current.faults.slice(0, limits.repairs)) {
    problems.push(problemOf(block, current, fault, fault.from));
  }
  return { attempt: current, problems };
}

/** Parses a flow collection regardless of its indentation, as the decoders of the deployment tools do. */
function withLooseFlow(block: Block, current: Attempt, start: number): Attempt | undefined {
  const repairs = looseFlowRepairs(current.text, start).map(({ from, text }): Repair => {
    const at = current.original(from);
    return { from: at, to: at, text };
  });
  if (repairs.length === 0) return undefined;
  const next = attempt(block.text, repairs.reduce(withRepair, current.repairs));
  return next.faults.length < current.faults.length ? next : undefined;
}

/**
 * Returns the first key of a text whose first lines are indented but have no parent key, as while that key is being
 * typed. The parser takes those lines for the whole document, and reports everything below them.
 */
function strayLead(
  { document, text }: Attempt,
  fault: SyntaxFault,
): { readonly from: number; readonly to: number } | undefined {
  if (fault.reason !== 'unexpected' || lineStart(text, fault.from) !== fault.from) return undefined;
  const root = document?.contents;
  const first = isMap(root) && root.flow !== true ? root.items[0]?.key : undefined;
  if (!isScalar(first) || first.range === undefined || first.range === null) return undefined;
  const [from, to] = first.range;
  return from < fault.from && /^ +$/.test(text.slice(lineStart(text, from), from)) ? { from, to } : undefined;
}

/**
 * Returns the first of the keys above a list's first `-` that are indented deeper than the dash. They belong to an
 * item whose dash is being typed. The parser takes them for a map, and reports all items below them.
 */
function strayItem(
  { text }: Attempt,
  { from: dash }: SyntaxFault,
): { readonly from: number; readonly to: number } | undefined {
  const margin = dash - lineStart(text, dash);
  if (!/^ *- /.test(text.slice(dash - margin, dash + 2))) return undefined;
  let lead: { readonly from: number; readonly to: number } | undefined;
  for (let at = lineStart(text, dash); at > 0; ) {
    at = lineStart(text, at - 1);
    const line = text.slice(at, lineEnd(text, at));
    const indent = /^ *(?=[^\s#])/.exec(line)?.[0].length;
    if (indent === undefined) continue;
    if (indent <= margin) return indent < margin && /:\s*(?:#.*)?$/.test(line) ? lead : undefined;
    const key = /^ *[^\s:]+/.exec(line)?.[0] ?? '';
    lead = { from: at + indent, to: at + key.length };
  }
  return undefined;
}

/** Returns a repair that skips the lines from the line of `from` up to, but not including, the line of `to`. */
function leftOutUntil(current: Attempt, from: number, to: number): Repair {
  const first = current.original(lineStart(current.text, from));
  return { from: first, to: Math.max(first, current.original(lineStart(current.text, to))), text: '' };
}

interface Mended {
  readonly attempt: Attempt;
  /** The repairs, if they are likely what the user meant. */
  readonly repairs: readonly Repair[] | undefined;
}

/** Applies the first repair that gets the parser past the fault. The fallback is to skip the line. */
function mend(block: Block, current: Attempt, fault: SyntaxFault, start: number): Mended | undefined {
  const lineTo = current.original(lineEnd(current.text, start));
  const apply = (repairs: readonly Repair[]) =>
    attempt(block.text, repairs.reduce(withRepair, current.repairs));
  for (const repairs of likelyRepairs(current, fault, start)) {
    const next = apply(repairs);
    const further = next.faults.find((candidate) => !candidate.tolerable);
    if (further === undefined || next.original(further.from) > lineTo) return { attempt: next, repairs };
  }
  const without = leftOut(current, start);
  return without === undefined ? undefined : { attempt: apply([without]), repairs: undefined };
}

/** Returns a repair that skips a line except for its list dashes, so that the lines below keep their parent. */
function leftOut(current: Attempt, start: number): Repair | undefined {
  const from = lineStart(current.text, start);
  const line = current.text.slice(from, lineEnd(current.text, start));
  const lead = /^[ \t]*(?:-[ \t]+)*/.exec(line)?.[0].length ?? 0;
  const rest = line.slice(lead).replace(/\r$/, '');
  if (rest.trim() === '') return undefined;
  const at = current.original(from + lead);
  return { from: at, to: Math.max(at, current.original(from + lead + rest.length)), text: '' };
}

/** Returns the candidate repairs of a fault, each as a group of changes. No change copies any of the user's text. */
function likelyRepairs(current: Attempt, fault: SyntaxFault, start: number): readonly (readonly Repair[])[] {
  const { text } = current;
  const insert = (at: number, added: string): Repair => {
    const from = current.original(at);
    return { from, to: from, text: added };
  };
  const end = contentEnd(text, start);
  switch (fault.reason) {
    case 'unclosed-quote': {
      const quote = text[start] ?? '"';
      const inFlow = /[,\]}]/.exec(text.slice(start, end));
      const early = inFlow === null ? [] : [[insert(start + inFlow.index, quote)]];
      return [[insert(end, quote)], ...early];
    }
    case 'unclosed-bracket':
      return [[insert(end, closers(text.slice(start, end)))]];
    case 'missing-colon':
      return headsDeeperLines(text, start) ? [[insert(end, ':')]] : [];
    case 'missing-space': {
      const colon = text.indexOf(':', start);
      return colon < 0 || colon >= end ? [] : [[insert(colon + 1, ' ')]];
    }
    case 'tab': {
      const run = /^\t+/.exec(text.slice(start))?.[0].length ?? 0;
      const from = current.original(start);
      return run === 0 ? [] : [[{ from, to: current.original(start + run), text: '  '.repeat(run) }]];
    }
    case 'escape':
      return [[insert(start, '\\')]];
    case 'reserved-character':
      return text.slice(start, end).includes("'") ? [] : [[insert(start, "'"), insert(end, "'")]];
    default:
      return [];
  }
}

/** Returns the end of a line's content, before trailing white space and a comment. */
function contentEnd(text: string, at: number): number {
  const line = text.slice(at, lineEnd(text, at));
  return at + line.replace(/\s#.*$/, '').trimEnd().length;
}

/** Returns the brackets that close the unclosed brackets of `opened`. Quoted text is skipped. */
function closers(opened: string): string {
  const stack: string[] = [];
  for (const [token] of opened.matchAll(/"(?:[^"\\]|\\.)*"|'[^']*'|[[\]{}]/g)) {
    if (token === '[') stack.push(']');
    else if (token === '{') stack.push('}');
    else if (token === ']' || token === '}') stack.pop();
  }
  return stack.reverse().join('');
}

/** Returns whether a line is a lone word with child lines below it, which suggests a key without its colon. */
function headsDeeperLines(text: string, at: number): boolean {
  const from = lineStart(text, at);
  const end = lineEnd(text, at);
  const head = /^([ \t]*(?:- +)*)[\w.-]+[ \t]*(?:#.*)?\r?$/.exec(text.slice(from, end));
  const next = /^(?:[ \t]*(?:#[^\n]*)?\r?\n)*([ ]*)(- )?/.exec(text.slice(end + 1));
  if (head === null || next === null) return false;
  const indent = head[1]?.length ?? 0;
  const below = next[1]?.length ?? 0;
  return below > indent || (below === indent && next[2] !== undefined);
}

/** Returns the start of a fault: the opening character of an unclosed quote or bracket, or else the parser's position. */
function startOf(fault: SyntaxFault, current: Attempt): number {
  if (fault.reason !== 'unclosed-quote' && fault.reason !== 'unclosed-bracket') return fault.from;
  const open = current.document?.contents;
  return (open && openedAt(open, fault, current.text)) ?? fault.from;
}

/** Returns the start of the outermost unclosed node that begins at or before the fault. */
function openedAt(node: Node, fault: SyntaxFault, text: string): number | undefined {
  const [from, to] = node.range ?? [0, 0];
  if (from > fault.from) return undefined;
  if (isUnclosed(node, text.slice(from, to), fault)) return from;
  if (!isCollection(node)) return undefined;
  const children: unknown[] = isMap(node)
    ? node.items.flatMap((pair) => [pair.key, pair.value])
    : isSeq(node)
      ? node.items
      : [];
  let found: number | undefined;
  for (const child of children) {
    if (isScalar(child) || isCollection(child)) found = openedAt(child, fault, text) ?? found;
  }
  return found;
}

function isUnclosed(node: Node, source: string, fault: SyntaxFault): boolean {
  if (isScalar(node)) {
    if (fault.reason !== 'unclosed-quote') return false;
    const quote =
      node.type === Scalar.QUOTE_DOUBLE ? '"' : node.type === Scalar.QUOTE_SINGLE ? "'" : undefined;
    return quote !== undefined && (source.length < 2 || !source.endsWith(quote));
  }
  if (fault.reason !== 'unclosed-bracket' || !isCollection(node) || node.flow !== true) return false;
  return !/[\]}]$/.test(source) || closers(source) !== '';
}

function problemOf(
  block: Block,
  current: Attempt,
  fault: SyntaxFault,
  start: number,
  repairs?: readonly Repair[],
): SyntaxProblem {
  const from = current.original(start);
  const wanted = start === fault.from ? current.original(fault.to) : from + 1;
  const to = Math.min(block.text.length, Math.max(from + 1, wanted));
  const at = { block, from: Math.min(from, to), to };
  const found = quotable(block.text.slice(at.from, at.to));
  const change = repairs === undefined ? {} : { repair: repairs.map((repair) => editOf(block, repair)) };
  if (fault.reason === 'tab') return { code: 'yaml/tab', at, args: {}, ...change };
  if (fault.reason === 'too-deep') return { code: 'yaml/too-deep', at, args: { limit: limits.depth } };
  return { code: 'yaml/syntax', at, args: { reason: fault.reason, found }, ...change };
}

/** Returns repairs that replace each indenting tab with `width` spaces. */
export function tabRepairs(text: string, width: number): readonly Repair[] {
  if (!/^ *\t/m.test(text)) return [];
  const marks = classify(text);
  const repairs: Repair[] = [];
  for (const match of text.matchAll(/^[ ]*(\t[ \t]*)(?=[^\s#])/gm)) {
    const run = match[1] ?? '';
    const from = match.index + match[0].length - run.length;
    if (marks[from] !== Lexical.structure) continue;
    repairs.push({ from, to: from + run.length, text: run.replaceAll('\t', ' '.repeat(width)) });
  }
  return repairs;
}

/**
 * Returns repairs that indent the lines of a multi-line flow collection deeper than its key. YAML 1.2 requires that,
 * but the deployment tools do not, so it is not reported. Returns no repairs if the bracket at `start` is not closed.
 */
function looseFlowRepairs(text: string, start: number): readonly Repair[] {
  const close = closingBracket(text, start);
  if (close === undefined) return [];
  const from = lineStart(text, start);
  const lead = /^[ ]*(?:- +)*/.exec(text.slice(from, start))?.[0].length ?? 0;
  const repairs: Repair[] = [];
  for (let at = lineEnd(text, start) + 1; at <= close; at = lineEnd(text, at) + 1) {
    const missing = lead + 1 - indentOf(text, at, lineEnd(text, at));
    if (missing > 0) repairs.push({ from: at, to: at, text: ' '.repeat(missing) });
  }
  return repairs;
}

function closingBracket(text: string, start: number): number | undefined {
  let depth = 0;
  const token = /"(?:[^"\\]|\\.)*"|'[^']*'|(?<=\s)#[^\n]*|[[\]{}]/gs;
  token.lastIndex = start;
  for (let found = token.exec(text); found !== null; found = token.exec(text)) {
    if (found.index > start + flowLengthMost) return undefined;
    const [c] = found;
    if (c === '[' || c === '{') depth++;
    else if (c === ']' || c === '}') depth--;
    if (depth === 0) return found.index;
  }
  return undefined;
}
