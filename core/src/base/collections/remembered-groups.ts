import { rememberedEach } from './remembered';

export type Group<Item> = readonly [Item, ...Item[]];

export interface Groups<Item> {
  readonly all: readonly Group<Item>[];
  readonly get: (key: string) => Group<Item> | undefined;
}

/**
 * Returns a function that groups a list by a key, in the list's order. An item without a key is left out. Most
 * keystrokes change no key, so the function caches the grouping and reuses each group whose items are unchanged.
 * `keyOf` must depend only on its item.
 */
export function rememberedGroups<Item extends object>(
  keyOf: (item: Item) => string | undefined,
): (items: readonly Item[]) => Groups<Item> {
  const keysOf = rememberedEach<Item, string | undefined>();
  const known = new WeakMap<object, Grouping<Item>>();
  return (items) => {
    const keys = keysOf(items, '', keyOf);
    const before = known.get(keys);
    const after = before === undefined ? group(items, keys) : replaceItems(before, items);
    known.set(keys, after);
    const { groups, byKey } = after;
    return {
      all: groups,
      get: (key) => {
        const at = byKey.get(key);
        return at === undefined ? undefined : groups[at];
      },
    };
  };
}

interface Grouping<Item> {
  readonly items: readonly Item[];
  readonly groups: readonly Group<Item>[];
  /** The index in `groups` of each key's group. */
  readonly byKey: ReadonlyMap<string, number>;
  /** The position of each item in `groups`. Undefined for an item without a key. */
  readonly slots: readonly ({ readonly group: number; readonly index: number } | undefined)[];
}

function group<Item>(items: readonly Item[], keys: readonly (string | undefined)[]): Grouping<Item> {
  const groups: [Item, ...Item[]][] = [];
  const byKey = new Map<string, number>();
  const slots = items.map((item, at) => {
    const key = keys[at];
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

function replaceItems<Item>(before: Grouping<Item>, items: readonly Item[]): Grouping<Item> {
  if (before.items === items) return before;
  const groups = before.groups.slice();
  const copies = new Map<number, [Item, ...Item[]]>();
  items.forEach((item, at) => {
    const slot = item === before.items[at] ? undefined : before.slots[at];
    const members = slot && groups[slot.group];
    if (slot === undefined || members === undefined) return;
    const copy = copies.get(slot.group) ?? [...members];
    copy[slot.index] = item;
    copies.set(slot.group, copy);
    groups[slot.group] = copy;
  });
  return { ...before, items, groups };
}
