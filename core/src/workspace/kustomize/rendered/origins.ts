/** Leads from a place in the printed objects back to the user's files. */

import type { ParsedFile, Place, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { absolute, sourceOf } from '../../../base/text/tree/place';
import { scalarOffsets } from '../../../base/text/tree/scalar-offsets';
import { asScalar, find, resolve } from '../../../base/text/tree/walk';
import type { BuiltObject } from '../build/types';
import { contains, follow, itemStep, operationsAt, type Reached, type Step } from './key-paths';

/** What a place covers in a printed object. */
interface Covered {
  readonly path: readonly Step[];
  readonly part: 'key' | 'pair' | 'value';
  /** The printed value, if the place lies within it. */
  readonly node?: YamlNode;
}

/**
 * Returns where the user wrote what a place covers. Document i of `printed` is the print of `objects[i]`. The first
 * result is the text that wrote it last, or the object in its own file for a whole document. The others are the same
 * key path in the object's patches and in its own file, the latest first.
 */
export function originsOf(place: Place, printed: ParsedFile, objects: readonly BuiltObject[]): Place[] {
  const { from } = absolute(place);
  const found = printed.documents.findLastIndex((document) => absolute(document.place).from <= from);
  const index = Math.max(0, found);
  const object = objects[index];
  if (object === undefined) return [];
  const covered = coveredBy(place, printed.documents[index]?.root, []);
  const { path } = covered;
  const written = path.length === 0 ? undefined : follow(object.root, path);
  const first = written && (partOfScalar(place, covered.node, written.value) ?? partOf(written, covered));
  const mentions = [object.source, ...object.patches.map(({ root }) => root)].toReversed().flatMap((root) => {
    const at = (reached: Reached | undefined) => (reached && partOf(reached, covered)) ?? [];
    if (root.kind === 'map') return at(follow(root, path));
    return operationsAt(root, path).flatMap(({ node, rest }) =>
      rest === undefined || rest.length === 0 ? node : at(follow(find(node, 'value')?.value, rest)),
    );
  });
  const origins: Place[] = [];
  for (const { block, from, to } of [first ?? object.source, ...mentions]) {
    const origin = { block, from, to };
    if (!origins.some((other) => touch(other, origin))) origins.push(origin);
  }
  return origins;
}

const touch = (a: Place, b: Place) => a.block.path === b.block.path && (contains(a, b) || contains(b, a));

/** Returns the smallest part of a printed node that contains a place. */
function coveredBy(place: Place, node: YamlNode | undefined, path: readonly Step[]): Covered {
  if (node === undefined) return { path, part: 'value' };
  // A map with one pair has the range of that pair, so only the kind tells them apart.
  const isNode = 'kind' in place && place.kind === node.kind && contains(place, node);
  if (node.kind === 'map' && !isNode) {
    const pair = node.pairs.find((candidate) => contains(candidate, place));
    if (pair !== undefined) {
      const inner = [...path, pair.key.text];
      if (pair.value !== undefined && contains(pair.value, place)) return coveredBy(place, pair.value, inner);
      return { path: inner, part: contains(pair.key, place) ? 'key' : 'pair' };
    }
  }
  if (node.kind === 'sequence' && !isNode) {
    const index = node.items.findIndex((item) => absolute(item).to >= absolute(place).to);
    const previous = node.items[index - 1];
    // The dash belongs to the item after it.
    if (index >= 0 && (previous === undefined || absolute(previous).to <= absolute(place).from))
      return coveredBy(place, node.items[index], [...path, itemStep(node, index)]);
  }
  return { path, part: 'value', node };
}

function partOf({ pair, value }: Reached, { part }: Covered): Place | undefined {
  if (part === 'value') return value ?? pair?.key;
  return part === 'key' ? pair?.key : pair;
}

/** Returns the part of the user's scalar that a place covers in the printed one, unless it covers all of that. */
function partOfScalar(place: Place, printed: YamlNode | undefined, written: YamlNode | undefined) {
  const scalar = asScalar(written);
  const printedScalar = resolve(printed);
  if (scalar === undefined || printedScalar?.kind !== 'scalar' || contains(place, printedScalar))
    return undefined;
  const offsets = scalarOffsets(printedScalar) ?? [];
  const inText = (offset: number) => offsets.findIndex((at) => printedScalar.block.start + at >= offset);
  const range = absolute(place);
  const [from, to] = [inText(range.from), inText(range.to)];
  return from < 0 ? undefined : rangeIn(scalar, from, to < 0 ? scalar.text.length : to);
}

/** Returns the place of a range of a scalar's text, if the user's file has those characters. */
function rangeIn(scalar: ScalarNode, from: number, to: number): Place | undefined {
  const { block, text } = scalar;
  const offsets = scalarOffsets(scalar);
  const [start, end] = [offsets?.[from], offsets?.[to]];
  if (start !== undefined && end !== undefined) return { block, from: start, to: end };
  // A patch in quotes escapes its strings twice. The same occurrence of the part is then sought in the source.
  const part = text.slice(from, to);
  const pieces = sourceOf(scalar).split(part);
  if (part === '' || pieces.length !== text.split(part).length) return undefined;
  const at = scalar.from + pieces.slice(0, text.slice(0, from).split(part).length).join(part).length;
  return at + part.length <= scalar.to ? { block, from: at, to: at + part.length } : undefined;
}
