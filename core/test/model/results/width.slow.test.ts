import { strict as assert } from 'node:assert';
import stringWidth from 'string-width';
import { width } from '#core/model/results/width';

describe('the width of a text in a terminal', () => {
  it('agrees with string-width on its fast path', () => {
    const texts = [...Array(0x10000).keys()].map((code) => String.fromCharCode(code));
    assert.deepEqual(
      texts.filter((text) => width(text) !== stringWidth(text)),
      [],
    );
  });
});
