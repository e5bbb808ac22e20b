import { strict as assert } from 'node:assert';
import { runs } from '../mocha/runs';
import { readCorpus } from './corpus';
import { differs, type Reader } from './reader';
import { readers } from './readers';
import { sql } from './sql';
import { drawText, shrinkText, tryText } from './try';
import { yaml } from './yaml';

const corpus = readCorpus(['samples']);

describe('the fuzzer', () => {
  for (const reader of readers) {
    const texts = corpus[reader.name] ?? [];

    it(`finds nothing in the reader of ${reader.name}`, () => {
      for (let number = 0; number < runs(400, 100).numRuns * reader.share; number++) {
        const text = drawText(reader, 1, number, texts);
        assert.equal(tryText(reader, text), undefined, JSON.stringify(text));
      }
    });

    it(`draws the same texts for ${reader.name} from the same seed, others from another`, () => {
      const draw = (seed: number) =>
        Array.from({ length: 20 }, (_, number) => drawText(reader, seed, number, texts));
      assert.deepEqual(draw(7), draw(7));
      assert.notDeepEqual(draw(7), draw(8));
      assert.ok(new Set(draw(7)).size > 10);
    });
  }

  for (const text of [
    's:\n- ?\n ! :',
    '? """\n---\n\'',
    '? \u200b-',
    '\u2028...',
    '%YAML',
    '[a，<<:]',
    '{a: 1, b、<<: 2}',
    '%YAML 1.2',
    '{e:1}',
    '{d:>}',
    'a: { zone: z1, host=h1 }',
    'a: &b {\nc: d}',
    'a: &b !!seq [\nc]',
    'a:\n  b: c "\n  d: [\n]\n  e: f"',
    'a:\n  b: c\n   "\n  d: [\n]\n  e: f"',
    'a: &b\n  c: &b d\n<<: *b',
  ])
    it(`finds nothing in the YAML text ${JSON.stringify(text)}`, () =>
      assert.equal(tryText(yaml, text), undefined));

  it('finds nothing in an SQL comment that starts with an unusual space', () => {
    for (const space of '\u0085\u00a0\u3000')
      assert.equal(tryText(sql, `create placement policy--${space} R`), undefined);
  });

  it('finds nothing in an SQL comment that follows a star', () => {
    for (const text of ['*/*CREATE PLACEMENT*/', '/*! */*CREATE PLACEMENT*/'])
      assert.equal(tryText(sql, text), undefined);
  });

  it('finds nothing in an SQL list whose closing bracket is inside a string', () => {
    for (const list of [`[ "]"''`, '["" "]"', `{+a '}' ''`])
      assert.equal(tryText(sql, `CREATE PLACEMENT POLICY p CONSTRAINTS ${list}`), undefined);
  });

  /** Readers with a fault of their own, and the shortest text that shows it. */
  const faulty: readonly (readonly [fault: string, compare: Reader['compare'], shortest: string])[] = [
    ['forgets what follows a tab', (text) => differs(text.split('\t')[0] ?? '', text), '\t'],
    [
      'throws at a bracket in a bracket',
      (text) => {
        if (/\[[^\]]*\[/.test(text)) throw new Error('nested');
        return undefined;
      },
      '[[',
    ],
  ];
  for (const [fault, compare, shortest] of faulty) {
    it(`finds a reader that ${fault}, and shrinks the text`, () => {
      const reader: Reader = { name: 'faulty', share: 1, draw: () => '', compare };
      const text = 'a: 1\nb:\t[x, [y, z]]\nc: 2\n';
      assert.notEqual(tryText(reader, text), undefined);
      assert.equal(shrinkText(reader, text), shortest);
    });
  }
});
