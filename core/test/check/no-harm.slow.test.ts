import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { analyse } from '#core/check/analyse';
import { exampleFiles } from '#core/check/example-files';
import { documentedRules } from '#core/rules/documented';
import type { InputFile } from '#core/workspace/files';
import { pagesOf } from '../examples/pages';
import { eachFix, hasFixes } from './harm';

/** All files of a sample as a run reads them, its dumps with them. */
function sampleFiles(folder: string): readonly InputFile[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.(?:yaml|json|sql)$/.test(path))
    .sort()
    .map((path) => ({
      path,
      text: readFileSync(join(folder, path), 'utf8'),
      ...(path.startsWith('state') ? { state: true } : {}),
    }));
}

const samples = readdirSync('samples', { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && entry.name !== 'changes')
  .map(({ name }) => ({ name: `samples/${name}`, files: sampleFiles(join('samples', name)) }));

/** Each is a version of the same cluster. */
for (const file of sampleFiles('samples/changes').filter(({ path }) => /^[^.]+\.yaml$/.test(path)))
  samples.push({ name: `samples/changes/${file.path}`, files: [file] });

const examples = pagesOf(documentedRules).map(({ code, example }) => ({
  name: `the example of ${code}`,
  files: exampleFiles(example, example.bad),
}));

describe('no fix does harm', () => {
  let made = 0;

  for (const { name, files } of [...samples, ...examples]) {
    if (!hasFixes(analyse(files, { language: 'en' }))) continue;
    it(name, () => {
      for (const { name: fix, after, harms } of eachFix(files)) {
        made++;
        assert.deepEqual(harms, [], `${fix}\n${after.map(({ text }) => text).join('\n')}`);
      }
    });
  }

  after(() => assert.ok(made > 150, `${made} fixes`));
});
