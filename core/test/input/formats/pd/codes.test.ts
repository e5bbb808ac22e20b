import { strict as assert } from 'node:assert';
import { analyse } from '#core/check/analyse';
import { exampleFiles } from '#core/check/example-files';
import { dumpDescribed } from '#core/input/formats/pd/codes';
import { dumpCode } from '#core/input/formats/pd/messages';
import { pagesOf } from '../../../examples/pages';

describe('what the readers of dumps report', () => {
  it('has exactly one description for each code', () => {
    assert.deepEqual(dumpDescribed.map(({ code }) => code).sort(), Object.values(dumpCode).sort());
  });

  for (const { code, severity, example } of pagesOf(dumpDescribed)) {
    it(`${code}: only the wrong example has the finding`, () => {
      const findings = (text: string) => {
        const { byFile } = analyse(exampleFiles(example, text), { language: 'en' });
        // A finding on a list of kubectl stands in the manifest, because the list is never quoted.
        const elsewhere = [...byFile].flatMap(([path, all]) => (path.endsWith('.yaml') ? all : []));
        const isList = example.path.endsWith('.txt');
        return (
          isList ? elsewhere.filter((found) => found.code === code) : (byFile.get(example.path) ?? [])
        ).map((found) => [found.code, found.severity]);
      };
      assert.deepEqual(findings(example.bad), [[code, severity]]);
      assert.deepEqual(findings(example.good), []);
    });
  }
});
