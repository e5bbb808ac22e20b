import { strict as assert } from 'node:assert';
import { eachPair, eachValueOnce } from './combinations';

describe('combinations', () => {
  it('have each value once, and start a shorter list again', () => {
    assert.deepEqual(eachValueOnce([1, 2, 3], ['a', 'b']), [
      [1, 'a'],
      [2, 'b'],
      [3, 'a'],
    ]);
  });

  it('have each pair of three lists in half of the eight rows', () => {
    assert.deepEqual(eachPair([1, 2], ['a', 'b'], ['x', 'y']), [
      [1, 'a', 'x'],
      [1, 'b', 'y'],
      [2, 'a', 'y'],
      [2, 'b', 'x'],
    ]);
  });

  it('refuse an empty list, which would leave a table without tests', () => {
    assert.throws(() => eachValueOnce([1], []), /empty/);
    assert.throws(() => eachPair([1], []), /empty/);
  });
});
