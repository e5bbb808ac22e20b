/** Joins lists, as `lists.flat()` does. V8 runs `flat` and `flatMap` slowly, so code that runs at every keystroke uses this. */
export function concat<Item>(lists: readonly (readonly Item[])[]): Item[] {
  const result: Item[] = [];
  for (const list of lists) for (const item of list) result.push(item);
  return result;
}
