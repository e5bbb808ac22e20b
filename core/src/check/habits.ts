/**
 * Joins the findings that one habit causes, such as `~/` in every directory, into one finding. A habit is a mistake
 * that is repeated at many places of a file.
 */

import { groupBy } from '../base/collections/maps';
import { remembered } from '../base/collections/remembered';
import type { Finding, Fix } from '../base/findings/finding';
import { message, tr } from '../base/messages/message';
import { haveOverlap, identityOf, type Splice, splicesOf } from '../base/text/edit/splice';

/** The fewest equal findings that are joined. Two are still easy to read, and each keeps its own underline. */
const placesLeast = 3;

const everywhere = tr('{fix}, and likewise in {count} more places');

/**
 * Returns the findings of one file with each habit joined at its first place. The other places become related places, and each
 * fix covers all of them. `findings` must be in the order of their places.
 */
export function withHabitsJoined(findings: readonly Finding[]): Finding[] {
  const groups = groupBy(findings, (finding) => habitOf(finding) ?? finding);
  return findings.flatMap((finding) => {
    const group = groups.get(habitOf(finding) ?? finding) ?? [];
    if (group.length < placesLeast) return [finding];
    return group[0] === finding ? [joined(finding, group.slice(1))] : [];
  });
}

/**
 * Returns a key that is equal for findings with the same message. Returns undefined for a finding with related
 * places, such as two equal names, because one fix does not suit all pairs. A rule opts in by setting `perPlace`.
 */
const habitOf = remembered(({ code, severity, message, related, upstreamPath, perPlace }: Finding) => {
  if (related.length > 0 && perPlace === undefined) return undefined;
  const shared = Object.entries(message.args).filter(([name]) => !perPlace?.includes(name));
  return JSON.stringify([code, severity, upstreamPath, message.template.en, shared]);
});

function joined(first: Finding, others: readonly Finding[]): Finding {
  const { template, args } = first.message;
  // The count stays out of the arguments, because baselines store a hash of them.
  const counted = tr('{template} The same holds in {count} more places.', { template, count: others.length });
  const repeats = others.map(({ at, message }) => ({ at, message, isRepeat: true }) as const);
  const kinds = groupBy(
    [first, ...others].flatMap(({ fixes }) => fixes.map((fix, position) => ({ fix, position }))),
    ({ fix, position }) => `${position} ${fix.safe} ${fix.title.template.en}`,
  );
  const alsoAt = others.map(({ at }) => at);
  return {
    ...first,
    message: message(counted, args),
    related: [...first.related, ...repeats],
    fixes: [...kinds.values()].map(([head, ...rest]) =>
      fixForAll(
        head.fix,
        rest.map(({ fix }) => fix),
        alsoAt,
      ),
    ),
  };
}

/** Returns one fix with the edits of all the fixes. Returns `first` alone if edits clash or a fix is deferred. */
function fixForAll(first: Fix, others: readonly Fix[], alsoAt: NonNullable<Fix['alsoAt']>): Fix {
  const all = [first, ...others];
  if (others.length === 0 || all.some(({ isDeferred }) => isDeferred)) return first;
  const edits = all.flatMap((fix) => fix.edits);
  const splices = [...groupBy(edits, ({ at }) => at.block.path).values()].map(splicesOf);
  if (splices.some(mayClash)) return first;
  // One edit may mend all places, such as a setting in `server_configs`.
  const isOneEdit = splices.flat().length === new Set(first.edits.map(identityOf)).size;
  const title = isOneEdit ? first.title : message(everywhere, { fix: first.title, count: others.length });
  return { title, safe: first.safe, edits, alsoAt: [...(first.alsoAt ?? []), ...alsoAt] };
}

/** Returns whether two replacements overlap or begin at one place, where they may add the same key. */
function mayClash(splices: readonly Splice[]): boolean {
  return haveOverlap(splices) || splices.some(({ from }, index) => from === splices[index - 1]?.from);
}
