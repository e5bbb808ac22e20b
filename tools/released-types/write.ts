// npm run release:types [-- CHECKOUT]
// Stores the library's types under the version in package.json, from this checkout or another one.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { libraryEntry, releasesFolder, withChecker } from './checker';
import { declarationsOf } from './declarations';

const checkout = process.argv[2] ?? '.';
const { version } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
const path = `${releasesFolder}/${version}.d.ts`;
if (existsSync(path)) {
  console.error(
    `${path} exists. Raise the version first, or delete the file if ${version} is not released yet.`,
  );
  process.exit(1);
}
const entry = join(checkout, libraryEntry);
const declarations = withChecker([entry], (checker) => declarationsOf(checker, entry));
writeFileSync(
  path,
  `// The library's types in ${version}, written by \`npm run release:types\`. Do not edit.\n${declarations}`,
);
console.log(`Wrote ${path}.`);
