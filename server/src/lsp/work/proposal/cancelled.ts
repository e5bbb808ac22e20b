/** Finds the earlier edit that the last edit takes back. Only the edited files tell which edit made a new machine. */

import type { WhatIf } from '#core/commands';
import type { Wanted } from '#core/generate';

type Edits = readonly string[];
type Search = Generator<unknown, Edits | undefined>;

/** Returns the text of all files after some edits, or undefined if one of them cannot be made. */
type TextAfter = (edits: Edits) => Generator<unknown, string | undefined>;

/** Returns a shorter list, if the last edit removes what an earlier one added, or moves what an earlier one moved. */
export function* withoutCancelled(trial: WhatIf, wanted: Wanted): Search {
  const { edits = [] } = wanted;
  const textAfter: TextAfter = function* (list) {
    const proposed = yield* trial.listing({ ...wanted, edits: list });
    if (!proposed.ok || proposed.result.parts.some(({ problem }) => problem)) return undefined;
    // The stand-ins of the remaining new machines may get other numbers.
    return proposed.result.proposal.files.map(({ text }) => text.replace(/\b(new-[a-z-]+)\d+/g, '$1')).join();
  };
  const [verb, domain = '', place] = edits.at(-1)?.split(' ') ?? [];
  const earlier = edits.slice(0, -1);
  const mayBeNew = domain.includes('.invalid') || earlier.some((edit) => edit.endsWith(` ${domain}`));
  const text = mayBeNew ? yield* textAfter(edits) : undefined;
  if (text === undefined) return undefined;
  if (verb === 'remove') return yield* withFewerAdded(earlier, text, textAfter);
  return verb === 'move' && place ? yield* withOneMove(earlier, domain, place, textAfter) : undefined;
}

function* withFewerAdded(edits: Edits, text: string, textAfter: TextAfter): Search {
  for (const [index, edit] of [...edits.entries()].reverse()) {
    const [, count, rest] = /^add (\d+) (.+)/.exec(edit) ?? [];
    if (count === undefined) continue;
    const fewer = Number(count) > 1 ? [edits.with(index, `add ${Number(count) - 1} ${rest}`)] : [];
    for (const shorter of [...fewer, edits.toSpliced(index, 1)])
      if ((yield* textAfter(shorter)) === text) return shorter;
  }
  return undefined;
}

/** A move replaces a machine with a new one. A move of that new `machine` to `place` only corrects the first move. */
function* withOneMove(edits: Edits, machine: string, place: string, textAfter: TextAfter): Search {
  for (const [index, edit] of [...edits.entries()].reverse()) {
    const [verb, old] = edit.split(' ');
    if (verb !== 'move') continue;
    // This move made the machine if removing that equals removing the old one.
    const removed = yield* textAfter([...edits, `remove ${machine}`]);
    if (removed === undefined || removed !== (yield* textAfter(edits.with(index, `remove ${old}`)))) continue;
    // A move to the machine's own place is refused, and then no move is left.
    for (const shorter of [edits.with(index, `move ${old} ${place}`), edits.toSpliced(index, 1)])
      if ((yield* textAfter(shorter)) !== undefined) return shorter;
  }
  return undefined;
}
