import { strict as assert } from 'node:assert';
import * as fc from 'fast-check';
import type { Json } from '#core/base/text/json/value';
import { inversePatch, mergePatch } from '#core/model/difference/kubectl-objects';
import { runs } from '../../../../tools/mocha/runs';

describe('a merge patch', () => {
  const rows: readonly (readonly [Json, Json, Json])[] = [
    [{ a: 1, b: 2 }, { a: 3 }, { a: 3, b: 2 }],
    [{ a: 1, b: 2 }, { a: null }, { b: 2 }],
    [{ a: [1, 2] }, { a: [3] }, { a: [3] }],
    [{ a: 'text' }, { a: { b: 1, c: null } }, { a: { b: 1 } }],
  ];
  for (const [target, patch, result] of rows)
    it(JSON.stringify([target, patch]), () => assert.deepEqual(mergePatch(target, patch), result));

  it('is undone by its inverse patch', () => {
    const tree = (leaf: fc.Arbitrary<Json>, depth: number): fc.Arbitrary<Json> =>
      fc.dictionary(
        fc.constantFrom('a', 'b', 'constructor'),
        depth === 0 ? leaf : fc.oneof(leaf, tree(leaf, depth - 1)),
        {
          noNullPrototype: true,
        },
      );
    const [targets, patches] = [tree(fc.constantFrom(1, 'x'), 2), tree(fc.constantFrom(2, null), 2)];
    fc.assert(
      fc.property(targets, patches, (target, patch) =>
        assert.deepEqual(mergePatch(mergePatch(target, patch), inversePatch(target, patch)), target),
      ),
      runs(500),
    );
  });
});
