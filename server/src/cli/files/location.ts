/**
 * This module decides which file a path leads to. It follows symbolic links as the operating system does. Node's
 * `resolve` and `join` do not: they shorten `link/../a.yaml` to `a.yaml`, which is another file.
 */

import { lstatSync, readlinkSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';

/** The maximum number of symbolic links to follow, as in Linux. */
const maxLinks = 40;

/**
 * Returns the absolute form of `path`, which is relative to the absolute `folder`. The names of links stay in it,
 * unless a `..` follows them. The file need not exist.
 */
export function absolutePath(folder: string, path: string): string {
  return walk(folder, path, false, { linksLeft: maxLinks });
}

/** Returns the identity of a file: its absolute path without any symbolic link. The file need not exist. */
export function realPath(absolute: string): string {
  return walk(absolute, absolute, true, { linksLeft: maxLinks });
}

/** Returns the path of a file in its real folder. If the file itself is a link, it keeps its name and its neighbours. */
export function inRealFolder(absolute: string): string {
  return join(realPath(dirname(absolute)), basename(absolute));
}

/** Returns a path relative to `cwd`, with forward slashes. An absolute operand outside `cwd` stays absolute. */
export function displayPath(absolute: string, cwd: string, isOperandAbsolute: boolean): string {
  const path = relative(cwd, absolute);
  return (isOperandAbsolute && path.startsWith('..') ? absolute : path).replaceAll('\\', '/');
}

function walk(folder: string, path: string, followsAll: boolean, budget: { linksLeft: number }): string {
  // Windows removes each `..` before it looks at any link.
  if (sep === '\\' && !followsAll) return resolve(folder, path);
  const typed = sep === '\\' ? resolve(folder, path) : path;
  const root = isAbsolute(typed) ? rootOf(typed) : undefined;
  let current = root ?? folder;
  for (const name of typed.slice(root?.length ?? 0).split(sep)) {
    if (name === '..') current = dirname(followed(current, budget));
    else current = followsAll ? followed(join(current, name), budget) : join(current, name);
  }
  return current;
}

function rootOf(absolute: string): string {
  return sep === '/' ? '/' : dirname(absolute) === absolute ? absolute : rootOf(dirname(absolute));
}

/** Returns where a link leads, or the path itself if it is no link. */
function followed(absolute: string, budget: { linksLeft: number }): string {
  try {
    if (!lstatSync(absolute).isSymbolicLink() || budget.linksLeft-- <= 0) return absolute;
    return walk(walk(absolute, dirname(absolute), true, budget), readlinkSync(absolute), true, budget);
  } catch {
    return absolute;
  }
}
