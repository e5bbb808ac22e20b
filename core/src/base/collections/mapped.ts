/**
 * Works like `items.map(make)`, for lists that the simulation and the failure analysis read millions of times. After
 * V8 has optimized a call of `map`, that call returns a different internal kind of array, which forces V8 to
 * recompile all code that reads the list. This loop always returns the same kind.
 */
export function mapped<Item, Value>(
  items: readonly Item[],
  make: (item: Item, index: number) => Value,
): Value[] {
  const values: Value[] = [];
  for (const item of items) values.push(make(item, values.length));
  return values;
}
