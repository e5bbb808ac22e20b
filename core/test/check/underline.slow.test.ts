import { strict as assert } from 'node:assert';
import { sourceOf } from '#core/base/text/tree/place';
import { analyse } from '#core/check/analyse';
import { exampleFiles } from '#core/check/example-files';
import { documentedRules } from '#core/rules/documented';
import { pagesOf } from '../examples/pages';

describe('no finding underlines several lines', () => {
  for (const { code, example } of pagesOf(documentedRules))
    it(`in the wrong example of ${code}, also if it lacks a section or its lists take several lines`, () => {
      const sections = example.bad.split(/^(?=\w)/m);
      const incomplete = [...sections.keys()].map((at) => sections.toSpliced(at, 1).join(''));
      const spread = example.bad.replace(/(?<=[[{].*), /g, `,\n${' '.repeat(20)}`);
      const wide = [...new Set([example.bad, spread, ...incomplete])]
        .flatMap((text) =>
          [...analyse(exampleFiles(example, text), { language: 'en' }).byFile.values()].flat(),
        )
        .filter(({ at }) => sourceOf(at).trimEnd().includes('\n'))
        .map((finding) => finding.code);
      assert.deepEqual(wide, []);
    });
});
