import type ignore from 'ignore';

/**
 * Loads the npm package `ignore`, which matches `.gitignore` patterns. The bundler resolves this `require`. Unlike an
 * import, it loads the package only when a pattern is first matched.
 */
declare const require: (name: 'ignore') => typeof ignore;

/**
 * Returns true if a pattern from a settings file matches a file or a folder above it. The pattern has the syntax of
 * `.gitignore`, and `path` is relative to the settings file.
 */
export function matchesPath(pattern: string, path: string): boolean {
  // Try both the standard pattern and its form for older settings files. A leading `!` or `#` is escaped, because a
  // single pattern cannot be a negation or a comment.
  const patterns = [pattern.replace(/^\.\//, '/'), legacyPattern(pattern)].map((one) =>
    one.replace(/^[!#]/, '\\$&'),
  );
  const toSingleUnits = oneUnitPerCharacter(pattern + path);
  return require('ignore')({ ignorecase: false, allowRelativePaths: true })
    .add(patterns.map(toSingleUnits))
    .ignores(toSingleUnits(path));
}

/**
 * Returns the pattern with the meaning that earlier releases of Regionwise gave it, because existing settings files
 * rely on that meaning. Brackets, backslashes and blanks are literal, `./` is dropped, and a final `/` or `/**` also
 * matches a file.
 */
function legacyPattern(pattern: string): string {
  const escaped = pattern
    .replace(/^\.\//, '')
    .replace(/\/+$/, '')
    .replace(/[[\]\\ ]/g, '\\$&');
  if (escaped.split('/').includes('')) return '';
  return escaped.includes('/') ? `/${escaped.replace(/(?:\/\*\*)+$/, '')}` : escaped;
}

/**
 * Returns a function that replaces each surrogate pair by one private-use character, because the package's `?`
 * matches only one UTF-16 unit. The replacement depends on the pair's offset in `allText`, so equal pairs stay equal.
 */
function oneUnitPerCharacter(allText: string): (text: string) => string {
  const surrogatePairs = /[\u{10000}-\u{10ffff}]/gu;
  return (text) =>
    text.replace(surrogatePairs, (character) => String.fromCharCode(0xe000 + allText.indexOf(character)));
}
