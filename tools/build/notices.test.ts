import { strict as assert } from 'node:assert';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { noticesFile, noticesOf } from './notices.mjs';

const read = (path: string) => readFileSync(path, 'utf8').replaceAll('\r\n', '\n').trim();

/** Returns the folders of the packages in a bundle. It reads the source map, which the build does not use for the notices. */
function packagesIn(bundle: string): Set<string> {
  const { sources }: { sources: string[] } = JSON.parse(read(`dist/${bundle}.map`));
  return new Set(
    sources.flatMap((path) => /node_modules\/(?:.*node_modules\/)?(?:@[^/]+\/)?[^/]+/.exec(path) ?? []),
  );
}

describe('the notices of third parties', () => {
  for (const bundle of ['extension.js', 'server.js', 'cli.cjs', 'index.js']) {
    it(`have the name, the licence and the notice of each package in ${bundle}`, () => {
      const notices = read(`dist/${noticesFile}`);
      // A package that another has inlined is not installed inside that one.
      const packages = [...packagesIn(bundle)].map((folder) =>
        existsSync(folder) ? folder : folder.replace(/.*(?=node_modules)/, ''),
      );
      assert.ok(packages.length > 5);
      const incomplete = packages.filter((folder) => {
        const { name, version } = JSON.parse(read(`${folder}/package.json`));
        const files = readdirSync(folder).filter((file) => /licen[cs]e|notice/i.test(file));
        const texts = [`\n${name} ${version} (`, ...files.map((file) => read(`${folder}/${file}`))];
        return !texts.every((text) => notices.includes(text));
      });
      assert.deepEqual(incomplete, []);
    });
  }

  it('stop the build at a package without a licence file', () => {
    const folder = mkdtempSync(join(tmpdir(), 'regionwise-notices-'));
    try {
      mkdirSync(`${folder}/node_modules/bare`, { recursive: true });
      writeFileSync(`${folder}/node_modules/bare/package.json`, '{}');
      assert.throws(() => noticesOf([`${folder}/node_modules/bare/index.js`]), /bare has no licence file/);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
