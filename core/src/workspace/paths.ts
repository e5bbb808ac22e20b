/** Manipulates the paths of a run, which use `/` as the separator. */

export function folderOf(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash < 0 ? '' : path.slice(0, slash);
}

export function sameFolder(one: string, other: string): boolean {
  return folderOf(one) === folderOf(other);
}

/** Returns a path that a file names with `/` in place of the backslashes of Windows. */
export function withSlashes(path: string): string {
  return path.replaceAll('\\', '/');
}

/** Matches a root that `..` cannot leave: a share such as `//nas/ops/`, a drive such as `D:/`, or `/`. */
const rootPattern = /^(?:\/\/[^/]+\/[^/]+\/|[a-z]:\/|\/)/i;

/** Resolves `written`, which may have backslashes, from the file `from`: `a/b.yaml` and `../c.yaml` give `c.yaml`. */
export function resolvePath(from: string, written: string): string {
  const relative = withSlashes(written);
  if (rootPattern.test(relative)) return relative;
  const root = rootPattern.exec(from)?.[0] ?? '';
  const parts = folderOf(from.slice(root.length))
    .split('/')
    .filter((part) => part !== '');
  for (const part of relative.split('/')) {
    if (part === '' || part === '.') continue;
    if (part !== '..') parts.push(part);
    else if (parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (root === '') parts.push(part);
  }
  return root + parts.join('/');
}
