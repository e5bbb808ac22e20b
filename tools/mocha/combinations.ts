/** Small tables that stand for a cross product, in which a test would try every combination of several lists. */

type Lists<Row> = { readonly [At in keyof Row]: readonly Row[At][] };

/** Returns as many rows as the longest list has values. Each value is in a row, and a shorter list starts again. */
export function eachValueOnce<const Row extends readonly unknown[]>(...lists: Lists<Row>): Row[] {
  if (lists.some((list) => list.length === 0)) throw new Error('A list is empty.');
  const length = Math.max(...lists.map((list) => list.length));
  return Array.from({ length }, (_, at) => lists.map((list) => list[at % list.length]) as unknown as Row);
}

/** Returns few rows in which each value meets each value of every other list. It takes two lists or more. */
export function eachPair<const Row extends readonly unknown[]>(...lists: Lists<Row>): Row[] {
  if (lists.some((list) => list.length === 0)) throw new Error('A list is empty.');
  const product = lists.reduce<number[][]>(
    (rows, list) => rows.flatMap((row) => [...list.keys()].map((index) => [...row, index])),
    [[]],
  );
  const candidates = product.map((row) => ({
    row,
    pairs: row.flatMap((a, at) => row.slice(0, at).map((b, before) => `${before}:${b} ${at}:${a}`)),
  }));
  const unmet = new Set(candidates.flatMap(({ pairs }) => pairs));
  const gainOf = ({ pairs }: { pairs: string[] }) => pairs.filter((pair) => unmet.has(pair)).length;
  const rows: Row[] = [];
  while (unmet.size > 0) {
    const best = candidates.reduce((a, b) => (gainOf(b) > gainOf(a) ? b : a));
    for (const pair of best.pairs) unmet.delete(pair);
    rows.push(best.row.map((index, at) => lists[at]?.[index]) as unknown as Row);
  }
  return rows;
}
