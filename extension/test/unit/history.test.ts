import { strict as assert } from 'node:assert';
import {
  emptyHistory,
  finished,
  type History,
  presentOf,
  pushed,
  readHistories,
  stepped,
} from '../../webview/live/history';

describe('the history of a proposal', () => {
  const gestures: Readonly<Record<string, (history: History) => History>> = {
    undo: (history) => stepped(history, -1),
    redo: (history) => stepped(history, 1),
    'apply-a': (history) => finished(history, { edits: 'a' }),
    reload: (history) => readHistories(JSON.parse(JSON.stringify([['c', history]])))[0]?.[1] ?? emptyHistory,
  };
  const rows = [
    ['a b undo', 'a'],
    ['a a undo', ''],
    ['a undo undo redo', 'a'],
    ['a b undo c redo', 'c'],
    ['a b undo reload redo', 'b'],
    ['a apply-a undo', ''],
    ['a apply-a redo', 'a'],
    ['b apply-a', 'b'],
  ] as const;
  for (const [steps, expected] of rows)
    it(`has “${expected}” after ${steps}`, () => {
      let history = emptyHistory;
      for (const step of steps.split(' '))
        history = gestures[step]?.(history) ?? pushed(history, { chosen: {}, edits: [step] });
      assert.equal(presentOf(history).edits.join(), expected);
    });

  it('ignores damaged storage', () => {
    const drafts = [null, { edits: [] }, { chosen: { data: 1 }, edits: [] }, { chosen: {}, edits: [1] }];
    const histories = [
      null,
      { ...emptyHistory, index: 1 },
      ...drafts.map((one) => ({ drafts: [one], index: 0 })),
    ];
    for (const value of [undefined, 'a', [null], histories.map((one) => ['c', one])])
      assert.deepEqual(readHistories(value), []);
  });
});
