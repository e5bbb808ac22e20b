import { strict as assert } from 'node:assert';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LongFile } from '../../src/cli/files/long-file';
import { decode } from '../../src/files/decode';

function restOf(file: LongFile, offset: number): string {
  return [...file.from(offset)].join('');
}

describe('a file that is read piece by piece', () => {
  const folder = mkdtempSync(join(tmpdir(), 'regionwise-long-'));
  after(() => rmSync(folder, { recursive: true, force: true }));

  const ascii = '{"start_key": "7480"},\n'.repeat(60_000);
  const texts: readonly (readonly [string, string])[] = [
    ['ASCII', ascii],
    ['a byte order mark', `\ufeff${ascii}`],
    ['characters of two, three and four bytes', 'aé中😀'.repeat(150_000)],
    ['a few such in the middle', `${ascii}é中😀${ascii}`],
    ['nothing', ''],
  ];
  for (const [name, written] of texts) {
    it(`decodes to the same text from any offset: ${name}`, () => {
      const path = join(folder, 'region.json');
      const bytes = Buffer.from(written);
      writeFileSync(path, bytes);
      const text = decode(bytes);
      const file = new LongFile(path, () => {});
      // Before the first pass, and after it, when places in the file are known.
      for (const offset of [0, 700_001, 9, 0, 1_100_003, text.length - 1, text.length]) {
        assert.ok(restOf(file, offset) === text.slice(Math.max(0, offset)), `from ${offset}`);
      }
    });
  }
});
