/**
 * Lists the corrections that might undo a slip near a line of YAML: another indentation, a missing space, or a colon
 * for an equals sign. It looks only at the text, so most of them are wrong, and `slips.ts` tries each.
 */

import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { syntaxMessages, yamlFixes } from '../../base/messages/syntax';
import type { Block, Edit, Place } from '../../base/text/tree/node';
import { quotable } from '../../base/text/tree/quotable';
import { oddnessOf } from '../../base/text/yaml/stray-spaces';

export interface Correction {
  /** The key or the dash at which the slip was typed. */
  readonly at: Place;
  readonly message: Message;
  readonly title: Message;
  readonly edits: readonly Edit[];
  /** Set if the correction changes the indentation. */
  readonly shift?: {
    /** True if the new parent has other keys, so that the layout alone does not show the slip. */
    readonly joinsOthers: boolean;
    /** True if the key has lines below it. */
    readonly isNested: boolean;
    /** The line of the new parent, or undefined at the top level. */
    readonly parent: Line | undefined;
  };
}

/** A line that is neither blank nor a comment. */
export interface Line {
  readonly from: number;
  readonly indent: number;
  /** The text after the indentation. */
  readonly text: string;
}

const messages = {
  tooFar: tr('“{key}” is indented too far.'),
  notFarEnough: tr('“{key}” is not indented far enough.'),
  below: tr('It belongs below “{parent}”.'),
  inItem: tr('It belongs to an entry of “{parent}”.'),
  atTop: tr('It belongs at the top level.'),
  toLeft: tr('Move “{key}” to the left'),
  toRight: tr('Move “{key}” to the right'),
  dash: tr('The dash of an entry needs a space after it. Without one it is a part of the word.'),
};

export function contentLines(text: string): Line[] {
  return [...text.matchAll(/^( *)([^\s#].*)/gm)].map(({ index, 1: spaces = '', 2: rest = '' }) => ({
    from: index,
    indent: spaces.length,
    text: rest,
  }));
}

const isItem = ({ text }: Line) => /^-(?: |$)/.test(text);

/** A list may stand in the column of its key, so an item counts as a little deeper than its dash. */
const depthOf = (line: Line) => line.indent + (isItem(line) ? 0.5 : 0);

/** Returns the dash and the key with which a line begins. A value is never quoted, because it may be a secret. */
const nameOf = ({ text }: Line) =>
  /^(?:- *)?(?:["']?[\w./-]+["']?(?=:(?: |$)))?/.exec(text)?.[0].trim() ?? '';

/** Returns the indexes of the lines before `index` that a line of this depth belongs to, the nearest first. */
function parentsOf(lines: readonly Line[], index: number, depth: number): number[] {
  const parents: number[] = [];
  for (let [at, limit] = [index - 1, depth]; at >= 0 && limit > 0; at--) {
    const line = lines[at];
    if (line === undefined || depthOf(line) >= limit) continue;
    parents.push(at);
    limit = depthOf(line);
  }
  return parents;
}

/** Returns the line at `index` with its parents. */
function chainOf(lines: readonly Line[], index: number): number[] {
  const line = lines[index];
  return line ? [index, ...parentsOf(lines, index, depthOf(line))] : [];
}

/** Returns the corrections for a finding on the line at `index`, the likeliest first. `block` is the whole file. */
export function correctionsNear(block: Block, lines: readonly Line[], index: number): Correction[] {
  const suspects = [...new Set([index, ...chainOf(lines, index - 1), index + 1])];
  // A shift would make a line without a key, such as `...`, a part of the value above it.
  const hasName = lines[index] && nameOf(lines[index]) !== '';
  const shifts = hasName ? suspects.flatMap((suspect) => shiftsOf(block, lines, suspect)) : [];
  return [
    ...suspects.flatMap((suspect) => punctuationOf(block, lines, suspect)),
    ...shifts.sort((a, b) => a.oddness - b.oddness),
  ];
}

/** Returns the edits that separate each dash and key of a line from what follows it. */
function separations(block: Block, { from, indent, text }: Line): Edit[] {
  const start = from + indent;
  const editAt = (offset: number, length: number, newText: string) => ({
    at: { block, from: start + offset, to: start + offset + length },
    newText,
  });
  const joints = [...text.matchAll(/(?<=(?:^(?:- *)?|\{ *|\{.*, *)\w[\w./-]*)(?::(?!\s|$|\/\/)| *= *)/g)];
  return [
    ...(/^-[\w"'{]/.test(text) ? [editAt(1, 0, ' ')] : []),
    ...joints.map(({ index, 0: joint }) =>
      joint === ':' ? editAt(index + 1, 0, ' ') : editAt(index, joint.length, ': '),
    ),
  ];
}

/** The longest line whose punctuation is corrected. A longer one was not typed. */
const maxLineLength = 400;

/** Corrects the punctuation of a line, alone and with the lines below that have such slips too. */
function punctuationOf(block: Block, lines: readonly Line[], index: number): Correction[] {
  const run: Edit[][] = [];
  for (let line = lines[index]; line && line.text.length <= maxLineLength; line = lines[index + run.length]) {
    const edits = separations(block, line);
    if (edits.length === 0) break;
    run.push(edits);
  }
  const [line, [edits = []]] = [lines[index], run];
  if (line === undefined || edits[0] === undefined) return [];
  const [, dash = '', key = ''] = /^(-? *)([\w./-]*)/.exec(line.text) ?? [];
  const from = line.from + line.indent + (dash === '-' ? 0 : dash.length);
  const reason = edits[0].newText === ' ' ? 'missing-space' : 'equals';
  const found = quotable(`${key}:`);
  const correction = {
    at: { block, from, to: line.from + line.indent + dash.length + key.length },
    message: message(dash === '-' ? messages.dash : syntaxMessages[reason], { found }),
    title: message(yamlFixes[reason]),
  };
  return [{ ...correction, edits }, ...(run.length > 1 ? [{ ...correction, edits: run.flat() }] : [])];
}

/** The widths of one level, as people indent YAML. */
const steps = [2, -2, 4, -4];

/** The most places at which a group of shifted lines may end. */
const maxEnds = 12;

/** Returns the indexes after each group of lines that may have slipped together with the line at `index`. */
function endsOf(lines: readonly Line[], index: number, first: Line): number[] {
  const child = lines[index + 1] ?? first;
  // If a group has slipped to the left, the keys after it look like its own, or like those of its last item.
  const childColumn = Math.max(first.indent, child.indent + (isItem(child) ? 2 : 0));
  const ends = [index + 1];
  let ownEnd: number | undefined;
  for (let at = index + 1; ; at++) {
    const line = lines[at];
    const depth = line && !line.text.startsWith('---') ? depthOf(line) : -1;
    if (depth <= depthOf(first)) ownEnd ??= at;
    if (depth < depthOf(first)) return [...new Set([...ends, ownEnd ?? at, at])].sort((a, b) => a - b);
    if (Math.floor(depth) <= childColumn && ends.length < maxEnds) ends.push(at);
  }
}

/** The number of lines after the shifted ones that must still fit. With more, the same slip in the next entry would count. */
const linesAfter = 1;

/** Shifts a line by one level, alone and with lines below it, wherever the result is still well nested. */
function shiftsOf(block: Block, lines: readonly Line[], index: number): (Correction & { oddness: number })[] {
  const line = lines[index];
  if (line === undefined || nameOf(line) === '') return [];
  const above = chainOf(lines, index - 1)
    .reverse()
    .flatMap((at) => lines[at] ?? []);
  const name = nameOf(line);
  const columnsOfLike = new Set(
    lines.flatMap((one) => (one !== line && one.text.startsWith(name) ? one.indent : [])),
  );
  const textOf = (some: readonly Line[], step = 0) =>
    some.map(({ indent, text }) => `${' '.repeat(indent + step)}${text}\n`).join('');
  return endsOf(lines, index, line).flatMap((end) =>
    steps.flatMap((step) => {
      const moved = lines.slice(index, end);
      if (line.indent + step < 0) return [];
      const oddness = oddnessOf(
        textOf(above) + textOf(moved, step) + textOf(lines.slice(end, end + linesAfter)),
      );
      if (oddness === undefined) return [];
      // A line that stands where its like stand elsewhere in the file is unlikely to be the slip.
      const isUsual = (indent: number) => columnsOfLike.has(indent);
      const rarity = Number(isUsual(line.indent)) - Number(isUsual(line.indent + step));
      return { ...shift(block, lines, index, moved, step), oddness: oddness + 4 * rarity };
    }),
  );
}

function shift(
  block: Block,
  lines: readonly Line[],
  index: number,
  moved: readonly Line[],
  step: number,
): Correction {
  const [line = { from: 0, indent: 0, text: '' }] = moved;
  const parents = parentsOf(lines, index, depthOf(line) + step).flatMap((at) => lines[at] ?? []);
  // A key in the column of an item's first key is beside that key, and not below it.
  const [nearest, next] = parents;
  const isInItem = nearest && isItem(nearest) && !isItem(line) && line.indent + step <= nearest.indent + 2;
  const parent = isInItem ? next : nearest;
  const key = nameOf(line);
  const from = line.from + line.indent;
  // The comments between the lines move too, because one inside a block of TOML is a part of that text.
  const starts = block.text.slice(line.from, (moved.at(-1) ?? line).from + 1).matchAll(/^(?!\r?$)/gm);
  const offsets = [...starts].map((start) => line.from + start.index);
  return {
    at: { block, from, to: from + nameOf(line).length },
    message: paragraph([
      message(step < 0 ? messages.tooFar : messages.notFarEnough, { key }),
      parent
        ? message(isInItem ? messages.inItem : messages.below, { parent: nameOf(parent).replace(/^- */, '') })
        : message(messages.atTop),
    ]),
    title: message(step < 0 ? messages.toLeft : messages.toRight, { key }),
    edits: offsets.flatMap((at) => {
      if (step > 0) return { at: { block, from: at, to: at }, newText: ' '.repeat(step) };
      return block.text.startsWith(' '.repeat(-step), at)
        ? { at: { block, from: at, to: at - step }, newText: '' }
        : [];
    }),
    shift: {
      parent,
      joinsOthers: isInItem || nearest !== lines[index - 1],
      isNested: !isItem(line) && /: *(?:#.*)?$/.test(line.text),
    },
  };
}
