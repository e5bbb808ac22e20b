/**
 * Parses the text of a file into a syntax tree. A YAML file is split into documents, and each document into blocks
 * that are parsed separately, so that only the edited block is parsed again after a keystroke.
 */

import { concat } from '../collections/concat';
import { firstBadByte } from './bad-bytes';
import { parseJson } from './json/json';
import { isToml, parseTomlFile } from './toml/toml-file';
import { limits } from './tree/limits';
import type { Block, ParsedFile, SyntaxProblem, YamlDocument } from './tree/node';
import { absolute } from './tree/place';
import { BlockCache, type ReadBlock, readDocument } from './yaml/blocks';
import { composeDocument } from './yaml/compose';
import { controlCharacters } from './yaml/control-characters';
import { findDirectives, isSql } from './yaml/directives';
import { hasOnlyDirectives, splitDocuments } from './yaml/documents';
import { withoutFences } from './yaml/fences';

/** A parsed file with its blocks, for the next parse of the same file. */
interface FileInBlocks extends ParsedFile {
  /** True if the parser tried to repair syntax errors. False for very long files. */
  readonly repairsErrors: boolean;
  readonly blocks: readonly ReadBlock[];
}

/**
 * Parses a file and never throws. The file name decides the format: JSON, TOML, SQL (not parsed) or otherwise YAML. The
 * result has the readable content in `documents`, and the errors in `problems`. Pass the last result for the same file
 * as `previous` to reuse its unchanged blocks and their nodes, so that caches keyed by those nodes stay valid. This
 * mutates the blocks' offsets, so the places in `previous` no longer match its text.
 */
export function parseFile(path: string, text: string, previous?: ParsedFile): ParsedFile {
  const fileBlock: Block = { path, text, start: 0 };
  const fatalProblem = unparsableProblem(fileBlock);
  if (fatalProblem !== undefined)
    return { path, text, documents: [], problems: [fatalProblem], directives: [] };
  const parsed = parseByName(fileBlock, previous);
  const bad = firstBadByte(text, isSql(path) ? 'sql' : isJson(path) ? undefined : 'hash');
  if (bad === undefined) return parsed;
  const at = { block: fileBlock, from: bad.offset, to: bad.offset + 1 };
  // This problem comes first, because the others may follow from it.
  return {
    ...parsed,
    problems: [{ code: 'yaml/binary', at, args: { reason: 'encoding' } }, ...parsed.problems],
  };
}

const isJson = (path: string) => /\.jsonc?$/i.test(path);

function parseByName(fileBlock: Block, previous: ParsedFile | undefined): ParsedFile {
  const { path, text } = fileBlock;
  if (isSql(path))
    return { path, text, documents: [], problems: [], directives: findDirectives(fileBlock, []) };
  if (isToml(path)) return parseTomlFile(fileBlock);
  // Text that was copied from a web page may still have Markdown's code fences around it.
  const unfenced = withoutFences(fileBlock);
  if (isJson(path)) {
    const { problems, ...parsedJson } = parseJson({ ...fileBlock, text: unfenced.text });
    return { ...parsedJson, text, problems: [...unfenced.problems, ...problems] };
  }
  // A lone `\r` (classic Mac OS) ends a line too. The replacement has the same length, so positions do not shift.
  const normalizedText = text.includes('\r') ? unfenced.text.replace(/\r(?!\n)/g, '\n') : unfenced.text;
  const repairsErrors = text.length <= limits.repairedFileLength;
  const canReuseBlocks =
    hasBlocks(previous) && previous.path === path && previous.repairsErrors === repairsErrors;
  const cache = new BlockCache(canReuseBlocks ? previous.blocks : [], repairsErrors);

  const blocks: (readonly ReadBlock[])[] = [];
  const problems: (readonly SyntaxProblem[])[] = [unfenced.problems];
  const documents: YamlDocument[] = [];
  for (const { from, to } of splitDocuments(normalizedText)) {
    const documentBlocks = readDocument(path, normalizedText, from, to, cache);
    const composed = composeDocument(fileBlock, documentBlocks);
    blocks.push(documentBlocks);
    // YAML's directives alone make no document, but their errors are reported.
    if (composed.root !== undefined || !hasOnlyDirectives(normalizedText, from, to))
      documents.push({ root: composed.root, place: { block: fileBlock, from, to } });
    problems.push(concat(documentBlocks.map(({ content }) => content.problems)), composed.problems);
  }
  const allBlocks = concat(blocks);
  problems.push(problemsBetweenBlocks(fileBlock, allBlocks));
  const file: FileInBlocks = {
    path,
    text,
    documents,
    problems: sortAndLimit(problems.flat()),
    directives: findDirectives(fileBlock, documents),
    blocks: allBlocks,
    repairsErrors,
  };
  return file;
}

function hasBlocks(file: ParsedFile | undefined): file is FileInBlocks {
  return file !== undefined && 'blocks' in file;
}

/**
 * Returns a problem for each control character outside all blocks, such as in a leading comment. Those inside a block
 * are reported when the block is parsed.
 */
function problemsBetweenBlocks(fileBlock: Block, blocks: readonly ReadBlock[]): readonly SyntaxProblem[] {
  const problems: SyntaxProblem[] = [];
  let previousBlockEnd = 0;
  for (const { block } of blocks) {
    if (block.start > previousBlockEnd)
      problems.push(...controlCharacters(fileBlock, previousBlockEnd, block.start));
    previousBlockEnd = block.start + block.text.length;
  }
  problems.push(...controlCharacters(fileBlock, previousBlockEnd));
  return problems;
}

/**
 * Sorts problems by position and limits their number. Each `yaml/template` problem reports placeholders such as
 * `{{ x }}`. These problems are merged into the first one, which gets the total count.
 */
function sortAndLimit(problems: readonly SyntaxProblem[]): readonly SyntaxProblem[] {
  const sorted = problems.toSorted((a, b) => absolute(a.at).from - absolute(b.at).from);
  const templateProblems = sorted.filter(({ code }) => code === 'yaml/template');
  const others = sorted.filter(({ code }) => code !== 'yaml/template').slice(0, limits.fileProblems);
  const [firstTemplate] = templateProblems;
  if (firstTemplate === undefined) return others;
  const count = templateProblems.reduce((sum, { args }) => sum + Number(args.count), 0);
  const insertionIndex = others.findIndex(
    (problem) => absolute(problem.at).from > absolute(firstTemplate.at).from,
  );
  return others.toSpliced(insertionIndex < 0 ? others.length : insertionIndex, 0, {
    ...firstTemplate,
    args: { ...firstTemplate.args, count },
  });
}

/** Returns the problem that prevents a text from being parsed at all: it is too large or binary. */
function unparsableProblem(block: Block): SyntaxProblem | undefined {
  const { text } = block;
  if (text.length > limits.fileLength) {
    const args = { length: text.length, limit: limits.fileLength };
    return { code: 'yaml/too-large', at: { block, from: 0, to: 0 }, args };
  }
  const nulOffset = text.indexOf('\0');
  if (nulOffset >= 0) {
    const at = { block, from: nulOffset, to: nulOffset + 1 };
    return { code: 'yaml/binary', at, args: { reason: 'file', found: 'U+0000' } };
  }
  return undefined;
}
