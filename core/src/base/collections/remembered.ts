/**
 * Memoizes functions by the identity of their arguments. After a keystroke in the editor, the parser reuses the
 * objects of all unchanged text, so a memoized function only runs again for the edited part.
 */

/** Returns a function that calls `make` once and then returns the cached value. */
export function once<Value>(make: () => Value): () => Value {
  let cache: { readonly value: Value } | undefined;
  return () => {
    cache ??= { value: make() };
    return cache.value;
  };
}

/**
 * Memoizes a pure function of an object, for as long as the object lives. `otherInputs` must encode every other input
 * of `make`. A call with different `otherInputs` replaces the cached value.
 */
export function remembered<Key extends object, Value>(
  make: (key: Key, otherInputs: string) => Value,
): (key: Key, otherInputs?: string) => Value {
  const cache = new WeakMap<Key, { readonly otherInputs: string; readonly value: Value }>();
  return (key, otherInputs = '') => {
    const previous = cache.get(key);
    if (previous !== undefined && previous.otherInputs === otherInputs) return previous.value;
    const value = make(key, otherInputs);
    cache.set(key, { otherInputs, value });
    return value;
  };
}

/** Memoizes a function of two objects, for as long as both live. Neither object may change. */
export function rememberedPair<
  A extends object,
  B extends object,
  Value extends object | string | number | boolean,
>(make: (a: A, b: B) => Value): (a: A, b: B) => Value {
  const cache = new WeakMap<A, WeakMap<B, Value>>();
  // Most callers pass the same `a` many times in a row, so the inner cache of the latest `a` is kept at hand.
  let lastA: A | undefined;
  let cacheOfLastA = new WeakMap<B, Value>();
  return (a, b) => {
    if (a !== lastA) {
      cacheOfLastA = cache.get(a) ?? new WeakMap();
      cache.set(a, cacheOfLastA);
      lastA = a;
    }
    const previous = cacheOfLastA.get(b);
    if (previous !== undefined) return previous;
    // Keep a local reference: `make` may call this function with another `a`, and so reassign `cacheOfLastA`.
    const cacheOfA = cacheOfLastA;
    const value = make(a, b);
    cacheOfA.set(b, value);
    return value;
  };
}

/**
 * Memoizes a function of a list, for as long as the list holds the same objects in the same order. Comparing the
 * objects by identity is much faster than reading them. One value is cached for each `otherInputs`, which must encode
 * every other input of `make`.
 */
export function rememberedOver<Item extends object, Value>(
  make: (items: readonly Item[], otherInputs: string) => Value,
): (items: readonly Item[], otherInputs?: string) => Value {
  const cache = new WeakMap<Item, { readonly items: readonly Item[]; readonly values: Map<string, Value> }>();
  return (items, otherInputs = '') => {
    const [first] = items;
    if (first === undefined) return make(items, otherInputs);
    const previous = cache.get(first);
    const values =
      previous !== undefined && hasSameItems(previous.items, items)
        ? previous.values
        : new Map<string, Value>();
    const value = values.has(otherInputs) ? (values.get(otherInputs) as Value) : make(items, otherInputs);
    cache.set(first, { items, values: values.set(otherInputs, value) });
    return value;
  };
}

/**
 * Returns a memoized version of `items.map(make)`, for a list that changes little between calls. Each item is
 * compared with the previous list by index, which is ten times faster than a cache lookup. If no value has changed,
 * the previous array of values is returned. `otherInputs` must identify every other input of `make`.
 */
export function rememberedEach<Item extends object, Value>(): (
  items: readonly Item[],
  otherInputs: unknown,
  make: (item: Item) => Value,
) => readonly Value[] {
  const cache = new WeakMap<Item, MappedList<Item, Value>>();
  return (items, otherInputs, make) => {
    const ends = [items[0], items.at(-1)].filter((item) => item !== undefined);
    const previous = ends.map((item) => cache.get(item)).find((list) => list !== undefined);
    const isReusable = previous !== undefined && previous.otherInputs === otherInputs;
    const values = isReusable ? mapChangedItems(previous, items, make) : items.map((item) => make(item));
    // The list is cached under its first and its last item, so it is still found after an edit of either one.
    for (const item of previous?.ends ?? []) cache.delete(item);
    for (const item of ends) cache.set(item, { items, otherInputs, values, ends });
    return values;
  };
}

/** A cached list with the value that was computed for each item. */
interface MappedList<Item, Value> {
  readonly items: readonly Item[];
  readonly otherInputs: unknown;
  readonly values: readonly Value[];
  /** The first and the last item, which are the keys of this list in the cache. */
  readonly ends: readonly Item[];
}

/** Maps `items` with `make`, but takes the value of each unchanged item from the previous list. */
function mapChangedItems<Item, Value>(
  previous: MappedList<Item, Value>,
  items: readonly Item[],
  make: (item: Item) => Value,
): readonly Value[] {
  const shift = items.length - previous.items.length;
  if (shift !== 0) {
    // Items were added or removed. Those before the edit keep their index, and those after it have moved by `shift`.
    return items.map((item, index) => {
      if (item === previous.items[index]) return previous.values[index] as Value;
      return item === previous.items[index - shift] ? (previous.values[index - shift] as Value) : make(item);
    });
  }
  // Most keystrokes change no value, so the list is copied only when one does.
  let values: Value[] | undefined;
  for (let index = 0; index < items.length; index++) {
    if (items[index] === previous.items[index]) continue;
    const value = make(items[index] as Item);
    if (value === previous.values[index]) continue;
    values ??= previous.values.slice();
    values[index] = value;
  }
  return values ?? previous.values;
}

function hasSameItems(one: readonly object[], other: readonly object[]): boolean {
  return one.length === other.length && one.every((item, index) => item === other[index]);
}
