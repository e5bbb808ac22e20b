/**
 * `items.map(make)`, for lists that the engines go over millions of times. Once V8 has compiled a call of `map`, that
 * returns another kind of array than before, and all code that reads the list is compiled again.
 */
export function mapped<Item, Value>(
  items: readonly Item[],
  make: (item: Item, at: number) => Value,
): Value[] {
  const values: Value[] = [];
  for (const item of items) values.push(make(item, values.length));
  return values;
}
