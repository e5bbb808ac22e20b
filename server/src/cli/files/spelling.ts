/** This module handles how paths differ on Windows and macOS: wildcards, letter case and backslashes. */
import { lstat, readdir } from 'node:fs/promises';
import { basename, dirname, join, sep } from 'node:path';
import { isSameName } from '#core/workspace';
import { absolutePath } from './location';

/**
 * Expands `*` and `?` in the operands, because Windows shells do not. The matches of each operand are sorted by name.
 * An operand is unchanged if it names a file or matches no file.
 *
 * The package `tinyglobby` takes the parentheses of a folder such as `prod (1)` for a pattern, and leaves out linked
 * folders and dead links. A `check` would then skip files in silence.
 */
export async function expandWildcards(operands: readonly string[], cwd: string): Promise<string[]> {
  const expanded: string[] = [];
  for (const operand of operands) {
    const matchingPaths = /[*?]/.test(operand) ? await matchesOf(operand, cwd) : [];
    expanded.push(...(matchingPaths.length > 0 ? matchingPaths : [operand]));
  }
  return expanded;
}

async function matchesOf(pattern: string, cwd: string): Promise<string[]> {
  if (await exists(absolutePath(cwd, pattern))) return [pattern];
  if (!/[*?]/.test(pattern) || dirname(pattern) === pattern) return [];
  const matchesName = nameMatcher(basename(pattern));
  const matchingPaths: string[] = [];
  for (const folder of await matchesOf(dirname(pattern), cwd)) {
    const names = await readdir(absolutePath(cwd, folder)).catch(() => []);
    matchingPaths.push(
      ...names
        .filter(matchesName)
        .sort()
        .map((name) => joinAsTyped(folder, name)),
    );
  }
  return matchingPaths;
}

/**
 * Returns a function that matches file names against `pattern`. As in a POSIX shell, a wildcard does not match a
 * leading dot. Case is ignored on Windows.
 */
function nameMatcher(pattern: string): (name: string) => boolean {
  const source = pattern
    .replace(/[$()+.[\\\]^{|}]/g, '\\$&')
    .replaceAll('?', '.')
    .replace(/\*+/g, '.*');
  const expression = new RegExp(`^${source}$`, sep === '\\' ? 'isu' : 'su');
  return (name) => expression.test(name) && (pattern.startsWith('.') || !name.startsWith('.'));
}

/**
 * Returns the path with the file name spelled as its folder lists it. On a disk that ignores case, `Topology.yaml`
 * opens `topology.yaml`. The exact spelling matters, because the plan and the other files of a cluster are matched by
 * name.
 */
export async function withListedSpelling(absolute: string): Promise<string> {
  const name = basename(absolute);
  const names: readonly string[] = await readdir(dirname(absolute)).catch(() => []);
  if (names.includes(name) || !(await exists(absolute))) return absolute;
  return join(dirname(absolute), names.find((listed) => isSameName(listed, name)) ?? name);
}

function exists(absolute: string): Promise<boolean> {
  return lstat(absolute).then(
    () => true,
    () => false,
  );
}

/** Joins a folder and a name with `/` on every system, because results and printed commands use that form. */
export function pathIn(folder: string, name: string): string {
  return joinAsTyped(folder, name).replaceAll(sep, '/');
}

/** Joins a folder and a name. A `..` after a name stays in the folder, because that name may be a link. */
function joinAsTyped(folder: string, name: string): string {
  return sep === '/' && /[^./]\/+\.\.(?:\/|$)/.test(folder)
    ? `${folder.replace(/\/+$/, '')}/${name}`
    : join(folder, name);
}
