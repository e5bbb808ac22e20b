import type ignore from 'ignore';

/** The bundler resolves this. Unlike an import, it runs the module only when settings have a path. */
declare const require: (name: 'ignore') => typeof ignore;

/** Whether a `.gitignore` pattern matches a file or a folder above it. `path` is relative to the settings, with `/`. */
export function matchesPath(pattern: string, path: string): boolean {
  // A pattern stands alone, so it has nothing to negate and is no comment.
  const patterns = [pattern.replace(/^\.\//, '/'), releasedReading(pattern)].map((one) =>
    one.replace(/^[!#]/, '\\$&'),
  );
  const narrow = oneUnitPerCharacter(pattern + path);
  return require('ignore')({ ignorecase: false, allowRelativePaths: true })
    .add(patterns.map(narrow))
    .ignores(narrow(path));
}

/**
 * Stored settings rely on a wider reading than git's: brackets, backslashes and blanks stand for themselves, `./` is
 * dropped, and a final `/` or `/**` also matches a file.
 */
function releasedReading(pattern: string): string {
  const bare = pattern
    .replace(/^\.\//, '')
    .replace(/\/+$/, '')
    .replace(/[[\]\\ ]/g, '\\$&');
  if (bare.split('/').includes('')) return '';
  return bare.includes('/') ? `/${bare.replace(/(?:\/\*\*)+$/, '')}` : bare;
}

/** `ignore` lets `?` match one UTF-16 unit. This gives the longer characters of a text private-use stand-ins. */
function oneUnitPerCharacter(all: string): (text: string) => string {
  const long = /[\u{10000}-\u{10ffff}]/gu;
  return (text) => text.replace(long, (character) => String.fromCharCode(0xe000 + all.indexOf(character)));
}
