/** Joins and compares directories as TiUP does, with the rules of Go's `filepath` and forward slashes. */

/** Matches a path that is already clean. This fast path matters, because a large topology has thousands of paths. */
const isClean = /^(?:\/(?!\.\.?(?:\/|$))[^/]+)+$/;

/** Returns the shortest equivalent path, without `.`, resolvable `..`, and doubled or trailing slashes. */
export function cleanDir(dir: string): string {
  if (isClean.test(dir)) return dir;
  const rooted = dir.startsWith('/');
  const kept: string[] = [];
  for (const step of dir.split('/')) {
    if (step === '' || step === '.') continue;
    if (step !== '..') kept.push(step);
    else if (kept.length > 0 && kept.at(-1) !== '..') kept.pop();
    else if (!rooted) kept.push(step);
  }
  const path = kept.join('/');
  return rooted ? `/${path}` : path === '' ? '.' : path;
}

export function joinDirs(...dirs: readonly string[]): string {
  const parts = dirs.filter((dir) => dir !== '');
  return parts.length === 0 ? '' : cleanDir(parts.join('/'));
}

/** Returns an absolute directory. A relative path is resolved against the deploy user's home. */
export function absDir(user: string, dir: string): string {
  const path = dir.trim();
  return path.startsWith('/') ? cleanDir(path) : joinDirs('/home', user.trim(), path);
}

/** Resolves a relative directory against `parent`. An absolute directory is returned unchanged. */
export function below(parent: string, dir: string): string {
  return dir.startsWith('/') ? dir : joinDirs(parent, dir);
}

/** Returns a directory and all its ancestors, nearest first. */
export function withParents(dir: string): string[] {
  const found: string[] = [];
  for (let at = cleanDir(dir); ; at = at.slice(0, Math.max(at.lastIndexOf('/'), 0))) {
    found.push(at === '' ? '/' : at);
    if (at === '' || at === '/' || !at.includes('/')) return found;
  }
}

/** Replaces a port number in a directory such as `/data/tikv-20160`. */
export function withPort(dir: string, from: number, to: number): string {
  return dir.replace(new RegExp(`(?<![0-9])${from}(?![0-9])`, 'g'), String(to));
}
