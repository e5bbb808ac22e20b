import { strict as assert } from 'node:assert';
import { absolute } from '#core/base/text/tree/place';
import { analyse } from '#core/check/analyse';
import { exampleFiles } from '#core/check/example-files';
import { findDocumentedRule } from '#core/rules/documented';
import { updateCodes } from '#core/rules/k8s/update-codes';
import { pagesOf } from '../examples/pages';

describe('the findings about an update', () => {
  const updates = new Set(updateCodes.map(({ code }) => code));

  for (const { code, severity, example } of pagesOf(updateCodes)) {
    const told = (text: string) => {
      const { byFile } = analyse(exampleFiles(example, text), { language: 'en' });
      return (byFile.get(example.path) ?? []).filter((finding) => updates.has(finding.code));
    };

    it(`${code}: only the wrong example has the finding, and one short token is underlined`, () => {
      const found = told(example.bad);
      assert.deepEqual(
        found.map((finding) => [finding.code, finding.severity]),
        [[code, severity]],
      );
      assert.deepEqual(told(example.good), []);
      for (const { at } of found) {
        const { from, to } = absolute(at);
        assert.match(example.bad.slice(from, to), /^\S{1,40}$/);
      }
      assert.equal(findDocumentedRule(code)?.code, code);
    });
  }
});
