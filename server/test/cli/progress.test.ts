import { strict as assert } from 'node:assert';
import { stripVTControlCharacters } from 'node:util';
import { Meanwhile } from '#server/cli/meanwhile';
import { ProgressLine } from '../../src/cli/progress';

describe('the progress of a long run', () => {
  /** Every 100 ms so far; `share` of the whole, or no share. */
  const said = (seconds: number, share?: (ms: number) => number) => {
    const lines: string[] = [];
    let now = 7000;
    const progress = new ProgressLine('region.json', { err: (text) => lines.push(text), nowMs: () => now });
    for (let ms = 0; ms <= seconds * 1000; ms += 100) {
      now = 7000 + ms;
      progress.report(share?.(ms));
    }
    return lines.join('');
  };

  it('is not shown for quick runs', () => assert.equal(said(4.9), ''));
  it('is shown at growing intervals', () => {
    assert.equal(
      said(41, (ms) => ms / 50_000),
      'region.json: 10 %\nregion.json: 20 %\nregion.json: 40 %\nregion.json: 80 %\n',
    );
  });
  it('is shown as elapsed time if the share is unknown', () => {
    assert.equal(said(12), 'region.json: 5 s …\nregion.json: 10 s …\n');
  });
});

describe('an early answer in a terminal', () => {
  for (const [rows, shown] of [
    [undefined, 'abcd'],
    [0, 'abcd'],
    [4, 'abcd'],
    [3, 'abd'],
    [1, 'd'],
  ] as const)
    it(`fits a height of ${rows}, and only its own rows are erased`, () => {
      const writes: string[] = [];
      const meanwhile = new Meanwhile(
        (text) => writes.push(text),
        () => rows,
      );
      meanwhile.show([...'abcd']);
      meanwhile.erase();
      meanwhile.erase();
      const [text = '', erasure = '', ...more] = writes;
      assert.deepEqual(stripVTControlCharacters(text).split('\n'), [...shown]);
      assert.deepEqual(
        erasure.split('\u001b[A'),
        [...shown].map(() => '\r\u001b[2K'),
      );
      assert.deepEqual(more, []);
    });
});
