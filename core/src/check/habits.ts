/**
 * Joins the findings of a habit into one finding. A habit is a mistake that is repeated at many places of a file, such
 * as `~/` in every directory.
 */

import { groupBy } from '../base/collections/maps';
import { remembered } from '../base/collections/remembered';
import type { Finding, Fix } from '../base/findings/finding';
import { message, tr } from '../base/messages/message';
import { haveOverlap, identityOf, type Splice, splicesOf } from '../base/text/edit/splice';

/** The fewest equal findings that are joined. Two are still easy to read, and each keeps its own underline. */
const minPlaces = 3;

const fixForAllTitle = tr('{fix}, and likewise in {count} more places');

/**
 * Returns the findings of one file with each habit joined at its first place. The other places become related places, and each
 * fix covers all of them. `findings` must be in the order of their places.
 */
export function withHabitsJoined(findings: readonly Finding[]): Finding[] {
  const groups = groupBy(findings, (finding) => habitKeyOf(finding) ?? finding);
  return findings.flatMap((finding) => {
    const group = groups.get(habitKeyOf(finding) ?? finding) ?? [];
    if (group.length < minPlaces) return [finding];
    return group[0] === finding ? [joinFindings(finding, group.slice(1))] : [];
  });
}

/**
 * Returns a key that all findings of one habit share, or undefined if the finding must not be joined. The findings must
 * have the same message. `varyingArgs` names the message arguments that may differ, such as the instance.
 */
const habitKeyOf = remembered(({ code, severity, message, related, upstreamPath, varyingArgs }: Finding) => {
  // A finding with related places is about a pair, such as two equal names, and one fix does not suit all pairs. A rule
  // can allow joining them anyway by setting `varyingArgs`.
  if (related.length > 0 && varyingArgs === undefined) return undefined;
  const sharedArguments = Object.entries(message.args).filter(([name]) => !varyingArgs?.includes(name));
  const path = varyingArgs === undefined ? upstreamPath : undefined;
  return JSON.stringify([code, severity, path, message.template.en, sharedArguments]);
});

function joinFindings(first: Finding, others: readonly Finding[]): Finding {
  const { template, args } = first.message;
  // The count goes into the template and not into the arguments. Baselines of accepted findings store a hash of the
  // arguments, and that hash must not change with the count.
  const templateWithCount = tr('{template} The same holds in {count} more places.', {
    template,
    count: others.length,
  });
  const repeats = others.map(({ at, message }) => ({ at, message, isRepeat: true }) as const);
  // Fixes correspond to each other if they have the same position in their finding, the same safety and the same
  // title.
  const correspondingFixes = groupBy(
    [first, ...others].flatMap(({ fixes }) => fixes.map((fix, position) => ({ fix, position }))),
    ({ fix, position }) => `${position} ${fix.safe} ${fix.title.template.en}`,
  );
  const alsoAt = others.map(({ at }) => at);
  return {
    ...first,
    message: message(templateWithCount, args),
    related: [...first.related, ...repeats],
    fixes: [...correspondingFixes.values()].map(([head, ...rest]) =>
      fixForAll(
        head.fix,
        rest.map(({ fix }) => fix),
        alsoAt,
      ),
    ),
  };
}

/**
 * Merges the fixes into one, which is also offered at the places `alsoAt`. Returns `first` alone if edits clash, or if
 * the edits of a fix are costly to compute (`isDeferred`).
 */
function fixForAll(first: Fix, others: readonly Fix[], alsoAt: NonNullable<Fix['alsoAt']>): Fix {
  const fixes = [first, ...others];
  if (others.length === 0 || fixes.some(({ isDeferred }) => isDeferred)) return first;
  const edits = fixes.flatMap((fix) => fix.edits);
  // The distinct replacements in each file, sorted by position.
  const splices = [...groupBy(edits, ({ at }) => at.block.path).values()].map(splicesOf);
  if (splices.some(mayClash)) return first;
  // One edit may correct all places, such as a setting in `server_configs`. The title then mentions no other places.
  const firstFixCoversAll = splices.flat().length === new Set(first.edits.map(identityOf)).size;
  const title = firstFixCoversAll
    ? first.title
    : message(fixForAllTitle, { fix: first.title, count: others.length });
  return { title, safe: first.safe, edits, alsoAt: [...(first.alsoAt ?? []), ...alsoAt] };
}

/** Returns whether two replacements overlap or begin at one place, where they may add the same key. */
function mayClash(splices: readonly Splice[]): boolean {
  return haveOverlap(splices) || splices.some(({ from }, index) => from === splices[index - 1]?.from);
}
