/** The files in `testdata` were written by those commits, with the bad example of each rule in a folder named after its code. */

import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { check } from '#core/check/check';
import { exampleFiles } from '#core/check/example-files';
import type { CheckResult } from '#core/model/results/check-result';
import { type Baseline, withoutBaselineFindings } from '#core/present/baseline';
import { catalogue } from '#core/rules/catalogue';
import { pagesOf } from '../examples/pages';

const folders = pagesOf(catalogue).map(({ code, example }) =>
  exampleFiles(example, example.bad)
    .filter(({ state }) => !state)
    .map((file) => ({ ...file, path: `${code}/${file.path}` })),
);

describe('a baseline of a released version', () => {
  let result: CheckResult;
  before(() => {
    const options = { language: 'en' } as const;
    result = { ...check([], options), files: folders.flatMap((files) => check(files, options).files) };
  });

  for (const commit of ['c7ddcc0', 'd92ba85']) {
    it(`of ${commit} has no finding that is both new and no longer found`, () => {
      const baseline: Baseline = JSON.parse(
        readFileSync(join(import.meta.dirname, 'testdata', `${commit}.baseline`), 'utf8'),
      );
      const left = withoutBaselineFindings(
        result,
        baseline,
        (path) => path,
        () => false,
      );
      const back = left.baseline?.stale.filter(({ path, code }) =>
        left.files.some(
          (file) => file.path === path && file.findings.some((finding) => finding.code === code),
        ),
      );
      assert.deepEqual(back, []);
      assert.ok((left.baseline?.known ?? 0) > 150, `${left.baseline?.known} accepted`);
    });
  }
});
