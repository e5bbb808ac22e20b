/** Finds the addition that the removal of a new machine takes back. Only the edited files tell which one it is. */

import type { WhatIf } from '#core/commands';
import type { Wanted } from '#core/generate';

/** Returns a shorter list of edits that gives the same files, if the last edit removes what an earlier one added. */
export function* withoutCancelled(
  trial: WhatIf,
  wanted: Wanted,
): Generator<unknown, readonly string[] | undefined> {
  const { edits = [] } = wanted;
  if (!/^remove (?:\S+\.invalid|(?!machine|tikv|tidb|pd|tiflash)\w+=)/.test(edits.at(-1) ?? ''))
    return undefined;
  function* textAfter(list: readonly string[]) {
    const proposed = yield* trial.listing({ ...wanted, edits: list });
    if (!proposed.ok || proposed.result.parts.some(({ problem }) => problem)) return undefined;
    // The stand-ins of the remaining new machines may get other numbers.
    return proposed.result.proposal.files.map(({ text }) => text.replace(/\b(new-[a-z-]+)\d+/g, '$1')).join();
  }
  const text = yield* textAfter(edits);
  const earlier = text === undefined ? [] : edits.slice(0, -1);
  for (const [index, edit] of [...earlier.entries()].reverse()) {
    const [, count, rest] = /^add (\d+) (.+)/.exec(edit) ?? [];
    if (count === undefined) continue;
    const fewer = Number(count) > 1 ? [earlier.with(index, `add ${Number(count) - 1} ${rest}`)] : [];
    for (const shorter of [...fewer, earlier.toSpliced(index, 1)])
      if ((yield* textAfter(shorter)) === text) return shorter;
  }
  return undefined;
}
