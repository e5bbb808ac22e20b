/**
 * Recovers from YAML syntax errors, so that the text around them can be read. It uses these terms:
 * - A repair is a replacement that is applied to a copy of the block. Its offsets are in the original block.
 * - An attempt is one run of the parser with some repairs.
 * - A fault is an error that remains in an attempt. Its offsets are in the attempt's repaired text.
 */

import { isCollection, isMap, isScalar, isSeq, type Node, Scalar } from 'yaml';
import { limits } from '../tree/limits';
import type { Block, SyntaxProblem } from '../tree/node';
import { quotable } from '../tree/quotable';
import { attempt, type ParseAttempt } from './attempt';
import type { SyntaxFault } from './errors';
import { indentOf, Lexical, lexicalClassesOf, lineEnd, lineStart } from './lexical';
import { editOf, type SyntaxRepair, withRepair } from './repair';

/** How many characters are searched for a closing bracket. */
const maxBracketSearchLength = 4096;

/**
 * Repairs the syntax errors of a block one at a time, until the rest can be parsed. An open quote or bracket is closed
 * at the end of its line, a missing colon is added, and a line that cannot be repaired is skipped. Each error is
 * reported once, without the parser's follow-up errors.
 */
export function recover(
  block: Block,
  first: ParseAttempt,
  maxRounds: number,
): { readonly attempt: ParseAttempt; readonly problems: readonly SyntaxProblem[] } {
  const problems: SyntaxProblem[] = [];
  const rounds = Math.min(maxRounds, Math.floor(limits.repairLength / Math.max(1, block.text.length)));
  let current = first;
  for (let round = 0; round < rounds; round++) {
    // A tolerable fault does not distort the tree, so it is reported but not repaired.
    const fault = current.faults.find((candidate) => !candidate.tolerable);
    if (fault === undefined) break;
    const start = startOf(fault, current);
    const reindented =
      fault.reason === 'unclosed-bracket' ? withIndentedBrackets(block, current, start) : undefined;
    if (reindented !== undefined) {
      current = reindented;
      continue;
    }
    // The real cause may be earlier lines that lack their parent key or their list dash. If so, report the first key in
    // those lines, and skip the lines.
    const orphanKey = keyWithoutParent(current, fault) ?? keyWithoutDash(current, fault);
    if (orphanKey !== undefined) {
      problems.push(
        problemOf(block, current, { ...fault, ...orphanKey, reason: 'indentation' }, orphanKey.from),
      );
      current = attempt(
        block.text,
        withRepair(current.repairs, skipLinesRepair(current, orphanKey.from, start)),
      );
      continue;
    }
    const repaired = repairFault(block, current, fault, start);
    if (repaired === undefined) break;
    problems.push(problemOf(block, current, fault, start, repaired.repairs));
    current = repaired.attempt;
  }
  for (const fault of current.faults.slice(0, limits.repairs)) {
    problems.push(problemOf(block, current, fault, fault.from));
  }
  return { attempt: current, problems };
}

/** Indents the continuation lines of a bracketed collection and parses again. Returns undefined if that does not help. */
function withIndentedBrackets(block: Block, current: ParseAttempt, start: number): ParseAttempt | undefined {
  const repairs = bracketIndentRepairs(current.text, start).map(({ from, text }): SyntaxRepair => {
    const at = current.toBlockOffset(from);
    return { from: at, to: at, text };
  });
  if (repairs.length === 0) return undefined;
  const next = attempt(block.text, repairs.reduce(withRepair, current.repairs));
  return next.faults.length < current.faults.length ? next : undefined;
}

/**
 * Returns the range of the first key if the text starts with indented lines that have no parent key. This happens
 * while the user is typing that parent key. The parser takes those lines for the whole document, and would report
 * everything below them.
 */
function keyWithoutParent(
  { document, text }: ParseAttempt,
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
 * Returns the range of the first key in a list item that lacks its dash. This happens while the user is typing the
 * item. Only a list's first item is recognized: the parser takes it for a map, and would report all items below it.
 */
function keyWithoutDash(
  { text }: ParseAttempt,
  { from: dash }: SyntaxFault,
): { readonly from: number; readonly to: number } | undefined {
  const dashColumn = dash - lineStart(text, dash);
  if (!/^ *- /.test(text.slice(dash - dashColumn, dash + 2))) return undefined;
  let firstKey: { readonly from: number; readonly to: number } | undefined;
  for (let at = lineStart(text, dash); at > 0; ) {
    at = lineStart(text, at - 1);
    const line = text.slice(at, lineEnd(text, at));
    const indent = /^ *(?=[^\s#])/.exec(line)?.[0].length;
    if (indent === undefined) continue;
    if (indent <= dashColumn) return indent < dashColumn && /:\s*(?:#.*)?$/.test(line) ? firstKey : undefined;
    const key = /^ *[^\s:]+/.exec(line)?.[0] ?? '';
    firstKey = { from: at + indent, to: at + key.length };
  }
  return undefined;
}

/** Returns a repair that skips the lines from the line of `from` up to, but not including, the line of `to`. */
function skipLinesRepair(current: ParseAttempt, from: number, to: number): SyntaxRepair {
  const first = current.toBlockOffset(lineStart(current.text, from));
  return { from: first, to: Math.max(first, current.toBlockOffset(lineStart(current.text, to))), text: '' };
}

interface RepairedAttempt {
  readonly attempt: ParseAttempt;
  /** The added repairs, to be offered as a fix. Undefined if the line was only skipped. */
  readonly repairs: readonly SyntaxRepair[] | undefined;
}

/** Applies the first repair that gets the parser past the fault. The fallback is to skip the line. */
function repairFault(
  block: Block,
  current: ParseAttempt,
  fault: SyntaxFault,
  start: number,
): RepairedAttempt | undefined {
  const lineTo = current.toBlockOffset(lineEnd(current.text, start));
  const apply = (repairs: readonly SyntaxRepair[]) =>
    attempt(block.text, repairs.reduce(withRepair, current.repairs));
  for (const repairs of likelyRepairs(current, fault, start)) {
    const next = apply(repairs);
    const nextFault = next.faults.find((candidate) => !candidate.tolerable);
    if (nextFault === undefined || next.toBlockOffset(nextFault.from) > lineTo)
      return { attempt: next, repairs };
  }
  const skipRepair = blankLineRepair(current, start);
  return skipRepair === undefined ? undefined : { attempt: apply([skipRepair]), repairs: undefined };
}

/** Returns a repair that skips a line except for its list dashes, so that the lines below keep their parent. */
function blankLineRepair(current: ParseAttempt, start: number): SyntaxRepair | undefined {
  const from = lineStart(current.text, start);
  const line = current.text.slice(from, lineEnd(current.text, start));
  const prefixLength = /^[ \t]*(?:-[ \t]+)*/.exec(line)?.[0].length ?? 0;
  const rest = line.slice(prefixLength).replace(/\r$/, '');
  if (rest.trim() === '') return undefined;
  const at = current.toBlockOffset(from + prefixLength);
  return { from: at, to: Math.max(at, current.toBlockOffset(from + prefixLength + rest.length)), text: '' };
}

/**
 * Returns the ways in which a fault might be repaired, each as a list of repairs. No repair copies the user's text,
 * which may be a secret.
 */
function likelyRepairs(
  current: ParseAttempt,
  fault: SyntaxFault,
  start: number,
): readonly (readonly SyntaxRepair[])[] {
  const { text } = current;
  const insert = (at: number, added: string): SyntaxRepair => {
    const from = current.toBlockOffset(at);
    return { from, to: from, text: added };
  };
  const end = contentEnd(text, start);
  switch (fault.reason) {
    case 'unclosed-quote': {
      const quote = text[start] ?? '"';
      // Inside brackets, the quote may have to close before the next comma or closing bracket.
      const separator = /[,\]}]/.exec(text.slice(start, end));
      const beforeSeparator = separator === null ? [] : [[insert(start + separator.index, quote)]];
      return [[insert(end, quote)], ...beforeSeparator];
    }
    case 'unclosed-bracket':
      return [[insert(end, missingClosingBrackets(text.slice(start, end)))]];
    case 'missing-colon':
      return isWordWithChildLines(text, start) ? [[insert(end, ':')]] : [];
    case 'missing-space': {
      const colon = text.indexOf(':', start);
      return colon < 0 || colon >= end ? [] : [[insert(colon + 1, ' ')]];
    }
    case 'tab': {
      const tabs = /^\t+/.exec(text.slice(start))?.[0].length ?? 0;
      const from = current.toBlockOffset(start);
      return tabs === 0 ? [] : [[{ from, to: current.toBlockOffset(start + tabs), text: '  '.repeat(tabs) }]];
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
function missingClosingBrackets(opened: string): string {
  const stack: string[] = [];
  for (const [token] of opened.matchAll(/"(?:[^"\\]|\\.)*"|'[^']*'|[[\]{}]/g)) {
    if (token === '[') stack.push(']');
    else if (token === '{') stack.push('}');
    else if (token === ']' || token === '}') stack.pop();
  }
  return stack.reverse().join('');
}

/** Returns whether a line is a lone word with child lines below it, which suggests a key without its colon. */
function isWordWithChildLines(text: string, at: number): boolean {
  const from = lineStart(text, at);
  const end = lineEnd(text, at);
  const loneWord = /^([ \t]*(?:- +)*)[\w.-]+[ \t]*(?:#.*)?\r?$/.exec(text.slice(from, end));
  const next = /^(?:[ \t]*(?:#[^\n]*)?\r?\n)*([ ]*)(- )?/.exec(text.slice(end + 1));
  if (loneWord === null || next === null) return false;
  const indent = loneWord[1]?.length ?? 0;
  const nextIndent = next[1]?.length ?? 0;
  return nextIndent > indent || (nextIndent === indent && next[2] !== undefined);
}

/** Returns the start of a fault: the opening character of an unclosed quote or bracket, or else the parser's position. */
function startOf(fault: SyntaxFault, current: ParseAttempt): number {
  if (fault.reason !== 'unclosed-quote' && fault.reason !== 'unclosed-bracket') return fault.from;
  const root = current.document?.contents;
  return (root && unclosedNodeStart(root, fault, current.text)) ?? fault.from;
}

/** Returns the start of the outermost unclosed node that begins at or before the fault. */
function unclosedNodeStart(node: Node, fault: SyntaxFault, text: string): number | undefined {
  const [from, to] = node.range ?? [0, 0];
  if (from > fault.from) return undefined;
  if (isUnclosed(node, text.slice(from, to), fault)) return from;
  if (!isCollection(node)) return undefined;
  const children: unknown[] = isMap(node)
    ? node.items.flatMap((pair) => [pair.key, pair.value])
    : isSeq(node)
      ? node.items
      : [];
  let unclosedStart: number | undefined;
  for (const child of children) {
    if (isScalar(child) || isCollection(child))
      unclosedStart = unclosedNodeStart(child, fault, text) ?? unclosedStart;
  }
  return unclosedStart;
}

function isUnclosed(node: Node, source: string, fault: SyntaxFault): boolean {
  if (isScalar(node)) {
    if (fault.reason !== 'unclosed-quote') return false;
    const quote =
      node.type === Scalar.QUOTE_DOUBLE ? '"' : node.type === Scalar.QUOTE_SINGLE ? "'" : undefined;
    return quote !== undefined && (source.length < 2 || !source.endsWith(quote));
  }
  if (fault.reason !== 'unclosed-bracket' || !isCollection(node) || node.flow !== true) return false;
  return !/[\]}]$/.test(source) || missingClosingBrackets(source) !== '';
}

/** Converts a fault that begins at `start` to a problem with offsets in the block. */
function problemOf(
  block: Block,
  current: ParseAttempt,
  fault: SyntaxFault,
  start: number,
  repairs?: readonly SyntaxRepair[],
): SyntaxProblem {
  const from = current.toBlockOffset(start);
  const faultEnd = start === fault.from ? current.toBlockOffset(fault.to) : from + 1;
  const to = Math.min(block.text.length, Math.max(from + 1, faultEnd));
  const at = { block, from: Math.min(from, to), to };
  const found = quotable(block.text.slice(at.from, at.to));
  const repairField = repairs === undefined ? {} : { repair: repairs.map((repair) => editOf(block, repair)) };
  if (fault.reason === 'tab') return { code: 'yaml/tab', at, args: {}, ...repairField };
  if (fault.reason === 'too-deep') return { code: 'yaml/too-deep', at, args: { limit: limits.depth } };
  return { code: 'yaml/syntax', at, args: { reason: fault.reason, found }, ...repairField };
}

/** Returns repairs that replace each indenting tab with `width` spaces. */
export function tabRepairs(text: string, width: number): readonly SyntaxRepair[] {
  if (!/^ *\t/m.test(text)) return [];
  const classes = lexicalClassesOf(text);
  const repairs: SyntaxRepair[] = [];
  for (const match of text.matchAll(/^[ ]*(\t[ \t]*)(?=[^\s#])/gm)) {
    const tabs = match[1] ?? '';
    const from = match.index + match[0].length - tabs.length;
    if (classes[from] !== Lexical.structure) continue;
    repairs.push({ from, to: from + tabs.length, text: tabs.replaceAll('\t', ' '.repeat(width)) });
  }
  return repairs;
}

/**
 * Returns repairs that indent the continuation lines of `[…]` or `{…}` deeper than the key. YAML 1.2 requires this
 * indentation, but the deployment tools do not, so these repairs are silent. Returns no repairs if the bracket at
 * `start` is not closed.
 */
function bracketIndentRepairs(text: string, start: number): readonly SyntaxRepair[] {
  const close = closingBracket(text, start);
  if (close === undefined) return [];
  const from = lineStart(text, start);
  const prefixLength = /^[ ]*(?:- +)*/.exec(text.slice(from, start))?.[0].length ?? 0;
  const repairs: SyntaxRepair[] = [];
  for (let at = lineEnd(text, start) + 1; at <= close; at = lineEnd(text, at) + 1) {
    const missingSpaces = prefixLength + 1 - indentOf(text, at, lineEnd(text, at));
    if (missingSpaces > 0) repairs.push({ from: at, to: at, text: ' '.repeat(missingSpaces) });
  }
  return repairs;
}

function closingBracket(text: string, start: number): number | undefined {
  let depth = 0;
  const token = /"(?:[^"\\]|\\.)*"|'[^']*'|(?<=\s)#[^\n]*|[[\]{}]/gs;
  token.lastIndex = start;
  for (let match = token.exec(text); match !== null; match = token.exec(text)) {
    if (match.index > start + maxBracketSearchLength) return undefined;
    const [tokenText] = match;
    if (tokenText === '[' || tokenText === '{') depth++;
    else if (tokenText === ']' || tokenText === '}') depth--;
    if (depth === 0) return match.index;
  }
  return undefined;
}
