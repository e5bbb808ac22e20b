/**
 * The type of a key's value in our own files (plan, scenario). Each key has one `KeySpec`, from which validation, the
 * JSON Schema, completion and hover are all derived.
 */
import type { Template } from '../../../base/messages/message';
import type { DimensionName } from '../../../base/units/dimension';

export type ValueType =
  | QuantityType
  | { readonly kind: 'integer'; readonly min: number; readonly max: number }
  | { readonly kind: 'boolean' }
  | { readonly kind: 'word'; readonly words: readonly string[] }
  /** A word, or a map with one of the words and its details: `{slowDisk: {factor: 10}}`. */
  | { readonly kind: 'word-or-map'; readonly words: readonly string[] }
  | { readonly kind: 'text'; readonly pattern?: RegExp }
  | { readonly kind: 'map' }
  /** A list. One of the `words` may replace the whole list. */
  | { readonly kind: 'list'; readonly words?: readonly string[] }
  /** An expression, a number or an interval. The formula engine validates it. */
  | { readonly kind: 'formula' }
  /** An operator and a quantity, such as `< 30 s`. */
  | { readonly kind: 'comparison'; readonly dimension: DimensionName }
  | { readonly kind: 'any' };

export interface QuantityType {
  readonly kind: 'quantity';
  readonly dimension: DimensionName;
  /** A second accepted dimension, as for a growth in percent or in bytes. */
  readonly or?: DimensionName;
  /** The bounds of a plausible value, as quantities. A value outside them is reported as a mistake. */
  readonly min: string;
  readonly max: string;
  /** True if the value may be given as `{low, mid, high}`. */
  readonly interval: boolean;
  /** True if any currency code may replace USD. Values are not converted. */
  readonly anyCurrency?: true;
  /** The words that are accepted in place of a quantity. */
  readonly words?: readonly string[];
}

export interface KeySpec {
  /**
   * The path, such as `workload.tables[].rows` or `hosts.*.cpu`. `*` is any key, `[]` is any item, and `\\.` is a
   * literal dot.
   */
  readonly path: string;
  readonly type: ValueType;
  readonly description: Template;
  /** The default value as text. */
  readonly fallback?: string;
  readonly example?: string;
}

/** The key specifications as a tree, which is walked in parallel with the tree of a file. */
export interface KeyNode {
  readonly spec: KeySpec | undefined;
  readonly children: ReadonlyMap<string, KeyNode>;
  /** The node for any key that `children` lacks. */
  readonly wildcard: KeyNode | undefined;
  /** The node for the items of a list. */
  readonly item: KeyNode | undefined;
}

interface Growing {
  spec: KeySpec | undefined;
  readonly children: Map<string, Growing>;
  wildcard: Growing | undefined;
  item: Growing | undefined;
}

export function keyTree(rows: readonly KeySpec[]): KeyNode {
  const root = grow();
  for (const row of rows) {
    let at = root;
    for (const step of stepsOf(row.path)) {
      if (step === '*') at = at.wildcard ??= grow();
      else if (step === '[]') at = at.item ??= grow();
      else {
        const next = at.children.get(step) ?? grow();
        at.children.set(step, next);
        at = next;
      }
    }
    at.spec = row;
  }
  return root;
}

function grow(): Growing {
  return { spec: undefined, children: new Map(), wildcard: undefined, item: undefined };
}

/** Splits a path such as `a.*.b[].c` into `a`, `*`, `b`, `[]` and `c`. */
export function stepsOf(path: string): string[] {
  return path
    .split(/(?<!\\)\./)
    .map((part) => part.replaceAll('\\.', '.'))
    .flatMap((part) => (part.endsWith('[]') ? [part.slice(0, -2), '[]'] : [part]));
}

/** Returns the node of a key in a map, or of the list items if `key` is `[]`. */
export function childOf(node: KeyNode | undefined, key: string): KeyNode | undefined {
  if (key === '[]') return node?.item;
  return node?.children.get(key) ?? node?.wildcard;
}
