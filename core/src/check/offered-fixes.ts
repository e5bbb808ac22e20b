/**
 * Decides which fixes of an analysis may be offered. `checkEdits` applies their edits to copies of the files, and
 * refuses edits that would cause damage.
 */

import { append, groupBy } from '../base/collections/maps';
import { remembered } from '../base/collections/remembered';
import type { Edit, Finding, Fix } from '../base/findings/finding';
import type { Result } from '../base/result';
import type { FileChange } from '../base/text/edit/checked-edits';
import { identityOf } from '../base/text/edit/splice';
import { checkedChanges } from '../workspace/kustomize/written-changes';
import type { Analysis } from './analyse';

/** A fix with the finding that it removes. */
export interface ChosenFix {
  readonly finding: Finding;
  readonly fix: Fix;
}

/** Returns the file changes that the fixes make together, or the reason why they cannot be applied. */
export function checkFixes(chosen: readonly ChosenFix[], analysis: Analysis): Result<FileChange[]> {
  return checkedChanges(
    chosen.flatMap((chosenFix) => editsFor(chosenFix, analysis)),
    analysis.files,
  );
}

/** Returns the checked edits of each fix that can be made by itself. A fix that is refused has no entry. */
export function offeredEdits(chosen: readonly ChosenFix[], analysis: Analysis): Map<Fix, readonly Edit[]> {
  const offered = new Map<Fix, readonly Edit[]>();
  // Each check parses the whole file, and a file can have a thousand fixes. So fixes are tried in groups, and a
  // refused group is split in half.
  const tryTogether = (group: readonly ChosenFix[]): void => {
    const checked = checkFixes(group, analysis);
    const [first] = group;
    if (first !== undefined && group.length === 1) {
      if (checked.ok)
        offered.set(
          first.fix,
          checked.result.flatMap(({ edits }) => edits),
        );
    } else if (checked.ok && isUnaltered(checked.result, group)) {
      for (const { fix } of group) offered.set(fix, distinctEdits(fix.edits));
    } else {
      tryTogether(group.slice(0, group.length >> 1));
      tryTogether(group.slice(group.length >> 1));
    }
  };
  const withEdits = chosen.filter(({ fix }) => fix.edits.length > 0);
  // The fixes of one finding are overlapping alternatives, so each goes into a different group.
  const groups = groupBy(withEdits, ({ finding, fix }) => `${finding.code} ${finding.fixes.indexOf(fix)}`);
  for (const group of groups.values()) tryTogether(group);
  return offered;
}

/** Returns every fix of the findings. */
export function fixesOf(findings: readonly Finding[]): ChosenFix[] {
  return findings.flatMap((finding) => finding.fixes.map((fix) => ({ finding, fix })));
}

/**
 * Returns true if the checked changes contain every edit of the group unchanged. `checkEdits` may rewrite an edit, and
 * a rewritten edit cannot be traced back to its fix.
 */
function isUnaltered(changes: readonly FileChange[], group: readonly ChosenFix[]): boolean {
  const checkedEdits = new Set(changes.flatMap(({ edits }) => edits.map(identityOf)));
  return group.every(({ fix }) => fix.edits.every((edit) => checkedEdits.has(identityOf(edit))));
}

function distinctEdits(edits: readonly Edit[]): Edit[] {
  return [...new Map(edits.map((edit) => [identityOf(edit), edit])).values()];
}

/**
 * Returns the edits of a fix, plus identical edits from other findings of the same rule. The duplicates matter when
 * several instances share a value through a YAML anchor. Each instance then has its own finding, and `checkEdits`
 * changes the shared value only if all of the instances ask for that edit.
 */
function editsFor({ finding, fix }: ChosenFix, analysis: Analysis): readonly Edit[] {
  const equalEdits = editsByRule(analysis);
  return fix.edits.flatMap((edit) => equalEdits.get(`${finding.code} ${identityOf(edit)}`) ?? [edit]);
}

/**
 * Groups the edits of all fixes by rule and by the change that they make. Deferred fixes are left out, because their
 * edits are too slow to compute here.
 */
const editsByRule = remembered(({ allFindings }: Analysis) => {
  const equalEdits = new Map<string, Edit[]>();
  for (const { code, fixes } of allFindings) {
    for (const fix of fixes) {
      for (const edit of fix.isDeferred ? [] : fix.edits)
        append(equalEdits, `${code} ${identityOf(edit)}`, edit);
    }
  }
  return equalEdits;
});
