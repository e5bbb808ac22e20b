/**
 * Defines how the keys of Regionwise's own files (plans, scenarios and settings) are specified. Each key has one
 * `KeySpec`, from which validation, the JSON Schema, completion and hover are all derived. A key of a plan also says
 * there how it relates to other keys and to the answers.
 */

import type { Message, Template } from '../../../base/messages/message';
import type { DimensionName } from '../../../base/units/dimension';
import type { QuantityContext } from '../../../base/units/spelling';

/** The type of a key's value. */
export type ValueType =
  | QuantityType
  | { readonly kind: 'integer'; readonly min: number; readonly max: number }
  | { readonly kind: 'boolean' }
  /** A date in any usual spelling, such as `2027-03-01` or `1 March 2027`. */
  | { readonly kind: 'day' }
  | ({ readonly kind: 'word'; readonly words: readonly string[] } & OwnProblem)
  /** One of the words, or a map from one of the words to its details, such as `{slowDisk: {factor: 10}}`. */
  | { readonly kind: 'word-or-map'; readonly words: readonly string[] }
  /** With `isMachineType`, the text names an instance type of a cloud. The plan's reader checks it. */
  | { readonly kind: 'text'; readonly pattern?: RegExp; readonly isMachineType?: true }
  /** A map. With `orName`, the file may have a name instead. */
  | { readonly kind: 'map'; readonly orName?: true }
  /** A list. The file may have one of the `words` instead of a list. */
  | ({ readonly kind: 'list'; readonly words?: readonly string[] } & OwnProblem)
  /** An expression, a number or an interval. The formula engine validates it. */
  | { readonly kind: 'formula' }
  /** A comparison sign and a quantity, such as `< 30 s`. */
  | { readonly kind: 'comparison'; readonly dimension: DimensionName }
  | { readonly kind: 'any' };

interface OwnProblem {
  /** Says what is wrong with a text that is none of the words, where it can say more than the list of the words. */
  readonly problemOf?: (text: string) => Message | undefined;
}

/** Returns the words to show. The regions of a cloud, such as `gcp/us-east4`, are shown once, as `gcp/REGION`. */
export function shownWords(words: readonly string[]): string[] {
  return [...new Set(words.map((word) => word.replace(/\/.+/, '/REGION')))];
}

export interface QuantityType {
  readonly kind: 'quantity';
  readonly dimension: DimensionName;
  /** A second accepted dimension, as for a growth in percent or in bytes. */
  readonly or?: DimensionName;
  /** What the figure describes, if that decides the meaning of a short unit such as `G` or `m`. */
  readonly context?: QuantityContext;
  /** The bounds of a plausible value, as quantities. A value outside them is reported as a mistake. */
  readonly min: string;
  readonly max: string;
  /** True if the value may be given as `{low, mid, high}`. */
  readonly interval: boolean;
  /** True if any currency code may replace USD. Values are not converted. */
  readonly anyCurrency?: true;
  /** True if a factor such as `3x` is accepted in place of a quantity. */
  readonly orFactor?: true;
  /** The words that are accepted in place of a quantity. */
  readonly words?: readonly string[];
}

export interface KeySpec {
  /**
   * The path, such as `workload.tables[].rows` or `hosts.*.cpu`. `*` is any key, and `[]` is any item of a list. A
   * backslash escapes a dot that is part of a key.
   */
  readonly path: string;
  readonly type: ValueType;
  readonly description: Template;
  /** The default value as text. */
  readonly fallback?: string;
  readonly example?: string;
  /** True for a key of a list's item that repeats the name of a better known key. That name alone means the other key. */
  readonly isNamesake?: true;
  /** A top-level key without which this one is an error, so that an example must have it too. */
  readonly invalidWithout?: string;
  /** For a map: the keys that its example must have. Of the keys that `|` joins, one is enough. */
  readonly requiredKeys?: readonly string[];
  /**
   * The keys without which this one changes no answer, as `plan/idle-key` then reports. Of the keys that `|` joins, one
   * is enough, and the message names the first. `workload.data` and `workload.qps` stand for any source of that amount.
   */
  readonly needs?: readonly string[];
  /** The keys that are ignored beside this one. `plan/idle-key` reports them, and `import --update` does not add them. */
  readonly outranks?: readonly string[];
  /**
   * The figures of `size` that a hover on the key shows, such as `tidb.use`. `growth` stands for the sentences on how
   * long the nodes last. The default is that of the parent key.
   */
  readonly moves?: readonly string[];
  /** What becomes unknown if the value cannot be read. The default is that of the parent key. */
  readonly decides?: Decided;
  /** The sentence that `size` lists while the key is missing, unless the key would change no answer. */
  readonly assumption?: Template;
  /** The sizing formula that the key's share or count replaces. Such a key needs no field in `Plan`. */
  readonly formula?: string;
  /**
   * The keys with which a measured value must agree. `import --update` leaves this key alone if the user wrote one of
   * them, or if one was not measured again.
   */
  readonly tiedTo?: readonly string[];
  /** The Grafana panel that shows the value, as TiDB's `grafana-*-dashboard` pages name it. */
  readonly panel?: string;
}

/**
 * A group of conditions that depend on a key. Each of `nodes`, `memory`, `load`, `capacity` and `service` includes the
 * one before it. `future` is `capacity` in the answers that look ahead. The others are objectives, and `latency` is both
 * `p99` and `rto`. `links` is `latency` and what a link's bandwidth limits.
 */
export type Decided =
  | 'nodes'
  | 'memory'
  | 'load'
  | 'capacity'
  | 'service'
  | 'future'
  | 'disks'
  | 'level'
  | 'application'
  | 'site'
  | 'links'
  | 'latency'
  | 'p99'
  | 'rpo'
  | 'rto';

/** A node of the tree of key specifications. Validation walks this tree in parallel with the YAML tree of a file. */
export interface KeyNode {
  readonly spec: KeySpec | undefined;
  readonly children: ReadonlyMap<string, KeyNode>;
  /** The node for any key that `children` lacks. */
  readonly wildcard: KeyNode | undefined;
  /** The node for the items of a list. */
  readonly item: KeyNode | undefined;
}

/** A `KeyNode` while the tree is being built. */
interface MutableKeyNode {
  spec: KeySpec | undefined;
  readonly children: Map<string, MutableKeyNode>;
  wildcard: MutableKeyNode | undefined;
  item: MutableKeyNode | undefined;
}

/** Builds the tree of specifications from their paths. */
export function keyTree(specs: readonly KeySpec[]): KeyNode {
  const root = emptyNode();
  for (const spec of specs) {
    let node = root;
    for (const step of stepsOf(spec.path)) {
      if (step === '*') node = node.wildcard ??= emptyNode();
      else if (step === '[]') node = node.item ??= emptyNode();
      else {
        const next = node.children.get(step) ?? emptyNode();
        node.children.set(step, next);
        node = next;
      }
    }
    node.spec = spec;
  }
  return root;
}

function emptyNode(): MutableKeyNode {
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

/** Returns a node and all nodes below it, parents first. */
export function descendants(node: KeyNode | undefined): KeyNode[] {
  return node === undefined
    ? []
    : [node, ...[...node.children.values(), node.wildcard, node.item].flatMap(descendants)];
}
