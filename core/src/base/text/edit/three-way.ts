/** Applies the difference between two generated texts to a copy that the user has edited (a three-way merge). */

import { parseFile } from '../parse';
import type { Edit, MapNode, Pair, Place, SequenceNode, YamlNode } from '../tree/node';
import { absolute } from '../tree/place';
import { asMap, entries } from '../tree/walk';
import { lineEnd, lineStart } from '../yaml/lexical';
import { copyInFlow } from './copy-yaml';
import { appendYaml, applyEdits, lineBreakOf, removePair } from './edit';

export interface ThreeTexts {
  /** The generated text with the user's edits. */
  readonly edited: string;
  /** The generator's output before and after the change to its input. */
  readonly before: string;
  readonly after: string;
}

/** The merge rules that depend on the file's format. `path` is the parent keys, joined by dots. */
export interface MergeRules {
  /** Returns the names of a list item. Two items are the same if they share a name. */
  readonly namesOf: (item: MapNode, path: string) => readonly string[];
  /** Returns the pair of the edited map that corresponds to a key, in any of the key's spellings. */
  readonly pairOf: (map: MapNode, key: string, path: string) => Pair | undefined;
}

export interface Merged {
  readonly text: string;
  /** New values that were not written because the user has set another value. Lines count from 1, in the edited text. */
  readonly kept: readonly { readonly key: string; readonly value: string; readonly line: number }[];
}

/**
 * Adds new keys and items, and replaces or removes the values that the user has not changed. All other bytes are
 * preserved, and no list item is removed. Returns undefined if the edited text is not a map in valid YAML.
 */
export function mergeThreeWay(texts: ThreeTexts, rules: MergeRules): Merged | undefined {
  const { documents, problems } = parseFile('edited.yaml', texts.edited);
  if (problems.length > 0 || documents.length > 1) return undefined;
  if (documents[0]?.root === undefined) {
    const body = texts.after.replace(/^(?:#.*\n)*/, '');
    return { text: texts.edited.replace(/[^\n]$/, '$&\n') + body, kept: [] };
  }
  if (asMap(documents[0].root) === undefined) return undefined;
  const first = new Merge(texts, rules);
  let text = applyEdits(texts.edited, first.edits);
  // Removals come second, and one in each map at a time, because they may touch other edits.
  for (let { removals } = first; removals.length > 0; ) {
    removals = new Merge({ ...texts, edited: text }, rules).removals;
    text = applyEdits(text, removals);
  }
  return parseFile('edited.yaml', text).problems.length > 0 ? undefined : { text, kept: first.kept };
}

function rootOf(text: string): MapNode | undefined {
  return asMap(parseFile('merged.yaml', text).documents[0]?.root);
}

/** Walks the three trees once and collects the edits. */
class Merge {
  readonly edits: Edit[] = [];
  readonly removals: Edit[] = [];
  readonly kept: Merged['kept'][number][] = [];

  constructor(
    private readonly texts: ThreeTexts,
    private readonly rules: MergeRules,
  ) {
    const [edited, after] = [rootOf(texts.edited), rootOf(texts.after)];
    if (edited !== undefined && after !== undefined) this.maps(edited, rootOf(texts.before), after, '');
  }

  private maps(edited: MapNode, before: MapNode | undefined, after: MapNode, path: string): void {
    const old = new Map(before?.pairs.map(({ key, value }) => [key.text, value]));
    const added: string[][] = [];
    for (const pair of after.pairs) {
      const key = pair.key.text;
      const [was, isOld] = [old.get(key), old.delete(key)];
      if (isOld && isEqual(was, pair.value)) continue;
      const own = this.rules.pairOf(edited, key, path);
      if (own === undefined) added.push(edited.flow || after.flow ? [flowPair(pair)] : this.linesOf(pair));
      else this.values(edited, own, was, pair, path === '' ? key : `${path}.${key}`);
    }
    this.edits.push(...appendYaml(edited, added));
    const outdated = edited.pairs.find(
      ({ key, value }) => old.has(key.text) && isEqual(value, old.get(key.text)),
    );
    if (outdated !== undefined) this.removals.push(...removePair(edited, outdated));
  }

  private values(map: MapNode, own: Pair, before: YamlNode | undefined, pair: Pair, path: string): void {
    const [edited, after] = [own.value, pair.value];
    if (isEqual(edited, after)) return;
    const isOwnKey = own.key.text === pair.key.text && map.pairs.includes(own);
    if (isOwnKey && isEmpty(edited)) this.replace(map, own, pair);
    else if (edited?.kind === 'map' && after?.kind === 'map' && !edited.anchor)
      this.maps(edited, asMap(before), after, path);
    else if (edited?.kind === 'sequence' && after?.kind === 'sequence' && after.items[0]?.kind === 'map')
      this.lists(edited, before?.kind === 'sequence' ? before : undefined, after, path);
    else if (isOwnKey && isEqual(edited, before)) this.replace(map, own, pair);
    else {
      const line = this.texts.edited.slice(0, absolute(own).from).split('\n').length;
      this.kept.push({ key: pair.key.text, value: copyInFlow(after), line });
    }
  }

  private lists(
    edited: SequenceNode,
    before: SequenceNode | undefined,
    after: SequenceNode,
    path: string,
  ): void {
    const mapsOf = (list?: SequenceNode) => list?.items.flatMap((item) => asMap(item) ?? []) ?? [];
    const finder = (list?: SequenceNode) => {
      const named = new Map(
        mapsOf(list).flatMap((item) => this.rules.namesOf(item, path).map((name) => [name, item] as const)),
      );
      return (item: MapNode) => this.rules.namesOf(item, path).flatMap((name) => named.get(name) ?? [])[0];
    };
    const [inEdited, inBefore] = [finder(edited), finder(before)];
    const added: string[][] = [];
    for (const item of mapsOf(after)) {
      const [own, was] = [inEdited(item), inBefore(item)];
      if (own !== undefined) this.maps(own, was, item, path);
      // An item that was generated before is missing because the user deleted it, so do not add it again.
      else if (was === undefined) added.push(edited.flow ? [copyInFlow(item)] : this.linesOf(item));
    }
    this.edits.push(...appendYaml(edited, added));
  }

  /** Replaces the user's pair with the generated pair. A trailing comment is preserved. */
  private replace(map: MapNode, own: Pair, pair: Pair): void {
    const { edited, after } = this.texts;
    const { from, to } = absolute(own);
    const lineBreak = lineBreakOf(edited) + ' '.repeat(from - lineStart(edited, from));
    const lines = linesAt(after, absolute(pair).from, absolute(pair).to);
    const at = { block: own.block, from: own.from, to: own.from + edited.slice(from, to).trimEnd().length };
    this.edits.push({ at, newText: map.flow ? flowPair(pair) : lines.join(lineBreak) });
  }

  /** Returns the generated lines of a pair or an item, including a trailing comment. */
  private linesOf(place: Place): string[] {
    const { after } = this.texts;
    const { from, to } = absolute(place);
    return linesAt(after, from, lineEnd(after, to - 1));
  }
}

/** Returns the lines of a range, with the indentation of the first line removed from all lines. */
function linesAt(text: string, from: number, to: number): string[] {
  const column = from - lineStart(text, from);
  const lines = text.slice(from, to).trimEnd().split('\n');
  return lines.map((line, at) => (at === 0 ? line : line.slice(column)));
}

function flowPair({ key, value }: Pair): string {
  return `${copyInFlow(key)}: ${copyInFlow(value)}`;
}

function isEmpty(node: YamlNode | undefined): boolean {
  if (node?.kind === 'map') return node.pairs.length === 0;
  return node?.kind === 'sequence' ? node.items.length === 0 : node === undefined;
}

function isEqual(one: YamlNode | undefined, other: YamlNode | undefined): boolean {
  return contentOf(one) === contentOf(other);
}

/** Returns a canonical text of a node, which ignores quotes and the order of keys. */
function contentOf(node: YamlNode | undefined): string {
  if (node?.kind === 'scalar') return JSON.stringify(node.text);
  if (node?.kind === 'sequence') return `[${node.items.map(contentOf).join()}]`;
  if (node?.kind !== 'map') return copyInFlow(node);
  const pairs = entries(node).map(({ key, value }) => `${key.text}:${contentOf(value)}`);
  return `{${pairs.sort().join()}}`;
}
