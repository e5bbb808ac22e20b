/** Finds the files of placement rules that PD cannot hold together. Source: `pd-ctl config placement-rules`. */

import type { RuleFile } from '../input/cluster/placement';
import type { ReadFile } from './files';

/** Returns true if loading `later` removes or changes a rule of `earlier`. */
function replaces(later: RuleFile, earlier: RuleFile): boolean {
  const groups = new Set([
    ...later.groups.map(({ group }) => group.id),
    ...later.rules.map(({ rule }) => rule.groupId),
  ]);
  return earlier.rules.some(({ rule }) => {
    const twin = later.rules.find(
      (one) => one.rule.groupId === rule.groupId && one.rule.id === rule.id,
    )?.rule;
    if (twin !== undefined) return JSON.stringify(twin) !== JSON.stringify(rule);
    return later.shape === 'bundles' || (later.shape === 'bundle' && groups.has(rule.groupId));
  });
}

/** Returns true if two files of the user replace one another, so that the order of loading decides. */
export function areRivals({ read: { rules: one } }: ReadFile, { read: { rules: other } }: ReadFile): boolean {
  if (one === undefined || other === undefined || one === other || one.isDump || other.isDump) return false;
  return replaces(one, other) || replaces(other, one);
}

/** Returns true if the user named the file itself. */
export function isNamed({ companion, inFolder }: ReadFile): boolean {
  return !companion && !inFolder;
}

/** Returns the named file among `files` that counts instead of a file which was only found. */
export function namedRivalOf<F extends ReadFile>(file: ReadFile, files: readonly F[]): F | undefined {
  return isNamed(file) ? undefined : files.find((other) => isNamed(other) && areRivals(file, other));
}

/** Returns true if a named file changes the rules in a dump that was only found. */
export function changesDump(file: ReadFile, dump: ReadFile): boolean {
  const [rules, held] = [file.read.rules, dump.read.rules];
  return Boolean(
    rules && !rules.isDump && held?.isDump && isNamed(file) && dump.companion && replaces(rules, held),
  );
}
