/** Returns the value at `key`. A missing value is computed with `make` and stored. */
export function cached<Key, Value>(map: Map<Key, Value>, key: Key, make: (key: Key) => Value): Value {
  const known = map.get(key);
  if (known !== undefined) return known;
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

/** Returns each item whose key an earlier item has, together with the first item of that key. */
export function repeats<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): { first: Item; again: Item }[] {
  const seen = new Map<string, Item>();
  const found = [];
  for (const again of items) {
    const first = seen.get(keyOf(again));
    if (first === undefined) seen.set(keyOf(again), again);
    else found.push({ first, again });
  }
  return found;
}
