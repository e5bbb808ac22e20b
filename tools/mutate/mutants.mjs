// Chooses mutants, and puts them behind a switch. A mutant is one operator in the sources, replaced by its opposite.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseSync } from '@swc/core';
import { isLazy, opposites } from './operators.mjs';

/** The folders of each area, below `core/src`. */
export const areas = {
  labels: ['rules/labels', 'rules/replicas'],
  judge: ['answers/judge'],
  sizing: ['model/sizing', 'model/capacity', 'answers/size'],
  simulator: ['simulator'],
  lenses: ['editor/lenses'],
  scheduler: ['engines/scheduler'],
};

/** Returns `count` random mutants of an area. */
export function drawn(area, count, seed) {
  const lotOf = ({ name }) => createHash('sha256').update(`${seed} ${name}`).digest().readUInt32BE();
  return areas[area]
    .flatMap((folder) =>
      readdirSync(`core/src/${folder}`, { recursive: true }).map((file) => `core/src/${folder}/${file}`),
    )
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => mutantsIn(file.replaceAll('\\', '/')))
    .map((mutant) => ({ area, lot: lotOf(mutant), ...mutant }))
    .sort((a, b) => a.lot - b.lot)
    .slice(0, count);
}

/** Returns the mutants at `FILE:LINE:COLUMN`, at `FILE:LINE` or in `FILE`. */
export function named(place) {
  const found = mutantsIn(place.split(':')[0]).filter(({ name }) => `${name}:`.startsWith(`${place}:`));
  if (found.length === 0) throw new Error(`There is no operator to replace at ${place}.`);
  return found.map((mutant) => ({ area: 'named', ...mutant }));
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

/** Returns a plugin of esbuild that rewrites each mutant's `a + b` as `plantedSwitch(INDEX, a, b)`. */
export function switches(mutants) {
  const edits = mutants.flatMap(({ file, operator, start, leftEnd, rightStart, end }, index) =>
    [
      { from: start, to: start, text: ` plantedSwitch(${index}, ` },
      { from: leftEnd, to: rightStart, text: isLazy(operator) ? ', () => (' : ', (' },
      { from: end, to: end, text: '))' },
    ].map((edit) => ({ path: resolve(file), size: end - start, ...edit })),
  );
  // The edits apply from the end of the file. Of two calls that start at one place, the outer one is inserted last.
  edits.sort((a, b) => b.from - a.from || b.to - a.to || a.size - b.size);
  const load = ({ path }) => {
    const own = edits.filter((edit) => edit.path === path);
    if (own.length === 0) return undefined;
    const contents = own.reduce(
      (bytes, { from, to, text }) =>
        Buffer.concat([bytes.subarray(0, from), Buffer.from(text), bytes.subarray(to)]),
      readFileSync(path),
    );
    return { contents, loader: 'ts' };
  };
  return { name: 'switches', setup: (on) => on.onLoad({ filter: /\.ts$/ }, load) };
}
