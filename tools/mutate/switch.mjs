// Stands in the product's code in place of each chosen operator. Tests start threads and programs with an environment of
// their own, so it talks to the runner through two files.
import { isLazy, operations, opposites } from './operators.mjs';

/**
 * Returns a function that applies the operator with some index. `activeFile` has the index of the bug that is switched on.
 * While none is, each bug that would have changed a value adds its index to `changedFile`.
 */
export function switchOf({ operators, activeFile, changedFile }) {
  // A browser has no files, so there the code stays right.
  const fs = globalThis.process?.getBuiltinModule?.('node:fs');
  const active = JSON.parse(fs?.readFileSync(activeFile, 'utf8') ?? '-1');
  const sites = operators.map((operator) => ({
    right: operations[operator],
    wrong: operations[opposites.get(operator)],
    // The right side of `&&` and `||` may have effects, so it cannot be tried. Those count as changed wherever they run.
    isAlwaysChanged: isLazy(operator),
    isNoted: active !== null,
  }));
  return (index, a, b) => {
    const site = sites[index];
    if (index === active) return site.wrong(a, b);
    const value = site.right(a, b);
    if (!site.isNoted && (site.isAlwaysChanged || !Object.is(value, site.wrong(a, b)))) {
      site.isNoted = true;
      fs.appendFileSync(changedFile, `${index}\n`);
      // The next test begins in a later turn of the event loop.
      setImmediate(() => {
        site.isNoted = false;
      }).unref();
    }
    return value;
  };
}
