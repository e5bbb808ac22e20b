import { concat } from '../collections/concat';
import { parseJson } from './json/json';
import { limits } from './tree/limits';
import type { Block, ParsedFile, SyntaxProblem, YamlDocument } from './tree/node';
import { absolute } from './tree/place';
import { BlockCache, type ReadBlock, readDocument } from './yaml/blocks';
import { composeDocument } from './yaml/compose';
import { controlCharacters } from './yaml/control-characters';
import { findDirectives, isSql } from './yaml/directives';
import { splitDocuments } from './yaml/documents';
import { withoutFences } from './yaml/fences';

/** A parsed file with its blocks, for the next parse of the same file. */
interface FileInBlocks extends ParsedFile {
  readonly mended: boolean;
  readonly blocks: readonly ReadBlock[];
}

/**
 * Parses a file and never throws. The name decides the format: JSON, SQL (not parsed) or otherwise YAML. `documents`
 * has what could be read, and `problems` has the errors.
 *
 * `previous` is the last result for the same file. Unchanged blocks are reused with their nodes, so that caches keyed
 * by those nodes stay valid. The reused blocks are moved, so the places in `previous` no longer match its text.
 */
export function parseFile(path: string, text: string, previous?: ParsedFile): ParsedFile {
  const whole: Block = { path, text, start: 0 };
  const unreadable = refusal(whole);
  if (unreadable !== undefined) return { path, text, documents: [], problems: [unreadable], directives: [] };
  if (isSql(path)) return { path, text, documents: [], problems: [], directives: findDirectives(whole, []) };
  const unfenced = withoutFences(whole);
  if (/\.jsonc?$/i.test(path)) {
    const { problems, ...read } = parseJson({ ...whole, text: unfenced.text });
    return { ...read, text, problems: [...unfenced.problems, ...problems] };
  }
  // A lone `\r` (classic Mac OS) ends a line too. The replacement has the same length, so positions do not shift.
  const lines = text.includes('\r') ? unfenced.text.replace(/\r(?!\n)/g, '\n') : unfenced.text;
  const mended = text.length <= limits.mendedFileLength;
  const isSame = isInBlocks(previous) && previous.path === path && previous.mended === mended;
  const cache = new BlockCache(isSame ? previous.blocks : [], mended);

  const blocks: (readonly ReadBlock[])[] = [];
  const problems: (readonly SyntaxProblem[])[] = [unfenced.problems];
  const documents: YamlDocument[] = [];
  for (const { from, to } of splitDocuments(lines)) {
    const parts = readDocument(path, lines, from, to, cache);
    const composed = composeDocument(whole, parts);
    blocks.push(parts);
    documents.push({ root: composed.root, place: { block: whole, from, to } });
    problems.push(concat(parts.map(({ content }) => content.problems)), composed.problems);
  }
  const allBlocks = concat(blocks);
  problems.push(betweenBlocks(whole, allBlocks));
  const file: FileInBlocks = {
    path,
    text,
    documents,
    problems: inOrder(problems.flat()),
    directives: findDirectives(whole, documents),
    blocks: allBlocks,
    mended,
  };
  return file;
}

function isInBlocks(file: ParsedFile | undefined): file is FileInBlocks {
  return file !== undefined && 'blocks' in file;
}

/** Returns the forbidden characters outside all blocks, such as in leading comments. They make the file invalid too. */
function betweenBlocks(whole: Block, blocks: readonly ReadBlock[]): readonly SyntaxProblem[] {
  const problems: SyntaxProblem[] = [];
  let behind = 0;
  for (const { block } of blocks) {
    if (block.start > behind) problems.push(...controlCharacters(whole, behind, block.start));
    behind = block.start + block.text.length;
  }
  problems.push(...controlCharacters(whole, behind));
  return problems;
}

/** Sorts problems by position and limits their number. All template problems are merged into the first. */
function inOrder(problems: readonly SyntaxProblem[]): readonly SyntaxProblem[] {
  const sorted = problems.toSorted((a, b) => absolute(a.at).from - absolute(b.at).from);
  const templates = sorted.filter(({ code }) => code === 'yaml/template');
  const others = sorted.filter(({ code }) => code !== 'yaml/template').slice(0, limits.fileProblems);
  const [first] = templates;
  if (first === undefined) return others;
  const count = templates.reduce((sum, { args }) => sum + Number(args.count), 0);
  const at = others.findIndex((problem) => absolute(problem.at).from > absolute(first.at).from);
  return others.toSpliced(at < 0 ? others.length : at, 0, { ...first, args: { ...first.args, count } });
}

/** Returns the problem that prevents a text from being parsed at all: it is too large or binary. */
function refusal(block: Block): SyntaxProblem | undefined {
  const { text } = block;
  if (text.length > limits.fileLength) {
    const args = { length: text.length, limit: limits.fileLength };
    return { code: 'yaml/too-large', at: { block, from: 0, to: 0 }, args };
  }
  const binary = text.indexOf('\0');
  if (binary >= 0) {
    const at = { block, from: binary, to: binary + 1 };
    return { code: 'yaml/binary', at, args: { reason: 'file', found: 'U+0000' } };
  }
  return undefined;
}
