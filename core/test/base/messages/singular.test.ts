import { strict as assert } from 'node:assert';
import { formatIn, tr } from '#core/base/messages/message';

describe('a count in an English message', () => {
  for (const [template, count, expected] of [
    ['It has {count} Regions.', '1', 'It has 1 Region.'],
    ['It has {count} Regions.', 11, 'It has 11 Regions.'],
    ['It has {count} Regions.', 0, 'It has 0 Regions.'],
    ['{count} new stores are filling.', 1, '1 new store is filling.'],
    ['{count} nodes have no zone.', 1, '1 node has no zone.'],
    ['{count} of the stores', 1, '1 of the stores'],
  ] as const)
    it(`reads “${expected}”`, () => assert.equal(formatIn('en')(tr(template), { count }), expected));
});
