/** Manipulates the paths of a run, which use `/` as the separator. */

export function folderOf(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash < 0 ? '' : path.slice(0, slash);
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
