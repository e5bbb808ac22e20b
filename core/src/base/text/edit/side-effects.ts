/**
 * Finds a value that edits change unintentionally. A key or a scalar is a target of an edit if the edit touches its
 * text and was made through the same aliases. All other keys and scalars must be equal before and after.
 */

import { aliasesOf } from '../tree/alias-copy';
import type { Block, ParsedFile, Place, YamlNode } from '../tree/node';
import { absolute } from '../tree/place';
import { entries, resolve } from '../tree/walk';
import { inResult, type Splice, touching } from './splice';

export interface SideEffect {
  /** The path of the value, such as `pd_servers[1].name`. */
  readonly key: string;
  /** True if the value changes because it comes from a YAML anchor. */
  readonly isShared: boolean;
}

/** A key or a scalar that no edit touches. */
interface Untouched {
  /** The text, prefixed with its untouched parent keys and list indexes. A harmless edit leaves the token unchanged. */
  readonly token: string;
  /** The full path, with all parent keys and list indexes. */
  readonly path: string;
  readonly isShared: boolean;
}

/** TiUP reads nothing below this top-level key. People define anchors there, so only the uses of its values count. */
const anchorSection = 'custom';

/** Returns the first value that differs between the files although `splices`, the edits between them, do not touch it. */
export function sideEffectOf(
  before: ParsedFile,
  after: ParsedFile,
  splices: readonly Splice[],
): SideEffect | undefined {
  const moved = inResult(splices);
  const old = new Survey(before, splices, (offset) => offset);
  const now = new Survey(after, moved, (offset) => offsetBefore(offset, splices, moved));
  // A new key may override a value that a merge key supplies. It may not hide a whole map.
  const kept = old.untouched.filter(
    ({ path, isShared }) => !isShared || !now.touchedKeys.has(path) || old.touchedKeys.has(path),
  );
  const left = now.untouched;
  const index = kept.findIndex(({ token }, at) => token !== left[at]?.token);
  if (index < 0 && kept.length === left.length) return undefined;
  const [lost, gained] = index < 0 ? [undefined, left[kept.length]] : [kept[index], left[index]];
  const changed = left.length > kept.length ? gained : lost;
  return changed && { key: changed.path.replace(/^\./, ''), isShared: changed.isShared };
}

function offsetBefore(offset: number, splices: readonly Splice[], moved: readonly Splice[]): number {
  const last = moved.findLastIndex(({ to }) => to <= offset);
  return offset - (moved[last]?.to ?? 0) + (splices[last]?.to ?? 0);
}

/** Walks a file with its aliases and merge keys resolved, and sorts its keys and scalars into touched and untouched ones. */
class Survey {
  readonly untouched: Untouched[] = [];
  /** The paths of the keys that an edit touches. */
  readonly touchedKeys = new Set<string>();

  /** `toOld` maps an offset of this file to the text that the edits were made for. */
  constructor(
    { documents }: ParsedFile,
    private readonly splices: readonly Splice[],
    private readonly toOld: (offset: number) => number,
  ) {
    for (const { root } of documents) this.visit(root, '', '');
  }

  private visit(source: YamlNode | undefined, path: string, above: string): void {
    const node = resolve(source);
    if (node?.kind === 'map') {
      for (const { key, value } of entries(node)) {
        if (path === '' && key.text === anchorSection) continue;
        const [keyPath, token] = [`${path}.${key.text}`, `${above}.${key.text}`];
        const isUntouched = this.add(key, keyPath, token);
        if (!isUntouched) this.touchedKeys.add(keyPath);
        this.visit(value, keyPath, isUntouched ? token : above);
      }
    } else if (node?.kind === 'sequence') {
      // Items that are added or removed as a whole are not counted, so the other items keep their indexes.
      let count = 0;
      for (const item of node.items) {
        const known = this.untouched.length;
        this.visit(item, `${path}[${count}]`, `${above}[${count}]`);
        if (this.untouched.length > known) count++;
      }
    } else if (node !== undefined && node.from < node.to) {
      this.add(node, path, `${above}=${node.style === 'plain' ? '' : '"'}${node.text}`);
    }
  }

  /** Records a key or a scalar, and returns whether it is untouched. */
  private add(place: Place, path: string, token: string): boolean {
    const isTouched = this.isMeant(place) || aliasesOf(place.block).some((alias) => this.isMeant(alias, 1));
    if (!isTouched) this.untouched.push({ token, path, isShared: place.block.via !== undefined });
    return !isTouched;
  }

  /**
   * Returns whether an edit targets a place. An adjacent edit counts, because added text can join a scalar. With an
   * `inset` of 1, as used for aliases, the edit must overlap the place.
   */
  private isMeant(place: Place, inset = 0): boolean {
    const { from, to } = absolute(place);
    const near = touching(this.splices, from + inset, to - inset);
    if (near.length === 0) return false;
    const use = useOf(place.block, this.toOld);
    return near.some(({ askedIn }) => askedIn.some((block) => useOf(block, (offset) => offset) === use));
  }
}

/** Identifies one use of an anchor by the offsets of the aliases that lead to it. Returns '' for the anchor itself. */
function useOf(block: Block, toOld: (offset: number) => number): string {
  return aliasesOf(block)
    .map((alias) => toOld(absolute(alias).from))
    .join();
}
