import { rememberedEach } from './remembered';

export type NonEmptyGroup<Item> = readonly [Item, ...Item[]];

/** The groups of a list. `get` returns the group with a key. */
export interface Groups<Item> {
  readonly all: readonly NonEmptyGroup<Item>[];
  readonly get: (key: string) => NonEmptyGroup<Item> | undefined;
}

/**
 * Returns a function that groups a list by a key, in the list's order. An item without a key is left out. The
 * function runs after every keystroke in the editor, and most keystrokes change no key. So it caches the grouping,
 * and reuses each group whose items are unchanged. `keyOf` must depend only on its item.
 */
export function rememberedGroups<Item extends object>(
  keyOf: (item: Item) => string | undefined,
): (items: readonly Item[]) => Groups<Item> {
  // `keysOf` returns the same array for as long as no key changes, so that array can be the key of the cache.
  const keysOf = rememberedEach<Item, string | undefined>();
  const groupingCache = new WeakMap<object, Grouping<Item>>();
  return (items) => {
    const keys = keysOf(items, '', keyOf);
    const previous = groupingCache.get(keys);
    const grouping = previous === undefined ? buildGrouping(items, keys) : replaceItems(previous, items);
    groupingCache.set(keys, grouping);
    const { groups, byKey } = grouping;
    return {
      all: groups,
      get: (key) => {
        const groupIndex = byKey.get(key);
        return groupIndex === undefined ? undefined : groups[groupIndex];
      },
    };
  };
}

/** A list, its groups, and the indexes that are needed to update the groups. */
interface Grouping<Item> {
  readonly items: readonly Item[];
  readonly groups: readonly NonEmptyGroup<Item>[];
  /** The index in `groups` of each key's group. */
  readonly byKey: ReadonlyMap<string, number>;
  /** For each of `items`, the index of its group and its index within that group. Undefined for an item without a key. */
  readonly slots: readonly ({ readonly group: number; readonly index: number } | undefined)[];
}

function buildGrouping<Item>(items: readonly Item[], keys: readonly (string | undefined)[]): Grouping<Item> {
  const groups: [Item, ...Item[]][] = [];
  const byKey = new Map<string, number>();
  const slots = items.map((item, itemIndex) => {
    const key = keys[itemIndex];
    if (key === undefined) return undefined;
    const group = byKey.get(key) ?? groups.length;
    const members = groups[group];
    if (members !== undefined) return { group, index: members.push(item) - 1 };
    byKey.set(key, group);
    groups.push([item]);
    return { group, index: 0 };
  });
  return { items, groups, byKey, slots };
}

/** Returns the grouping of `items`, which have the same keys as `before.items`. Only the changed groups are copied. */
function replaceItems<Item>(before: Grouping<Item>, items: readonly Item[]): Grouping<Item> {
  if (before.items === items) return before;
  const groups = before.groups.slice();
  const copiedGroups = new Map<number, [Item, ...Item[]]>();
  items.forEach((item, itemIndex) => {
    const slot = item === before.items[itemIndex] ? undefined : before.slots[itemIndex];
    const members = slot && groups[slot.group];
    if (slot === undefined || members === undefined) return;
    const copy = copiedGroups.get(slot.group) ?? [...members];
    copy[slot.index] = item;
    copiedGroups.set(slot.group, copy);
    groups[slot.group] = copy;
  });
  return { ...before, items, groups };
}
