import { strict as assert } from 'node:assert';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { excerptLimits } from '#core/input';
import { sampleStream } from '../../../src/cli/files/sample-stream';

const read = (chunks: Iterable<Uint8Array>, share = 1) =>
  sampleStream('rows', Readable.from(chunks), 0, share * excerptLimits.all);

describe('streams of rows', () => {
  for (const text of ['id,note\n1,中文\n', "INSERT INTO t VALUES (1,'中文');\n"])
    for (const [name, bytes] of Object.entries({
      gzip: gzipSync(text),
      'UTF-8 with a mark': Buffer.from(`\ufeff${text}`),
      'UTF-16': Buffer.from(`\ufeff${text}`, 'utf16le'),
    }))
      it(`reads ${text.slice(0, 7)} in ${name} as in UTF-8`, async () => {
        const file = await read([bytes]);
        assert.ok(typeof file === 'object');
        assert.match(
          Buffer.from(file.excerpts[0]?.runs[0]?.text ?? '', 'latin1').toString(),
          /^(?:id,| \().*中文/s,
        );
      });

  for (const [start, row] of [
    ['id,note\n', '1,a\n'],
    ['INSERT INTO t VALUES ', `(1,'${'a'.repeat(999)}'),`],
  ] as const)
    it(`stops in a gzip without end that starts with ${start.trim()} @all`, async () => {
      function* endless() {
        yield gzipSync(start);
        for (const member = gzipSync(row.repeat(1000)); ; ) yield member;
      }
      const file = await read(endless());
      assert.ok(typeof file === 'object' && file.excerpts[0]?.isCut);
    });

  it('keeps the tables that follow rows which it skips', async () => {
    const table = (name: string) =>
      Buffer.from(`CREATE TABLE ${name} (id int);\nINSERT INTO ${name} VALUES ${'(1),'.repeat(1e5)}(1);\n`);
    const file = await read(['a', 'b'].map(table), 0.001);
    assert.ok(typeof file === 'object');
    assert.match(file.text, /TABLE a .*TABLE b /s);
    assert.deepEqual(
      file.excerpts.map(({ isCut }) => isCut),
      [true, true],
    );
  });
});
