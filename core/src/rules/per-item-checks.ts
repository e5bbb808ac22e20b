import { rememberedEach } from '../base/collections/remembered';
import type { Violation } from './rule';

type Judge<Item> = (item: Item) => Iterable<Violation>;

/** The violations or the exception of one judge for one item. Empty results are not stored. */
type Judged = { readonly judge: number } & (
  | { readonly violations: readonly Violation[] }
  | { readonly thrown: unknown }
);

/**
 * Returns a function that registers judges, which are rules that check one item of a list at a time. One pass over a
 * list serves all judges. Results are cached for each item, because a keystroke changes one item of a thousand. An
 * exception is rethrown only in the rule of the judge that threw it.
 */
export function perItemChecks<Item extends object>() {
  const judges: Judge<Item>[] = [];
  const kept = new WeakMap<Item, readonly Judged[]>();
  const each = rememberedEach<Item, readonly Judged[]>();
  const swept = new WeakMap<readonly Item[], readonly (readonly Judged[])[]>();

  function resultsOfItem(item: Item): readonly Judged[] {
    const before = kept.get(item);
    if (before !== undefined) return before;
    const heard = judges.map((judge, at) => runJudge(judge, at, item)).filter((each) => each !== undefined);
    const stated = heard.length === 0 ? nothing : heard;
    kept.set(item, stated);
    return stated;
  }

  function sweep(items: readonly Item[]): readonly (readonly Judged[])[] {
    const before = swept.get(items);
    if (before !== undefined) return before;
    const byJudge: Judged[][] = judges.map(() => []);
    for (const all of each(items, judges.length, resultsOfItem)) {
      for (const stated of all) byJudge[stated.judge]?.push(stated);
    }
    swept.set(items, byJudge);
    return byJudge;
  }

  return (judge: Judge<Item>): ((items: readonly Item[]) => Iterable<Violation>) => {
    const at = judges.push(judge) - 1;
    return function* (items) {
      for (const stated of sweep(items)[at] ?? []) {
        if ('thrown' in stated) throw stated.thrown;
        yield* stated.violations;
      }
    };
  };
}

/** An empty list that the items without results share. */
const nothing: readonly Judged[] = [];

function runJudge<Item>(judge: Judge<Item>, at: number, item: Item): Judged | undefined {
  let violations: Violation[] | undefined;
  try {
    for (const violation of judge(item)) violations = [...(violations ?? []), violation];
  } catch (thrown) {
    return { judge: at, thrown };
  }
  return violations === undefined ? undefined : { judge: at, violations };
}
