import { strict as assert } from 'node:assert';
import { analyse } from '#core/check/analyse';
import { exampleFiles } from '#core/check/example-files';
import { acrossFiles, findDocumentedRule } from '#core/rules/documented';
import { pagesOf } from '../examples/pages';

describe('the findings across related files', () => {
  for (const { code, example } of pagesOf(acrossFiles)) {
    const told = (text: string) => {
      const { byFile } = analyse(exampleFiles(example, text), { language: 'en' });
      return [...byFile.values()].flat().filter((finding) => finding.code === code).length;
    };

    it(`${code}: only the wrong example has the finding, once, and the code has a page`, () => {
      assert.equal(told(example.bad), 1);
      assert.equal(told(example.good), 0);
      assert.equal(findDocumentedRule(code)?.code, code);
    });
  }
});
