import { limits } from '../tree/limits';
import type { Block, SyntaxProblem } from '../tree/node';
import { visible } from '../tree/visible';
import { type Attempt, attempt } from './attempt';
import { controlCharacters } from './control-characters';
import { type BlockContent, convertDocument } from './convert';
import { tooDeepAt } from './depth';
import { classify, Lexical, lineEnd, lineStart } from './lexical';
import { findLookalikes } from './lookalikes';
import { recover, tabRepairs } from './recover';
import { editOf, mergeRepairs, type Repair } from './repair';
import { findTemplates } from './templates';

/**
 * Parses a block of at most one document with the full YAML parser. If `mend` is true, syntax errors are repaired so
 * that the text around them can be read. Never throws.
 */
export function readBlock(block: Block, mend: boolean): BlockContent {
  const { text } = block;
  if (text.length > limits.yamlLength) {
    return refused(block, 'yaml/too-large', 0, { length: text.length, limit: limits.yamlLength });
  }
  const deep = tooDeepAt(text, limits.depth);
  if (deep !== undefined) return refused(block, 'yaml/too-deep', deep, { limit: limits.depth });

  const templates = findTemplates(text);
  const problems: SyntaxProblem[] = [...controlCharacters(block)];
  const plain = attempt(text, templates);
  const ascii = mend ? withLookalikes(block, withTabs(block, plain, problems), problems) : plain;
  const read = recover(block, ascii, mend ? limits.repairs : 0);

  const { document, original } = read.attempt;
  const tree =
    document === undefined
      ? { root: undefined, problems: [], linked: false }
      : convertDocument(document, block, original, templates);
  const strays = strayTabs(text)
    .slice(0, limits.problems)
    .map((repair) => tabProblem(block, repair));
  const all = problems.concat(strays, read.problems, tree.problems);
  const stated = templates.length === 0 ? all : [templateProblem(block, templates)];
  const ordered = stated.sort((a, b) => a.at.from - b.at.from).slice(0, limits.problems);
  return { root: tree.root, problems: ordered, linked: tree.linked };
}

function refused(
  block: Block,
  code: 'yaml/too-large' | 'yaml/too-deep',
  from: number,
  args: SyntaxProblem['args'],
): BlockContent {
  return { root: undefined, problems: [{ code, at: { block, from, to: from + 1 }, args }], linked: false };
}

/** Returns the one problem of a template. It replaces the errors and repeated keys that the template's branches cause. */
function templateProblem(block: Block, templates: readonly Repair[]): SyntaxProblem {
  const first = templates[0] ?? { from: 0, to: 0 };
  const source = block.text.slice(first.from, first.to);
  const found = source.length > 40 ? `${source.slice(0, 39)}…` : source;
  const at = { block, from: first.from, to: first.to };
  return { code: 'yaml/template', at, args: { found, count: templates.length } };
}

/** Replaces indenting tabs with spaces if the text has errors. Uses the tab width that leaves the fewest errors. */
function withTabs(block: Block, before: Attempt, problems: SyntaxProblem[]): Attempt {
  if (before.faults.length === 0) return before;
  const all = [2, 4, 8].map((width) => tabRepairs(block.text, width)).filter(({ length }) => length > 0);
  const isLost = (repairs: readonly Repair[]) => repairs.some((repair) => leavesHead(block.text, repair));
  const widths = [...all.filter((repairs) => !isLost(repairs)), ...all.filter(isLost)];
  let best = before;
  let used: readonly Repair[] = [];
  for (const repairs of widths) {
    const after = attempt(block.text, mergeRepairs(before.repairs, repairs));
    if (after.faults.length >= best.faults.length) continue;
    best = after;
    used = repairs;
    if (after.faults.length === 0) break;
  }
  problems.push(...used.slice(0, limits.problems).map((repair) => tabProblem(block, repair)));
  return best;
}

/** Returns whether a repair would indent its line no deeper than the `key:` on the line before. */
function leavesHead(text: string, { from, text: spaces }: Repair): boolean {
  const start = lineStart(text, from);
  const before = start === 0 ? '' : text.slice(lineStart(text, start - 1), start - 1);
  const indent = /^( *)[^\s#-][^#]*:\s*$/.exec(before)?.[1]?.length;
  return indent !== undefined && indent >= from - start + spaces.length;
}

function tabProblem(block: Block, repair: Repair): SyntaxProblem {
  const at = { block, from: repair.from, to: repair.to };
  return { code: 'yaml/tab', at, args: {}, repair: [editOf(block, repair)] };
}

/**
 * Replaces look-alike characters if that reduces the errors, or if both texts are valid. A line with a full-width
 * colon can be valid YAML, but it is then a plain word and not a pair.
 */
function withLookalikes(block: Block, before: Attempt, problems: SyntaxProblem[]): Attempt {
  const repairs = findLookalikes(block.text);
  if (repairs.length === 0) return before;
  const after = attempt(block.text, mergeRepairs(before.repairs, repairs));
  const better = after.faults.length < before.faults.length;
  if (!better && (before.faults.length > 0 || after.faults.length > 0)) return before;
  for (const repair of repairs.slice(0, limits.problems)) {
    const at = { block, from: repair.from, to: repair.to };
    const args = {
      found: visible(block.text.slice(repair.from, repair.to)),
      wanted: visible(repair.text.trim()),
    };
    problems.push({ code: 'yaml/full-width', at, args, repair: [editOf(block, repair)] });
  }
  return after;
}

/**
 * Returns the tabs that indent an empty line or a comment line. YAML allows them, but go-yaml, which TiUP and kubectl
 * use, rejects the file. go-yaml accepts such tabs after the indentation of a value that may continue, within
 * brackets, and in a comment below a comment. Doubtful cases are not reported.
 */
function strayTabs(text: string): readonly Repair[] {
  if (!/^ *\t/m.test(text)) return [];
  const marks = classify(text);
  const found: Repair[] = [];
  /** The indentation of the last line that has a key or a value. */
  let indent = 0;
  let brackets = 0;
  let belowComment = true;
  for (let from = 0; from < text.length; ) {
    const to = lineEnd(text, from);
    const line = text.slice(from, to).trimEnd();
    const [lead = ''] = /^[ \t]*/.exec(text.slice(from, to)) ?? [];
    const isComment = line.trimStart().startsWith('#');
    const tab = lead.indexOf('\t');
    const stray = tab >= 0 && tab <= indent && brackets === 0 && marks[from + tab] === Lexical.structure;
    if (stray && (isComment ? !belowComment : line === '')) {
      found.push({ from: from + tab, to: from + lead.length, text: lead.slice(tab).replaceAll('\t', '  ') });
    }
    if (!isComment && line !== '' && marks[from + lead.length] === Lexical.structure) {
      indent = lead.length;
      brackets = Math.max(0, brackets + balance(text, marks, from, to));
    }
    belowComment = isComment;
    from = to + 1;
  }
  return found;
}

/** Returns how many more brackets a line opens than it closes. */
function balance(text: string, marks: Uint8Array, from: number, to: number): number {
  let open = 0;
  for (let at = from; at < to; at++) {
    if (marks[at] !== Lexical.structure) continue;
    const c = text[at] ?? '';
    if (c === '[' || c === '{') open++;
    else if (c === ']' || c === '}') open--;
  }
  return open;
}
