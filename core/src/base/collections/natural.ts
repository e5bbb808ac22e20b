/** Sorts numbered names in natural order: `h1`, `h2`, … `h10`. */

/** The size of the cache of sort keys. It holds the names of one large cluster, which are sorted at every keystroke. */
const keysKept = 10_000;
const keys = new Map<string, string>();

/** Returns a sort key with zero-padded numbers, so that `h2` sorts before `h10`. */
function naturalKey(name: string): string {
  const before = keys.get(name);
  if (before !== undefined) return before;
  const key = name.replace(/\d+/g, (digits) => digits.padStart(12, '0'));
  if (keys.size >= keysKept) keys.clear();
  keys.set(name, key);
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

function compareTexts(one: string, other: string): number {
  return one < other ? -1 : Number(one > other);
}

/** Returns the next name of a series, such as `pd-4` after `pd-3`. Undefined if the last name ends in no number. */
export function following(names: readonly string[]): string | undefined {
  let last = '';
  let lastKey = '';
  for (const name of names) {
    const key = naturalKey(name);
    if (key > lastKey) [last, lastKey] = [name, key];
  }
  const [, lead, digits = ''] = /^(.*?)(\d+)$/.exec(last) ?? [];
  return lead === undefined ? undefined : `${lead}${String(Number(digits) + 1).padStart(digits.length, '0')}`;
}
