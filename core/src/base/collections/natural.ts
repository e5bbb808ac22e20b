/** Sorts numbered names in natural order: `h1`, `h2`, … `h10`. */

/** The cache's size limit. It has room for all names of a large cluster, because they are sorted at every keystroke. */
const maxCachedKeys = 10_000;
const sortKeyCache = new Map<string, string>();

/** Returns a sort key with zero-padded numbers, so that `h2` sorts before `h10`. */
function naturalKey(name: string): string {
  const cachedKey = sortKeyCache.get(name);
  if (cachedKey !== undefined) return cachedKey;
  const key = name.replace(/\d+/g, (digits) => digits.padStart(12, '0'));
  if (sortKeyCache.size >= maxCachedKeys) sortKeyCache.clear();
  sortKeyCache.set(name, key);
  return key;
}

/** Compares two names in natural order. For many names, use `sortedNaturally`, which computes each key once. */
export function compareNatural(one: string, other: string): number {
  return compareTexts(naturalKey(one), naturalKey(other));
}

export function sortedNaturally<T>(items: readonly T[], nameOf: (item: T) => string): T[] {
  return items
    .map((item) => ({ item, key: naturalKey(nameOf(item)) }))
    .sort((one, other) => compareTexts(one.key, other.key))
    .map(({ item }) => item);
}

/** Compares by UTF-16 code units, because a locale's order differs between machines. */
export function compareTexts(one: string, other: string): number {
  return one < other ? -1 : Number(one > other);
}

/** Returns the name after the highest of `names`, such as `pd-4` after `pd-3`. Undefined if that name ends in no number. */
export function nextNumberedName(names: readonly string[]): string | undefined {
  let highestName = '';
  let highestKey = '';
  for (const name of names) {
    const key = naturalKey(name);
    if (key > highestKey) [highestName, highestKey] = [name, key];
  }
  const [, prefix, digits = ''] = /^(.*?)(\d+)$/.exec(highestName) ?? [];
  return prefix === undefined
    ? undefined
    : `${prefix}${String(Number(digits) + 1).padStart(digits.length, '0')}`;
}
