/** Edits a YAML document until it holds a wanted tree. The edits are small, and keep comments, quotes and line ends. */

import { checkEdits, type FileChange } from '../../../base/text/edit/checked-edits';
import { copyInFlow } from '../../../base/text/edit/copy-yaml';
import {
  appendYaml,
  columnOf,
  lineBreakOf,
  localOffset,
  removePair,
  removeTag,
  replaceScalar,
} from '../../../base/text/edit/edit';
import { removeEntries } from '../../../base/text/edit/remove-entries';
import { parseFile } from '../../../base/text/parse';
import type {
  Edit,
  MapNode,
  Pair,
  ParsedFile,
  Place,
  ScalarNode,
  SequenceNode,
  YamlNode,
} from '../../../base/text/tree/node';
import { absolute, sourceOf } from '../../../base/text/tree/place';
import { entries, find, resolve } from '../../../base/text/tree/walk';
import { lineEnd } from '../../../base/text/yaml/lexical';
import { hunksOf, isSame, typeOf, withoutLastBreak } from './differences';
import { nullNode } from './new-nodes';
import { printInLine, printNode, printPair } from './print';

/** A file after some changes, which were made one after the other. */
export interface Rewritten {
  readonly file: ParsedFile;
  readonly changes: readonly FileChange[];
}

/** Each round settles one key or one run of items. The limit ends edits that make no progress. */
const maxRounds = 100;

/** Returns a file whose document at `index` holds `wanted`, or undefined if `checkEdits` refuses an edit. */
export function rewrite(original: ParsedFile, index: number, wanted: YamlNode): Rewritten | undefined {
  const changes: FileChange[] = [];
  for (let file = original; changes.length < maxRounds; ) {
    const root = file.documents[index]?.root;
    if (isSame(root, wanted)) return { file, changes };
    const { text } = file;
    const edits = nextEdits(text, root, wanted, false)?.map((edit) => withLineBreaks(edit, text));
    const checked = checkEdits(edits ?? [], [file]);
    const change = checked.ok ? checked.result[0] : undefined;
    if (change === undefined || change.after === text) break;
    changes.push(change);
    file = parseFile(file.path, change.after);
  }
  return undefined;
}

/** Gives new text the file's line ends. A block at the end of the file needs a final one, which is part of its value. */
function withLineBreaks({ at, newText }: Edit, text: string): Edit {
  const endsFile = absolute(at).to === text.length && /\|2?\+?\r?\n.*[^\n]$/s.test(newText);
  const lines = (endsFile ? `${newText}\n` : newText).replace(/(?<=\n) +(?=\r?\n)/g, '');
  return { at, newText: lines.replace(/\r?\n/g, lineBreakOf(text)) };
}

/** Indents the comments below a new block less than its text, of which they would otherwise become a part. */
function sparingComments(text: string, edits: readonly Edit[]): Edit[] {
  return edits.map((edit) => {
    const width = [...edit.newText.matchAll(/\|2?[-+]?(?: +#.*)?\s*\n( {2,})\S/g)].at(-1)?.[1]?.length;
    if (width === undefined) return edit;
    const { from, to } = absolute(edit.at);
    const below = /^(?:\s*#.*)*/.exec(text.slice(to))?.[0] ?? '';
    const moved = below.replace(new RegExp(`^ {${width},}#`, 'gm'), `${' '.repeat(width - 2)}#`);
    const at = { block: { path: edit.at.block.path, text, start: 0 }, from, to: to + below.length };
    return moved === below ? edit : { at, newText: edit.newText + moved };
  });
}

const replacing = ({ block }: Place, from: number, to: number, newText: string): Edit => ({
  at: { block, from, to },
  newText,
});

/** Returns the end of a place, without the line breaks that a block scalar includes. */
const endOf = (place: Place) => place.from + sourceOf(place).trimEnd().length;

/** Returns the end of the line that has an offset, before any `\r`. */
function endOfLine(text: string, offset: number): number {
  const end = lineEnd(text, offset);
  return text[end - 1] === '\r' ? end - 1 : end;
}

/** Returns the edits for the first difference within a node, or undefined if the node must be replaced whole. */
function nextEdits(
  text: string,
  node: YamlNode | undefined,
  source: YamlNode | undefined,
  isInFlow: boolean,
): readonly Edit[] | undefined {
  const wanted = resolve(source);
  if (node?.kind === 'scalar' && wanted?.kind === 'scalar') return scalarEdits(node, wanted, isInFlow);
  if (node?.kind === 'map' && wanted?.kind === 'map' && node.pairs.length > 0 && wanted.pairs.length > 0)
    return mapEdits(text, node, wanted);
  if (
    node?.kind === 'sequence' &&
    wanted?.kind === 'sequence' &&
    node.items.length > 0 &&
    wanted.items.length > 0
  )
    return listEdits(text, node, wanted);
  return undefined;
}

function mapEdits(text: string, map: MapNode, wanted: MapNode): readonly Edit[] | undefined {
  for (const pair of entries(wanted)) {
    const old = find(map, pair.key.text);
    if (old !== undefined && isSame(old.value, pair.value)) continue;
    // A key that comes from an anchor is overridden, so that the anchor's other users keep their value.
    if (old === undefined || !map.pairs.includes(old))
      return sparingComments(text, appendYaml(map, [pairLines(map, pair)]));
    return (
      nextEdits(text, old.value, pair.value, map.flow) ?? sparingComments(text, valueEdits(map, old, pair))
    );
  }
  const outdated = map.pairs.find((pair) => entries(map).includes(pair) && !find(wanted, pair.key.text));
  return outdated && removePair(map, outdated);
}

/** Returns the lines of a new pair in a map's style. A list is indented like the lists beside it. */
function pairLines(map: MapNode, { key, value = nullNode }: Pair): string[] {
  if (map.flow) return [`${copyInFlow(key)}: ${copyInFlow(value)}`];
  const lines = printPair(key, value, '').split('\n');
  const isFlush = (list: YamlNode | undefined) =>
    list?.kind === 'sequence' && !list.flow && columnOf(list) === columnOf(map);
  const losesIndent = value.kind === 'sequence' && map.pairs.some((pair) => isFlush(pair.value));
  return losesIndent ? lines.map((line, index) => (index === 0 ? line : line.slice(2))) : lines;
}

/** Replaces the whole value of a pair. A comment on the key's line stays there. */
function valueEdits(map: MapNode, old: Pair, wanted: Pair): readonly Edit[] {
  const { text } = old.block;
  const from = text.indexOf(':', localOffset(old.block, old.key, old.key.to)) + 1;
  const to = Math.max(from, endOf(old));
  if (map.flow) return [replacing(old, from, to, ` ${copyInFlow(wanted.value)}`)];
  const [first = '', ...others] = pairLines(map, wanted);
  const head = first.slice(printInLine(wanted.key).length + 1);
  const body = others.map((line) => `\n${' '.repeat(columnOf(old))}${line}`).join('');
  const keyLineEnd = endOfLine(text, from);
  const keepsComment = to <= keyLineEnd || /^\s+#/.test(text.slice(from, keyLineEnd));
  const end = endOfLine(text, to);
  const comment = keepsComment ? text.slice(to <= keyLineEnd ? to : from, keyLineEnd) : '';
  return [replacing(old, from, end, head + comment + body)];
}

function listEdits(text: string, list: SequenceNode, wanted: SequenceNode): readonly Edit[] | undefined {
  const [hunk] = hunksOf(list.items, wanted.items, isSame);
  if (hunk === undefined) return undefined;
  const { from, to, items } = hunk;
  const [old, item] = [list.items[from], items[0]];
  const printed = (node: YamlNode, column = 0) =>
    list.flow ? copyInFlow(node) : printNode(node, ' '.repeat(column)) || 'null';
  if (item === undefined) return removeEntries(text, list, new Set(list.items.slice(from, to)));
  if (old !== undefined && to > from)
    return (
      nextEdits(text, old, item, list.flow) ??
      sparingComments(text, [replacing(old, old.from, endOf(old), printed(item, columnOf(old)))])
    );
  const previous = list.items[from - 1];
  if (previous !== undefined) {
    const head = {
      ...list,
      items: list.items.slice(0, from),
      to: localOffset(list.block, previous, previous.to),
    };
    return sparingComments(
      text,
      appendYaml(
        head,
        items.map((one) => printed(one).split('\n')),
      ),
    );
  }
  const column = columnOf(list);
  return list.flow
    ? [replacing(list, list.from + 1, list.from + 1, `${printed(item)}, `)]
    : [replacing(list, list.from, list.from, `- ${printed(item, column + 2)}\n${' '.repeat(column)}`)];
}

function scalarEdits(old: ScalarNode, wanted: ScalarNode, isInFlow: boolean): readonly Edit[] | undefined {
  const isString = typeOf(wanted) === 'string';
  if (old.style === 'literal' || old.style === 'folded') return isString ? lineEdits(old, wanted) : undefined;
  const becomesBlock = !isInFlow && wanted.text.includes('\n') && !old.text.includes('\n');
  if (becomesBlock || old.from === old.to) return undefined;
  if (old.style !== 'plain' && isString) return replaceScalar(old, wanted.text);
  const newText = isInFlow ? copyInFlow(wanted) : printInLine(wanted);
  return [...(old.tag === undefined ? [] : removeTag(old)), { at: old, newText }];
}

/** Changes the differing lines of a literal block. It returns undefined for a header other than `|` and `|-`. */
function lineEdits(old: ScalarNode, wanted: ScalarNode): readonly Edit[] | undefined {
  const [source, { text }] = [sourceOf(old), old.block];
  const areSimple = [source, printNode({ ...wanted, style: 'literal' }, '')].every((one) =>
    /^\|-?\s/.test(one),
  );
  const indent = /\n( +)\S/.exec(source)?.[1];
  if (!areSimple || indent === undefined) return undefined;
  const linesOf = (scalar: ScalarNode) => withoutLastBreak(scalar).split('\n');
  const oldLines = linesOf(old);
  // Line i follows `ends[i]`, and the header's line is the first to end.
  const ends = [endOfLine(text, old.from)];
  for (const _ of oldLines)
    ends.push(endOfLine(text, Math.min(text.length, lineEnd(text, ends.at(-1) ?? 0) + 1)));
  return hunksOf(oldLines, linesOf(wanted), Object.is).map(({ from, to, items }) => {
    const lines = items.map((line) => (line === '' ? '\n' : `\n${indent}${line}`));
    return replacing(old, ends[from] ?? old.to, ends[to] ?? old.to, lines.join(''));
  });
}
