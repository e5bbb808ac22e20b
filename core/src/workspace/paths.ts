/** Manipulates the paths of a run, which use `/` as the separator. */

export function folderOf(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash < 0 ? '' : path.slice(0, slash);
}

export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Returns the deepest folder that contains all these files, with its final `/`. It is empty if they share none. */
export function commonFolder([first = '', ...others]: readonly string[]): string {
  let folder = first.slice(0, first.lastIndexOf('/') + 1);
  while (others.some((path) => !path.startsWith(folder))) folder = folder.replace(/[^/]*\/$/, '');
  return folder;
}

/** Returns the path by which the file `from` names the file `to`. Both must be below the same folder. */
export function relativePath(from: string, to: string): string {
  const { length } = commonFolder([from, to]);
  return '../'.repeat(from.slice(length).split('/').length - 1) + to.slice(length);
}

/** Returns true for a file directly in a folder `state`. */
export function isInState(path: string): boolean {
  return /(?:^|\/)state\/[^/]+$/.test(path);
}

export function sameFolder(one: string, other: string): boolean {
  return folderOf(one) === folderOf(other);
}

/** Replaces the backslashes of a Windows path by `/`. */
export function withSlashes(path: string): string {
  return path.replaceAll('\\', '/');
}

/** Matches a root that `..` cannot leave: a network share such as `//nas/ops/`, a drive such as `D:/`, or `/`. */
const rootPattern = /^(?:\/\/[^/]+\/[^/]+\/|[a-z]:\/|\/)/i;

/**
 * Resolves `target` relative to the folder of the file `from`. For example, `a/b.yaml` and `../c.yaml` give `c.yaml`.
 * `target` may have backslashes.
 */
export function resolvePath(from: string, target: string): string {
  const slashedTarget = withSlashes(target);
  if (rootPattern.test(slashedTarget)) return slashedTarget;
  const root = rootPattern.exec(from)?.[0] ?? '';
  const parts = folderOf(from.slice(root.length))
    .split('/')
    .filter((part) => part !== '');
  for (const part of slashedTarget.split('/')) {
    if (part === '' || part === '.') continue;
    if (part !== '..') parts.push(part);
    else if (parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (root === '') parts.push(part);
  }
  return root + parts.join('/');
}

/** Returns whether two names are equal, ignoring case and Unicode normalization as some file systems do. */
export function isSameName(one: string, other: string): boolean {
  return one.normalize().toLowerCase() === other.normalize().toLowerCase();
}
