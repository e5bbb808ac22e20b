import type ignore from 'ignore';

/** The bundler resolves this `require`. Unlike an import, it loads the module only when a setting has a path. */
declare const require: (name: 'ignore') => typeof ignore;

/** Returns true if a `.gitignore` pattern matches a file or a folder above it. `path` is relative to the settings file. */
export function matchesPath(pattern: string, path: string): boolean {
  // Each pattern is used alone, so a leading `!` or `#` is a literal character.
  const patterns = [pattern.replace(/^\.\//, '/'), releasedReading(pattern)].map((one) =>
    one.replace(/^[!#]/, '\\$&'),
  );
  const narrow = oneUnitPerCharacter(pattern + path);
  return require('ignore')({ ignorecase: false, allowRelativePaths: true })
    .add(patterns.map(narrow))
    .ignores(narrow(path));
}

/**
 * Returns the pattern as earlier releases read it, because stored settings rely on that: brackets, backslashes and
 * blanks are literal, `./` is dropped, and a final `/` or `/**` also matches a file.
 */
function releasedReading(pattern: string): string {
  const bare = pattern
    .replace(/^\.\//, '')
    .replace(/\/+$/, '')
    .replace(/[[\]\\ ]/g, '\\$&');
  if (bare.split('/').includes('')) return '';
  return bare.includes('/') ? `/${bare.replace(/(?:\/\*\*)+$/, '')}` : bare;
}

/**
 * Returns a function that maps surrogate pairs to private-use characters, because `?` in `ignore` matches one UTF-16
 * unit.
 */
function oneUnitPerCharacter(all: string): (text: string) => string {
  const long = /[\u{10000}-\u{10ffff}]/gu;
  return (text) => text.replace(long, (character) => String.fromCharCode(0xe000 + all.indexOf(character)));
}
