/** Joins and compares directories as TiUP does, with the rules of Go's `filepath` and forward slashes. */

/**
 * Matches an absolute path that `cleanDir` would not change. This shortcut matters, because a large topology has
 * thousands of paths.
 */
const cleanAbsolutePath = /^(?:\/(?!\.\.?(?:\/|$))[^/]+)+$/;

/** Returns the shortest equivalent path, without `.`, resolvable `..`, and doubled or trailing slashes. */
export function cleanDir(dir: string): string {
  if (cleanAbsolutePath.test(dir)) return dir;
  const isAbsolute = dir.startsWith('/');
  const segments: string[] = [];
  for (const segment of dir.split('/')) {
    if (segment === '' || segment === '.') continue;
    if (segment !== '..') segments.push(segment);
    else if (segments.length > 0 && segments.at(-1) !== '..') segments.pop();
    else if (!isAbsolute) segments.push(segment);
  }
  const path = segments.join('/');
  return isAbsolute ? `/${path}` : path === '' ? '.' : path;
}

export function joinDirs(...dirs: readonly string[]): string {
  const parts = dirs.filter((dir) => dir !== '');
  return parts.length === 0 ? '' : cleanDir(parts.join('/'));
}

/** Returns an absolute directory. A relative path is resolved against the home directory of `user`. */
export function absDir(user: string, dir: string): string {
  const path = dir.trim();
  return path.startsWith('/') ? cleanDir(path) : joinDirs('/home', user.trim(), path);
}

/** Resolves a relative directory against `parent`. An absolute directory is returned unchanged. */
export function resolveDir(parent: string, dir: string): string {
  return dir.startsWith('/') ? dir : joinDirs(parent, dir);
}

/** Returns a directory and all its ancestors, nearest first. */
export function withParents(dir: string): string[] {
  const dirs: string[] = [];
  for (let current = cleanDir(dir); ; current = current.slice(0, Math.max(current.lastIndexOf('/'), 0))) {
    dirs.push(current === '' ? '/' : current);
    if (current === '' || current === '/' || !current.includes('/')) return dirs;
  }
}

/** Replaces a port number in a directory such as `/data/tikv-20160`. */
export function withPort(dir: string, oldPort: number, newPort: number): string {
  return dir.replace(new RegExp(`(?<![0-9])${oldPort}(?![0-9])`, 'g'), String(newPort));
}
