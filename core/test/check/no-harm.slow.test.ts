import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { exampleFiles } from '#core/check/example-files';
import { documentedRules } from '#core/rules/documented';
import type { InputFile } from '#core/workspace/files';
import { someOf } from '../../../tools/mocha/runs';
import { pagesOf } from '../examples/pages';
import { eachFix } from './harm';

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
  .map(({ name }) => ({ name, files: sampleFiles(join('samples', name)) }));

/** Each is a version of the same cluster. */
const versions = sampleFiles('samples/changes')
  .filter(({ path }) => /^[^.]+\.yaml$/.test(path))
  .map((file) => ({ name: file.path, files: [file] }));

const examples = pagesOf(documentedRules).map(({ code, example }) => ({
  name: code,
  files: exampleFiles(example, example.bad),
}));

/** The fixes of these rules decide where the replicas go. */
const movesReplicas = ({ name }: { name: string }) => /^(labels|replicas)\//.test(name);

describe('no fix does harm', () => {
  const rows = [
    // the inputs, and the fewest fixes that they must offer
    ['in the examples of the rules on labels and replicas', examples.filter(movesReplicas), 40],
    [
      'in the examples of the other rules @all',
      someOf(
        examples.filter((one) => !movesReplicas(one)),
        60,
      ),
      30,
    ],
    ['in the samples @all', [...someOf(samples, 12), ...someOf(versions, 2)], 4],
  ] as const;
  for (const [where, inputs, fewest] of rows)
    it(where, () => {
      const made = inputs.flatMap(({ name, files }) =>
        [...eachFix(files)].map((fix) => ({ input: name, ...fix })),
      );
      for (const { input, name, after, harms } of made)
        assert.deepEqual(
          harms,
          [],
          `${input}, ${name}: ${harms}\n${after.map(({ text }) => text).join('\n')}`,
        );
      assert.ok(made.length >= fewest, `${made.length} fixes`);
    });
});
