/** Writes the values of a YAML file again in other styles. The `yaml` package reads both texts as the same data. */

import { isAlias, isMap, isScalar, isSeq, parseAllDocuments } from 'yaml';

export interface Style {
  /** Equal values become an anchor and its aliases. */
  readonly anchors: boolean;
  /** A map takes over the pairs that it shares with an earlier map, by a merge key. */
  readonly merges: boolean;
  /** The share of the collections that are written in flow style. */
  readonly flow: number;
  readonly comments: boolean;
  readonly crlf: boolean;
  /** A document of another kind stands before the others. */
  readonly documents: boolean;
  readonly json: boolean;
}

export const plainStyle: Style = {
  anchors: false,
  merges: false,
  flow: 0,
  comments: false,
  crlf: false,
  documents: false,
  json: false,
};

/** The extra document of `Style.documents`. */
export const otherDocument = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: notes }\n';

/** A scalar keeps the spelling that decides its type. */
type Value = { readonly source: string; readonly json: unknown } | Value[] | Map<string, Value>;

/** Returns `text` in a style. `random` draws from [0, 1). Each comment names the path of its entry, as in `# at /a[0]/b`. */
export function restyled(text: string, style: Style, random: () => number): string {
  const roots = parseAllDocuments(text).map(({ contents }) => toValue(contents));
  const [only] = roots;
  if (style.json && only !== undefined && roots.length === 1 && fitsJson(only))
    return `${JSON.stringify(jsonOf(only), null, 2)}\n`;
  const directives = style.json ? [] : (text.match(/^# regionwise.*\n/gm) ?? []);
  const documents = roots.map((root) => `${new Printer(style, random).lines(root, '').join('\n')}\n`);
  const isManifest = /^kind:/m.test(text);
  const result =
    directives.join('') +
    [...(style.documents && isManifest ? [otherDocument] : []), ...documents].join('---\n');
  // An anchor that nothing uses would only make the text harder to read.
  const tidy = result.replace(/ ?&(a\d+)\b/g, (anchor, name) =>
    new RegExp(`\\*${name}\\b`).test(result) ? anchor : '',
  );
  return style.crlf ? tidy.replaceAll('\n', '\r\n') : tidy;
}

function toValue(node: unknown): Value {
  if (isMap(node)) return new Map(node.items.map(({ key, value }) => [flat(toValue(key)), toValue(value)]));
  if (isSeq(node)) return node.items.map(toValue);
  if (isAlias(node)) throw new Error('The plain form has an alias.');
  if (!isScalar(node)) return { source: '', json: null };
  const isPlain = node.type === 'PLAIN' && !/[,[\]{}\n]/.test(node.source ?? '');
  return { source: isPlain ? (node.source ?? '') : JSON.stringify(node.value), json: node.value };
}

/** JSON cannot spell numbers such as `010` and `1.10`. */
function fitsJson(value: Value): boolean {
  if (Array.isArray(value) || value instanceof Map) return [...value.values()].every(fitsJson);
  return typeof value.json !== 'number' || `${value.json}` === value.source;
}

function jsonOf(value: Value): unknown {
  if (Array.isArray(value)) return value.map(jsonOf);
  if (!(value instanceof Map)) return value.json;
  return Object.fromEntries([...value].map(([key, inner]) => [key.replace(/^"(.*)"$/, '$1'), jsonOf(inner)]));
}

function flat(value: Value): string {
  if (Array.isArray(value)) return `[${value.map(flat).join(', ')}]`;
  return value instanceof Map
    ? `{${[...value].map(([key, inner]) => `${key}: ${flat(inner)}`).join(', ')}}`
    : value.source;
}

/** A dash or a key with its colon, the text or the value behind it, and the path of the entry. */
type Entry = readonly [lead: string, value: Value | string, path: string];

class Printer {
  private readonly anchors: { readonly name: string; readonly value: Value }[] = [];
  private count = 0;

  constructor(
    private readonly style: Style,
    private readonly random: () => number,
  ) {}

  /** Returns the lines of a collection in block style. */
  lines(collection: Value, path: string): string[] {
    return this.entries(collection, path).flatMap(([lead, inner, at]) => {
      const comment = () => (this.style.comments && this.random() < 0.3 ? [`# at ${at}`] : []);
      const value = this.aliased(inner);
      if (typeof value === 'string' || !/^[[{][^\]}]/.test(flat(value)) || this.random() < this.style.flow)
        return [...comment(), [lead, this.inFlow(value), ...comment()].join(' ')];
      const below = this.lines(value, at).map((line) => `  ${line}`);
      const [first = '', ...rest] = below;
      const anchor = lead !== '-' || this.style.merges || this.random() < 0.5 ? this.anchor(value) : [];
      if (lead === '-' && anchor.length === 0 && !first.startsWith('  #'))
        return [...comment(), `- ${first.slice(2)}`, ...rest];
      return [...comment(), [lead, ...anchor, ...comment()].join(' '), ...below];
    });
  }

  private inFlow(value: Value | string): string {
    if (typeof value === 'string') return value;
    const inner = this.entries(value, '')
      .map(([lead, item]) => (lead === '-' ? '' : `${lead} `) + this.inFlow(this.aliased(item)))
      .join(', ');
    const text = Array.isArray(value) ? `[${inner}]` : value instanceof Map ? `{ ${inner} }` : value.source;
    return [...this.anchor(value), text].join(' ');
  }

  private entries(value: Value, path: string): Entry[] {
    if (Array.isArray(value)) return value.map((item, at) => ['-', item, `${path}[${at}]`]);
    if (!(value instanceof Map)) return [];
    const base = this.style.merges
      ? this.anchors.find((one) => sharedKeys(one.value, value).length > 0)
      : undefined;
    const shared = base === undefined ? [] : sharedKeys(base.value, value);
    const own = [...value].flatMap(([key, inner]): Entry[] =>
      shared.includes(key) ? [] : [[`${key}:`, inner, `${path}/${key}`]],
    );
    return base === undefined ? own : [['<<:', `*${base.name}`, path], ...own];
  }

  /** Returns an alias for a value that has been written before, or else the value. */
  private aliased(value: Value | string): Value | string {
    if (typeof value === 'string' || !this.style.anchors || this.random() < 0.2) return value;
    const known = this.anchors.find((one) => flat(one.value) === flat(value));
    return known === undefined ? value : `*${known.name}`;
  }

  /** Returns the anchor for a value that has just been written, if the style has anchors. */
  private anchor(value: Value): string[] {
    if (flat(value) === '' || !(this.style.anchors || this.style.merges)) return [];
    const name = `a${this.count++}`;
    this.anchors.push({ name, value });
    return [`&${name}`];
  }
}

/** Returns the keys that `map` can take from `base` by a merge key. There are none if `base` has a key that `map` lacks. */
function sharedKeys(base: Value, map: Map<string, Value>): string[] {
  if (!(base instanceof Map) || [...base.keys()].some((key) => !map.has(key))) return [];
  return [...base].flatMap(([key, inner]) => (flat(inner) === flat(map.get(key) ?? []) ? [key] : []));
}
