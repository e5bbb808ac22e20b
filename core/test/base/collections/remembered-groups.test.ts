import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { rememberedGroups } from '#core/base/collections/remembered-groups';

describe('remembered groups', () => {
  it('equal a fresh grouping after any edits, and earlier results do not change', () => {
    const keys = fc.array(fc.constantFrom('a', 'b', undefined), { maxLength: 3 });
    const edits = fc.array(fc.tuple(fc.nat(8), fc.nat(2), keys), { minLength: 30, maxLength: 30 });
    const property = fc.property(edits, (all) => {
      let items: { key: string | undefined; id: number }[] = [];
      let id = 0;
      const groupsOf = rememberedGroups(({ key }: (typeof items)[number]) => key);
      const results = all.map(([at, removed, added]) => {
        items = items.toSpliced(at, removed, ...added.map((key) => ({ key, id: id++ })));
        const used = [...new Set(items.flatMap(({ key }) => key ?? []))];
        const groups = groupsOf(items);
        return { groups, used, expected: used.map((key) => items.filter((item) => item.key === key)) };
      });
      for (const { groups, used, expected } of results) {
        assert.deepEqual(groups.all, expected);
        assert.deepEqual([...used, 'absent'].map(groups.get), [...expected, undefined]);
      }
    });
    fc.assert(property, { seed: 1 });
  });
});
