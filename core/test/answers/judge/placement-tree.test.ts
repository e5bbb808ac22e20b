import { strict as assert } from 'node:assert';
import { placementTree } from '#core/answers/judge/copies/placement-tree';

/** Each store is written as zone/rack/host. */
function rootOf(stores: string, isolationIndex = -1) {
  const machines = stores.split(' ');
  const values = machines.map((store) => store.split('/'));
  return placementTree({ levels: ['zone', 'rack', 'host'], values, machines, tags: [], isolationIndex }).root;
}

// Source: tikv/pd pkg/core/store.go, DistinctScore and CompareLocation. The base of the score is 100.
describe('the placement tree', () => {
  for (const [stores, score] of [
    ['a/r/1 b/r/1', 100 * 100],
    ['a/r/1 a/s/1', 100],
    ['a/r/1 a/r/2', 1],
    ['a/r/1 A/s/1', 100],
    ['a/r/1 /r/2', 1],
    ['a/r/1 a/r/1', 0],
  ] as const)
    it(`scores the pair ${stores} with ${score}`, () => {
      const { shape } = rootOf(stores);
      assert.equal(shape.kind === 'split' ? shape.pairScore : 0, score);
    });

  for (const [store, score] of [
    ['/t/3', 100],
    ['//3', 1],
    ['//', 0],
  ] as const)
    it(`scores ${store} with ${score} against stores that have a zone`, () =>
      assert.equal(rootOf(`a/r/1 b/s/2 ${store}`).children.at(-1)?.unlabelledScore, score));

  it('has room for one replica in each domain of the isolation level', () =>
    assert.deepEqual(
      [0, 1, 2].map((level) => rootOf('a/r/1 a/r/2 a/s/3 b/t/4', level).shape.room),
      [2, 3, 4],
    ));
});
