import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import { checkedFilesOf } from '#core/check/check';
import { openOverview } from '#core/commands';
import type { InputFile } from '#core/workspace/files';

const filesIn = (sample: string): InputFile[] =>
  readdirSync(`samples/${sample}`, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(?:yaml|json|sql)$/.test(name))
    .map((name) => `samples/${sample}/${name.replaceAll('\\', '/')}`)
    .sort()
    .map((path) => ({ path, text: readFileSync(path, 'utf8'), inFolder: true }));

describe('the reports of an overview, which checks one cluster at a time,', () => {
  for (const [samples, tag] of [
    [['overlays'], ' @all'],
    [['slip-of-the-hand', 'one-letter', 'rule-nowhere'], ''],
  ] as const)
    it(`have the findings of a check of all files: ${samples.join(', ')}${tag}`, () => {
      const files = samples.flatMap(filesIn);
      const opened = openOverview(files, { keepsFigures: true }, { withReports: true });
      assert.ok(opened.ok);
      const shown = opened.result.parts
        .flatMap((working) => toEnd(working()).reports)
        .flatMap(({ report }) => [report.file, ...report.otherFiles]);
      assert.ok(shown.some(({ findings }) => findings.length > 0));
      const whole = analyse(files, { language: 'en', keepsFoldersApart: false });
      const checked = checkedFilesOf(whole);
      for (const file of shown)
        assert.deepEqual(
          file,
          checked.find(({ path }) => path === file.path),
        );
    });
});
