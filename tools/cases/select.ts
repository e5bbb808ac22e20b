/**
 * Returns the values that a path selects in a JSON value. A path has keys, indexes (`[0]`, `[-1]`), `[*]` and filters:
 * `stores[address=10.0.0.1:20160].after.peers`, `load[scope=tikv&resource=cpu].peak`. The empty path selects the whole value.
 */
export function select(value: unknown, path: string): unknown[] {
  let found = [value];
  for (const [, key, selector = ''] of path.matchAll(/([^.[\]]+)|\[([^\]]*)\]/g)) {
    found = found
      .flatMap((each) => (key === undefined ? itemsOf(each, selector) : [fieldOf(each, key)]))
      .filter((each) => each !== undefined);
  }
  return found;
}

function fieldOf(value: unknown, key: string): unknown {
  return Reflect.get(Object(value), key);
}

function itemsOf(list: unknown, selector: string): unknown[] {
  if (!Array.isArray(list)) return [];
  if (selector === '*') return list;
  if (/^-?\d+$/.test(selector)) return [list.at(Number(selector))];
  return list.filter((item) => selector.split('&').every((filter) => matches(item, filter)));
}

/** The filter is `key=text`. A field that is a list is compared as its items, joined by ` + `. */
function matches(item: unknown, filter: string): boolean {
  const at = filter.indexOf('=');
  return [fieldOf(item, filter.slice(0, at))].flat().join(' + ') === filter.slice(at + 1);
}
