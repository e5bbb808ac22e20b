import { strict as assert } from 'node:assert';
import { joinList } from '#core/base/messages/punctuation';

describe('a list in a sentence', () => {
  for (const [items, en, chinese] of [
    [[], '', ''],
    [['PD'], 'PD', 'PD'],
    [['PD', 'TiDB'], 'PD and TiDB', 'PD 和 TiDB'],
    [['PD', 'TiKV', 'TiDB'], 'PD, TiKV and TiDB', 'PD、TiKV 和 TiDB'],
    [['事件', '9 条假设'], '事件 and 9 条假设', '事件和 9 条假设'],
  ] as const) {
    it(`of ${items.length}: ${en}`, () => {
      assert.deepEqual([joinList(items, 'en'), joinList(items, 'zh-cn')], [en, chinese]);
    });
  }
});
