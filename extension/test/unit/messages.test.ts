import { strict as assert } from 'node:assert';
import { readMessage, readState } from '../../webview/messages';

describe('messages from the page of the report', () => {
  const good = { type: 'reveal', line: 3, character: 0 } as const;

  it('reads a click with and without a path, and drops unknown fields', () => {
    assert.deepEqual(readMessage({ ...good, extra: 'x' }), good);
    assert.deepEqual(readMessage({ ...good, path: 'a.yaml' }), { ...good, path: 'a.yaml' });
  });

  it('reads what is to be simulated, and which cluster of several', () => {
    const played = { type: 'simulate', fail: 'zone=z1' } as const;
    assert.deepEqual(readMessage(played), played);
    assert.deepEqual(readMessage({ ...played, cluster: 'shop' }), { ...played, cluster: 'shop' });
    assert.deepEqual(readMessage({ type: 'another', fail: 'x' }), { type: 'another' });
    assert.deepEqual(readMessage({ type: 'clear' }), { type: 'clear' });
  });

  const bad: readonly unknown[] = [
    undefined,
    null,
    'reveal',
    {},
    { ...good, type: 'open' },
    { ...good, line: -1 },
    { ...good, line: 1.5 },
    { ...good, line: '3' },
    { ...good, line: Number.NaN },
    { ...good, character: undefined },
    { ...good, path: 7 },
    { type: 'simulate' },
    { type: 'simulate', fail: '' },
    { type: 'simulate', fail: 7 },
    { type: 'simulate', fail: [] },
    { type: 'down', cluster: 'shop', add: [7], remove: [] },
    { type: 'down', add: [], remove: [] },
  ];
  for (const value of bad) {
    it(`refuses ${JSON.stringify(value) ?? 'nothing'}`, () => assert.equal(readMessage(value), undefined));
  }
});

describe('the state that a page leaves behind', () => {
  it('has the document and the scroll position', () => {
    assert.deepEqual(readState({ uri: 'file:///t.yaml', scrollPx: 120 }), {
      uri: 'file:///t.yaml',
      scrollPx: 120,
    });
  });

  it('starts at the top if the scroll position is invalid', () => {
    for (const scrollPx of [undefined, '9', -4, Number.NaN]) {
      assert.deepEqual(readState({ uri: 'file:///t.yaml', scrollPx }), {
        uri: 'file:///t.yaml',
        scrollPx: 0,
      });
    }
  });

  it('remembers the simulated failure', () => {
    const state = { uri: 'file:///t.yaml', played: { fail: 'zone=z1', cluster: 'shop' }, scrollPx: 0 };
    assert.deepEqual(readState(state), state);
    assert.deepEqual(readState({ ...state, played: 'zone=z1' }), { uri: state.uri, scrollPx: 0 });
  });

  it('is undefined without a document', () => {
    for (const value of [undefined, null, {}, { uri: '' }, { uri: 5 }]) {
      assert.equal(readState(value), undefined);
    }
  });
});
