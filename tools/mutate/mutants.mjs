// Chooses mutants, and puts them behind a switch. A mutant is one operator in the sources, replaced by its opposite.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { parseSync } from '@swc/core';
import { isLazy, opposites } from './operators.mjs';

/** Returns `count` random mutants below a folder. Each of its operators is equally likely. */
export function drawn(folder, count, seed) {
  const lotOf = ({ name }) => createHash('sha256').update(`${seed} ${name}`).digest().readUInt32BE();
  return readdirSync(folder, { recursive: true })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => mutantsIn(`${folder}/${file}`))
    .map((mutant) => ({ lot: lotOf(mutant), ...mutant }))
    .sort((a, b) => a.lot - b.lot)
    .slice(0, count);
}

/** Returns the mutants at `FILE:LINE:COLUMN`, at `FILE:LINE` or in `FILE`. */
export function named(place) {
  const found = mutantsIn(place.split(':')[0]).filter(({ name }) => `${name}:`.startsWith(`${place}:`));
  if (found.length === 0) throw new Error(`There is no operator to replace at ${place}.`);
  return found;
}

/** Returns all mutants inside the functions of a file. Their offsets count bytes, as the parser's do. */
function mutantsIn(file) {
  const bytes = readFileSync(file);
  // The parser's offsets do not start at 0. The added statement shows where they do.
  const tree = parseSync(`;${bytes}`, { syntax: 'typescript', target: 'esnext' });
  const offsetsOf = ({ span }) => [span.start, span.end].map((offset) => offset - tree.span.start - 1);
  return operationsIn(tree).flatMap((node) => {
    const { operator } = node;
    const [[start, leftEnd], [rightStart, end]] = [node.left, node.right].map(offsetsOf);
    const [left, right] = [bytes.toString('utf8', start, leftEnd), bytes.toString('utf8', rightStart, end)];
    if (isLazy(operator) && /\b(?:yield|await)\b/.test(right)) return [];
    const lines = bytes.toString('utf8', 0, bytes.indexOf(operator, leftEnd)).split('\n');
    const name = `${file}:${lines.length}:${lines.at(-1).length + 1}`;
    const change =
      `${left.slice(-50)} [${operator} → ${opposites.get(operator)}] ${right.slice(0, 50)}`.replace(
        /\s+/g,
        ' ',
      );
    return { name, change, file, operator, start, leftEnd, rightStart, end };
  });
}

function operationsIn(node, isInFunction = false, found = []) {
  if (node === null || typeof node !== 'object') return found;
  if (isInFunction && node.type === 'BinaryExpression' && opposites.has(node.operator) && !guardsType(node))
    found.push(node);
  for (const child of Object.values(node)) operationsIn(child, isInFunction || 'params' in node, found);
  return found;
}

/** Returns true for a test for `undefined` or `null`. The compiler refuses most bugs in those, so they need no test. */
function guardsType({ type, operator, left, right }) {
  if (type !== 'BinaryExpression') return false;
  return isLazy(operator) ? guardsType(left) : right.type === 'NullLiteral' || right.value === 'undefined';
}

/** Returns the files of the mutants with new texts, in which each `a + b` is `plantedSwitch(INDEX, a, b)`. */
export function withSwitches(mutants) {
  const edits = mutants.flatMap(({ file, operator, start, leftEnd, rightStart, end }, index) =>
    [
      { from: start, to: start, text: ` plantedSwitch(${index}, ` },
      { from: leftEnd, to: rightStart, text: isLazy(operator) ? ', () => (' : ', (' },
      { from: end, to: end, text: '))' },
    ].map((edit) => ({ file, size: end - start, ...edit })),
  );
  // The edits apply from the end of the file. Of two calls that start at one place, the outer one is inserted last.
  edits.sort((a, b) => b.from - a.from || b.to - a.to || a.size - b.size);
  const texts = new Map();
  for (const { file, from, to, text } of edits) {
    const bytes = texts.get(file) ?? readFileSync(file);
    texts.set(file, Buffer.concat([bytes.subarray(0, from), Buffer.from(text), bytes.subarray(to)]));
  }
  return texts;
}
