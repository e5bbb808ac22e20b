/**
 * Updates a generated YAML file that the user has edited since (a three-way merge). The difference between the
 * generator's old and new output is applied to the user's text.
 */

import type { Result } from '../../result';
import { parseFile } from '../parse';
import type { Edit, MapNode, Pair, ParsedFile, Place, SequenceNode, YamlNode } from '../tree/node';
import { absolute } from '../tree/place';
import { asMap, entries } from '../tree/walk';
import { lineEnd, lineStart } from '../yaml/lexical';
import { checkedText } from './checked-edits';
import { copyInFlow } from './copy-yaml';
import { appendYaml, lineBreakOf, removePair } from './edit';

export interface ThreeTexts {
  /** The generated text with the user's edits. */
  readonly edited: string;
  /** The generator's old output, from which the user started. */
  readonly before: string;
  /** The generator's new output. */
  readonly after: string;
}

/** The merge rules that depend on the file's format. In both functions, `path` is a dotted path such as `a.b`. */
export interface MergeRules {
  /** Returns the names of a list item. Two items are the same if they share a name. */
  readonly namesOf: (item: MapNode, path: string) => readonly string[];
  /** Returns the pair of the edited map that corresponds to a key, in any of the key's spellings. */
  readonly pairOf: (map: MapNode, key: string, path: string) => Pair | undefined;
}

export interface MergedText {
  readonly text: string;
  /**
   * The conflicts, in which the user's value was kept. `value` is the generated value that was not written. `line` is
   * the line in the edited text, counted from 1.
   */
  readonly kept: readonly { readonly key: string; readonly value: string; readonly line: number }[];
}

/**
 * Adds new keys and items, and replaces or removes the values that the user has not changed. All other bytes are
 * preserved, and no list item is removed. Returns undefined if the edited text is not a map in valid YAML.
 */
export function mergeThreeWay(
  path: string,
  texts: ThreeTexts,
  rules: MergeRules,
): Result<MergedText> | undefined {
  const file = parseFile(path, texts.edited);
  const { documents, problems } = file;
  if (problems.length > 0 || documents.length > 1) return undefined;
  if (documents[0]?.root === undefined) {
    // The user's text is empty or has only comments. Append the new output without its leading comments.
    const body = texts.after.replace(/^(?:#.*\n)*/, '');
    return { ok: true, result: { text: texts.edited.replace(/[^\n]$/, '$&\n') + body, kept: [] } };
  }
  if (asMap(documents[0].root) === undefined) return undefined;
  const firstPass = new Merge(file, texts, rules);
  let text = checkedText(file, firstPass.edits);
  // Apply the removals afterwards, because they may overlap other edits. Each round removes at most one pair of each
  // map.
  for (let { removals } = firstPass; text.ok && removals.length > 0; ) {
    const edited = parseFile(path, text.result);
    removals = new Merge(edited, { ...texts, edited: edited.text }, rules).removals;
    text = checkedText(edited, removals);
  }
  return text.ok ? { ok: true, result: { text: text.result, kept: firstPass.kept } } : text;
}

function rootOf(text: string): MapNode | undefined {
  return asMap(parseFile('merged.yaml', text).documents[0]?.root);
}

/** Walks the trees of the three texts together and collects the edits. */
class Merge {
  readonly edits: Edit[] = [];
  readonly removals: Edit[] = [];
  readonly kept: MergedText['kept'][number][] = [];

  constructor(
    editedFile: ParsedFile,
    private readonly texts: ThreeTexts,
    private readonly rules: MergeRules,
  ) {
    const [edited, after] = [asMap(editedFile.documents[0]?.root), rootOf(texts.after)];
    if (edited !== undefined && after !== undefined) this.mergeMaps(edited, rootOf(texts.before), after, '');
  }

  /** Adds the newly generated keys to the user's map, merges the changed values, and finds an outdated key to remove. */
  private mergeMaps(edited: MapNode, before: MapNode | undefined, after: MapNode, path: string): void {
    const oldValues = new Map(before?.pairs.map(({ key, value }) => [key.text, value]));
    const added: string[][] = [];
    for (const newPair of after.pairs) {
      const key = newPair.key.text;
      const [oldValue, wasGenerated] = [oldValues.get(key), oldValues.delete(key)];
      if (wasGenerated && isEqual(oldValue, newPair.value)) continue;
      const editedPair = this.rules.pairOf(edited, key, path);
      if (editedPair === undefined)
        added.push(edited.flow || after.flow ? [flowPair(newPair)] : this.linesOf(newPair));
      else this.mergeValues(edited, editedPair, oldValue, newPair, path === '' ? key : `${path}.${key}`);
    }
    this.edits.push(...appendYaml(edited, added));
    // The keys that remain in `oldValues` are no longer generated. Remove the first of them that the user has not
    // changed. Later rounds remove the others.
    const outdated = edited.pairs.find(
      ({ key, value }) => oldValues.has(key.text) && isEqual(value, oldValues.get(key.text)),
    );
    if (outdated !== undefined) this.removals.push(...removePair(edited, outdated));
  }

  /** Merges one value. The user's value is replaced if it is empty or still equals `before`, and is otherwise kept. */
  private mergeValues(
    map: MapNode,
    editedPair: Pair,
    before: YamlNode | undefined,
    newPair: Pair,
    path: string,
  ): void {
    const [edited, after] = [editedPair.value, newPair.value];
    if (isEqual(edited, after)) return;
    // The pair can be replaced only if its key is spelt like the generated key and is a direct child of this map.
    const isReplaceable = editedPair.key.text === newPair.key.text && map.pairs.includes(editedPair);
    if (isReplaceable && isEmpty(edited)) this.replace(map, editedPair, newPair);
    else if (edited?.kind === 'map' && after?.kind === 'map' && !edited.anchor)
      this.mergeMaps(edited, asMap(before), after, path);
    else if (edited?.kind === 'sequence' && after?.kind === 'sequence' && after.items[0]?.kind === 'map')
      this.mergeLists(edited, before?.kind === 'sequence' ? before : undefined, after, path);
    else if (isReplaceable && isEqual(edited, before)) this.replace(map, editedPair, newPair);
    else {
      const line = this.texts.edited.slice(0, absolute(editedPair).from).split('\n').length;
      this.kept.push({ key: newPair.key.text, value: copyInFlow(after), line });
    }
  }

  /** Merges two lists of maps, matching their items by name. */
  private mergeLists(
    edited: SequenceNode,
    before: SequenceNode | undefined,
    after: SequenceNode,
    path: string,
  ): void {
    const mapsOf = (list?: SequenceNode) => list?.items.flatMap((item) => asMap(item) ?? []) ?? [];
    const itemFinderFor = (list?: SequenceNode) => {
      const itemsByName = new Map(
        mapsOf(list).flatMap((item) => this.rules.namesOf(item, path).map((name) => [name, item] as const)),
      );
      return (item: MapNode) =>
        this.rules.namesOf(item, path).flatMap((name) => itemsByName.get(name) ?? [])[0];
    };
    const [findInEdited, findInBefore] = [itemFinderFor(edited), itemFinderFor(before)];
    const added: string[][] = [];
    for (const item of mapsOf(after)) {
      const [editedItem, oldItem] = [findInEdited(item), findInBefore(item)];
      if (editedItem !== undefined) this.mergeMaps(editedItem, oldItem, item, path);
      // If the old output had this item too, then the user deleted it, so it is not added again.
      else if (oldItem === undefined) added.push(edited.flow ? [copyInFlow(item)] : this.linesOf(item));
    }
    this.edits.push(...appendYaml(edited, added));
  }

  /** Replaces the user's pair with the generated pair. A trailing comment is preserved. */
  private replace(map: MapNode, editedPair: Pair, newPair: Pair): void {
    const { edited, after } = this.texts;
    const { from, to } = absolute(editedPair);
    const lineBreak = lineBreakOf(edited) + ' '.repeat(from - lineStart(edited, from));
    const lines = linesAt(after, absolute(newPair).from, absolute(newPair).to);
    const at = {
      block: editedPair.block,
      from: editedPair.from,
      to: editedPair.from + edited.slice(from, to).trimEnd().length,
    };
    this.edits.push({ at, newText: map.flow ? flowPair(newPair) : lines.join(lineBreak) });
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
  return lines.map((line, index) => (index === 0 ? line : line.slice(column)));
}

function flowPair({ key, value }: Pair): string {
  return `${copyInFlow(key)}: ${copyInFlow(value)}`;
}

function isEmpty(node: YamlNode | undefined): boolean {
  if (node?.kind === 'map') return node.pairs.length === 0;
  return node?.kind === 'sequence' ? node.items.length === 0 : node === undefined;
}

function isEqual(one: YamlNode | undefined, other: YamlNode | undefined): boolean {
  return canonicalTextOf(one) === canonicalTextOf(other);
}

/** Returns a canonical text of a node, which ignores quotes and the order of keys. */
function canonicalTextOf(node: YamlNode | undefined): string {
  if (node?.kind === 'scalar') return JSON.stringify(node.text);
  if (node?.kind === 'sequence') return `[${node.items.map(canonicalTextOf).join()}]`;
  if (node?.kind !== 'map') return copyInFlow(node);
  const pairs = entries(node).map(({ key, value }) => `${key.text}:${canonicalTextOf(value)}`);
  return `{${pairs.sort().join()}}`;
}
