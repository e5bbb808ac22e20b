/** This module handles how paths differ on Windows and macOS: wildcards, letter case and backslashes. */
import { lstat, readdir } from 'node:fs/promises';
import { basename, dirname, join, resolve, sep } from 'node:path';

/**
 * Returns the operands with `*` and `?` expanded and sorted by name, because Windows shells do not expand them. An
 * operand is unchanged if it names a file or matches no file.
 */
export async function expandWildcards(operands: readonly string[], cwd: string): Promise<string[]> {
  const expanded: string[] = [];
  for (const operand of operands) {
    const found = /[*?]/.test(operand) ? await matchesOf(operand, cwd) : [];
    expanded.push(...(found.length > 0 ? found : [operand]));
  }
  return expanded;
}

async function matchesOf(pattern: string, cwd: string): Promise<string[]> {
  if (await exists(resolve(cwd, pattern))) return [pattern];
  if (!/[*?]/.test(pattern) || dirname(pattern) === pattern) return [];
  const matches = nameMatcher(basename(pattern));
  const found: string[] = [];
  for (const folder of await matchesOf(dirname(pattern), cwd)) {
    const names = await readdir(resolve(cwd, folder)).catch(() => []);
    found.push(
      ...names
        .filter(matches)
        .sort()
        .map((name) => join(folder, name)),
    );
  }
  return found;
}

/** Returns a test for names. As in a POSIX shell, a wildcard does not match a leading dot. On Windows it ignores case. */
function nameMatcher(pattern: string): (name: string) => boolean {
  const source = pattern
    .replace(/[$()+.[\\\]^{|}]/g, '\\$&')
    .replaceAll('?', '.')
    .replace(/\*+/g, '.*');
  const expression = new RegExp(`^${source}$`, sep === '\\' ? 'isu' : 'su');
  return (name) => expression.test(name) && (pattern.startsWith('.') || !name.startsWith('.'));
}

/**
 * Returns the path with the name that its folder lists. On a disk that ignores case, `Topology.yaml` opens `topology.yaml`,
 * but the plan and the other files of a cluster are matched by name.
 */
export async function asListed(absolute: string): Promise<string> {
  const name = basename(absolute);
  const names: readonly string[] = await readdir(dirname(absolute)).catch(() => []);
  if (names.includes(name) || !(await exists(absolute))) return absolute;
  return join(dirname(absolute), names.find((listed) => isSameName(listed, name)) ?? name);
}

/** Returns whether two names are the same on a disk that ignores case and the form of accents. */
export function isSameName(one: string, other: string): boolean {
  return one.normalize().toLowerCase() === other.normalize().toLowerCase();
}

function exists(absolute: string): Promise<boolean> {
  return lstat(absolute).then(
    () => true,
    () => false,
  );
}

/** Returns the path of a file in a folder with `/` on every system, as results and printed commands name files. */
export function pathIn(folder: string, name: string): string {
  return join(folder, name).replaceAll(sep, '/');
}
