import { strict as assert } from 'node:assert';
import { sourceOf } from '#core/base/text/tree/place';
import { analyse } from '#core/check/analyse';
import { exampleFiles } from '#core/check/example-files';
import { documentedRules } from '#core/rules/documented';
import { someOf } from '../../../tools/mocha/runs';
import { pagesOf } from '../examples/pages';

describe('no finding underlines several lines', () => {
  it('in the wrong example of a rule, also if it lacks a section or its lists take several lines', () => {
    const inputs = pagesOf(documentedRules).flatMap(({ example }) => {
      const sections = example.bad.split(/^(?=\w)/m);
      const incomplete = [...sections.keys()].map((at) => sections.toSpliced(at, 1).join(''));
      const spread = example.bad.replace(/(?<=[[{].*), /g, `,\n${' '.repeat(20)}`);
      return [...new Set([example.bad, spread, ...incomplete])].map((text) => ({ example, text }));
    });
    const wide = someOf(inputs, 200).flatMap(({ example, text }) =>
      [...analyse(exampleFiles(example, text), { language: 'en' }).byFile.values()]
        .flat()
        .filter(({ at }) => sourceOf(at).trimEnd().includes('\n'))
        .map(({ code }) => `${code} in\n${text}`),
    );
    assert.deepEqual(wide, []);
  });
});
