import { strict as assert } from 'node:assert';
import * as fc from 'fast-check';
import { pack, unpack } from './page/packed-text';
import { readSamples } from './samples';

describe('the playground', () => {
  it('has every sample, its line in both languages, and the cluster before what belongs to it', () => {
    const samples = readSamples();
    assert.ok(samples.length >= 15);
    for (const { name, about, files } of samples) {
      assert.match(about['zh-cn'], /\p{Script=Han}/u, name);
      assert.match(files[0]?.name ?? '', /^(?:topology|tidb-cluster|cluster)\.yaml$/, name);
    }
  });

  it('gets back from a link the text that was put into it', async () => {
    await fc.assert(
      fc.asyncProperty(fc.string({ unit: 'grapheme', maxLength: 200 }), async (text) => {
        const packed = await pack(text);
        assert.match(packed, /^[\w-]+$/);
        assert.equal(await unpack(packed), text);
      }),
    );
  });
});
