import { strict as assert } from 'node:assert';
import { readFileSync, writeFileSync } from 'node:fs';
import { commandLineItems } from './command-line';
import { packageItems } from './package';
import { serverItems } from './server';

/** What users and programs can rely on since the last release, one item a line. `UPDATE=1` adds what is new. */
const released = 'server/test/surface/released.txt';

describe('the released surface', () => {
  it('is still there', async () => {
    const today = new Set([...(await commandLineItems()), ...(await serverItems()), ...packageItems()]);
    const gone = readFileSync(released, 'utf8')
      .trimEnd()
      .split('\n')
      .filter((item) => !today.has(item));
    assert.deepEqual(gone, []);
    if (process.env.UPDATE === '1') writeFileSync(released, `${[...today].sort().join('\n')}\n`);
  });
});
