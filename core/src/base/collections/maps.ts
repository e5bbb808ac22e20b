/** Small helpers that fill a `Map` or group items with one. */

/** Returns the value at `key`. A missing value is computed with `make` and stored. */
export function cached<Key, Value>(map: Map<Key, Value>, key: Key, make: (key: Key) => Value): Value {
  const existing = map.get(key);
  if (existing !== undefined) return existing;
  const value = make(key);
  map.set(key, value);
  return value;
}

/** Adds `value` to the list at `key`, which is created if there is none. */
export function append<Key, Value>(map: Map<Key, Value[]>, key: Key, value: Value): void {
  const list = map.get(key);
  if (list === undefined) map.set(key, [value]);
  else list.push(value);
}

/** Groups items by key like `Map.groupBy`, which Node 20 lacks. */
export function groupBy<Item, Key>(
  items: Iterable<Item>,
  keyOf: (item: Item) => Key,
): Map<Key, [Item, ...Item[]]> {
  const groups = new Map<Key, [Item, ...Item[]]>();
  for (const item of items) append(groups, keyOf(item), item);
  return groups;
}

/**
 * Finds duplicate keys. Returns one pair per duplicate: the `first` item with the key, and the item that has it
 * `again`.
 */
export function repeats<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): { first: Item; again: Item }[] {
  const firstByKey = new Map<string, Item>();
  const pairs = [];
  for (const again of items) {
    const first = firstByKey.get(keyOf(again));
    if (first === undefined) firstByKey.set(keyOf(again), again);
    else pairs.push({ first, again });
  }
  return pairs;
}
