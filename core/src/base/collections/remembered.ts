/** Returns a function that calls `make` once and then returns the cached value. */
export function once<Value>(make: () => Value): () => Value {
  let made: { readonly value: Value } | undefined;
  return () => {
    made ??= { value: make() };
    return made.value;
  };
}

/**
 * Memoizes a pure function of an object, for as long as the object lives. The nodes of unchanged text are reused
 * after a keystroke, so only the edited instance is computed again. `given` must encode every other input of `make`.
 * A different `given` replaces the cached value.
 */
export function remembered<Key extends object, Value>(
  make: (key: Key, given: string) => Value,
): (key: Key, given?: string) => Value {
  const known = new WeakMap<Key, { readonly given: string; readonly value: Value }>();
  return (key, given = '') => {
    const before = known.get(key);
    if (before !== undefined && before.given === given) return before.value;
    const value = make(key, given);
    known.set(key, { given, value });
    return value;
  };
}

/** Memoizes a function of two objects, for as long as both live. Neither object may change. */
export function rememberedPair<
  A extends object,
  B extends object,
  Value extends object | string | number | boolean,
>(make: (a: A, b: B) => Value): (a: A, b: B) => Value {
  const known = new WeakMap<A, WeakMap<B, Value>>();
  // Most callers pass many `b` in a row for one `a`.
  let last: A | undefined;
  let ofLast = new WeakMap<B, Value>();
  return (a, b) => {
    if (a !== last) {
      ofLast = known.get(a) ?? new WeakMap();
      known.set(a, ofLast);
      last = a;
    }
    const before = ofLast.get(b);
    if (before !== undefined) return before;
    // `make` may call this function with another `a`.
    const ofA = ofLast;
    const value = make(a, b);
    ofA.set(b, value);
    return value;
  };
}

/**
 * Memoizes a function of a list, for as long as the list holds the same objects in the same order. Comparing the
 * objects by identity is much faster than reading them. One value is cached for each `given`, which must encode every
 * other input of `make`.
 */
export function rememberedOver<Item extends object, Value>(
  make: (items: readonly Item[], given: string) => Value,
): (items: readonly Item[], given?: string) => Value {
  const known = new WeakMap<Item, { readonly items: readonly Item[]; readonly values: Map<string, Value> }>();
  return (items, given = '') => {
    const [first] = items;
    if (first === undefined) return make(items, given);
    const before = known.get(first);
    const values =
      before !== undefined && isSame(before.items, items) ? before.values : new Map<string, Value>();
    const value = values.has(given) ? (values.get(given) as Value) : make(items, given);
    known.set(first, { items, values: values.set(given, value) });
    return value;
  };
}

/**
 * Returns a memoized `map`, for a list that changes little between calls. Each item is compared with the previous
 * list by index, which is ten times faster than a cache lookup. If no value has changed, the previous array of values
 * is returned. `given` must identify every other input of `make`.
 */
export function rememberedEach<Item extends object, Value>(): (
  items: readonly Item[],
  given: unknown,
  make: (item: Item) => Value,
) => readonly Value[] {
  const known = new WeakMap<Item, Row<Item, Value>>();
  return (items, given, make) => {
    const ends = [items[0], items.at(-1)].filter((item) => item !== undefined);
    const before = ends.map((item) => known.get(item)).find((row) => row !== undefined);
    const isSame = before !== undefined && before.given === given;
    const values = isSame ? carriedOver(before, items, make) : items.map((item) => make(item));
    // The row is cached under the first and the last item, so it survives an edit of either. Old entries are freed.
    for (const item of before?.ends ?? []) known.delete(item);
    for (const item of ends) known.set(item, { items, given, values, ends });
    return values;
  };
}

/** A cached list with the value that was computed for each item. */
interface Row<Item, Value> {
  readonly items: readonly Item[];
  readonly given: unknown;
  readonly values: readonly Value[];
  readonly ends: readonly Item[];
}

function carriedOver<Item, Value>(
  before: Row<Item, Value>,
  items: readonly Item[],
  make: (item: Item) => Value,
): readonly Value[] {
  const shift = items.length - before.items.length;
  if (shift !== 0) {
    return items.map((item, at) => {
      if (item === before.items[at]) return before.values[at] as Value;
      return item === before.items[at - shift] ? (before.values[at - shift] as Value) : make(item);
    });
  }
  // Most keystrokes change no value, so the list is copied only when one does.
  let values: Value[] | undefined;
  for (let at = 0; at < items.length; at++) {
    if (items[at] === before.items[at]) continue;
    const value = make(items[at] as Item);
    if (value === before.values[at]) continue;
    values ??= before.values.slice();
    values[at] = value;
  }
  return values ?? before.values;
}

function isSame(one: readonly object[], other: readonly object[]): boolean {
  return one.length === other.length && one.every((item, index) => item === other[index]);
}
