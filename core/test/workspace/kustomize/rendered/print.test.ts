import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { parse } from 'yaml';
import { parseFile } from '#core/base/text/parse';
import { asMap } from '#core/base/text/tree/walk';
import { printObjects } from '#core/workspace/kustomize/rendered/print';
import { runs } from '../../../../../tools/mocha/runs';

const print = (text: string) =>
  printObjects(parseFile('a.yaml', text).documents.flatMap(({ root }) => asMap(root) ?? []));

describe('printObjects', () => {
  const rows: readonly (readonly [title: string, written: string, printed?: string])[] = [
    ['keeps quotes', `a: "8"\nb: 'it''s'\nc: 8\n"on": yes\n`],
    ['keeps tags', 'a: !!str 8\nb: !secret x\n'],
    ['keeps placeholders', `a: $\{X}\nb: {{ .Values.b }}\nc: "$\{X}\\n"\n`],
    ['keeps empty values', 'a:\nb: {}\nc: []\nd:\n  -\n'],
    ['separates documents', 'a: 1\n---\nb: 2\n'],
    [
      'uses block style',
      'a: { b: [1, [2], { c: 3, d: 4 }] } # x',
      'a:\n  b:\n    - 1\n    - - 2\n    - c: 3\n      d: 4\n',
    ],
    ['resolves aliases', 'a: &x { b: 1 }\nc: { <<: *x, d: 2 }', 'a:\n  b: 1\nc:\n  d: 2\n  b: 1\n'],
    ['writes lines as a block', 'a: "x\\n\\ny\\n"\nb: "x\\ny"', 'a: |\n  x\n\n  y\nb: |-\n  x\n  y\n'],
    ['unfolds a folded block', 'a: >\n  x\n  y\n', 'a: |\n  x y\n'],
    ['states an indentation that cannot be guessed', 'a: " x\\ny\\n\\n"', 'a: |2+\n   x\n  y\n\n'],
    ['escapes what a block cannot hold', 'a: "x\\r\\ny"\n'],
  ];
  for (const [title, written, printed = written] of rows)
    it(title, () => assert.equal(print(written), printed));

  it('keeps every value', () => {
    const text = fc.string({ unit: fc.constantFrom(...'a1 \n\n\t#:-\'"|\\é\r'), maxLength: 8 });
    const { value } = fc.letrec((tie) => ({
      value: fc.oneof(
        { maxDepth: 3 },
        fc.oneof(text, fc.integer(), fc.boolean()),
        fc.array(tie('value'), { maxLength: 3 }),
        fc.dictionary(text, tie('value'), { maxKeys: 3, noNullPrototype: true }),
      ),
    }));
    fc.assert(
      fc.property(value, (a) => {
        const printed = print(JSON.stringify({ a }));
        assert.deepEqual(parse(printed), { a });
        assert.deepEqual(parseFile('a.yaml', printed).problems, []);
        assert.equal(print(printed), printed);
      }),
      runs(3000),
    );
  });
});
