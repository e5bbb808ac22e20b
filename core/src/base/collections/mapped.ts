/**
 * Works like `items.map(make)`, for lists that the engines read millions of times. Once V8 has optimized a call of
 * `map`, the call returns another internal kind of array, and V8 must recompile all code that reads the list.
 */
export function mapped<Item, Value>(
  items: readonly Item[],
  make: (item: Item, at: number) => Value,
): Value[] {
  const values: Value[] = [];
  for (const item of items) values.push(make(item, values.length));
  return values;
}
