/**
 * Runs many checks over a list in one pass, and caches the results for each item. A keystroke changes one item of a
 * thousand, so only that item is checked again.
 */

import { rememberedEach } from '../base/collections/remembered';
import type { Violation } from './rule';

type ItemCheck<Item> = (item: Item) => Iterable<Violation>;

/** The violations or the exception of one check for one item. A check that finds nothing has no result. */
type CheckResult = { readonly checkIndex: number } & (
  | { readonly violations: readonly Violation[] }
  | { readonly thrown: unknown }
);

/**
 * Creates a registry of checks, and returns its register function. Registering turns a check of one item into a check
 * of a whole list. The first check to run on a list computes the results of all registered checks. If a check throws,
 * the exception is stored, and is rethrown only when that check's own results are read.
 */
export function perItemChecks<Item extends object>() {
  const checks: ItemCheck<Item>[] = [];
  const itemCache = new WeakMap<Item, readonly CheckResult[]>();
  const cachedForEachItem = rememberedEach<Item, readonly CheckResult[]>();
  const listCache = new WeakMap<readonly Item[], readonly (readonly CheckResult[])[]>();

  function resultsOfItem(item: Item): readonly CheckResult[] {
    const cachedResults = itemCache.get(item);
    if (cachedResults !== undefined) return cachedResults;
    const results = checks
      .map((check, checkIndex) => runCheck(check, checkIndex, item))
      .filter((result) => result !== undefined);
    const storedResults = results.length === 0 ? noResults : results;
    itemCache.set(item, storedResults);
    return storedResults;
  }

  function resultsOfList(items: readonly Item[]): readonly (readonly CheckResult[])[] {
    const cachedResults = listCache.get(items);
    if (cachedResults !== undefined) return cachedResults;
    const resultsByCheck: CheckResult[][] = checks.map(() => []);
    for (const itemResults of cachedForEachItem(items, checks.length, resultsOfItem)) {
      for (const result of itemResults) resultsByCheck[result.checkIndex]?.push(result);
    }
    listCache.set(items, resultsByCheck);
    return resultsByCheck;
  }

  return (check: ItemCheck<Item>): ((items: readonly Item[]) => Iterable<Violation>) => {
    const checkIndex = checks.push(check) - 1;
    return function* (items) {
      for (const result of resultsOfList(items)[checkIndex] ?? []) {
        if ('thrown' in result) throw result.thrown;
        yield* result.violations;
      }
    };
  };
}

/** Shared by all items that have no results. */
const noResults: readonly CheckResult[] = [];

function runCheck<Item>(check: ItemCheck<Item>, checkIndex: number, item: Item): CheckResult | undefined {
  let violations: Violation[] | undefined;
  try {
    for (const violation of check(item)) violations = [...(violations ?? []), violation];
  } catch (thrown) {
    return { checkIndex, thrown };
  }
  return violations === undefined ? undefined : { checkIndex, violations };
}
