import { strict as assert } from 'node:assert';
import { why } from '#core/index';
import { composeScreen } from '#core/present/screen';
import { whySummary } from '#core/present/summaries/why';

const store = (id: number, state = 'Up', status: object = {}) => ({
  store: { id, address: `10.0.${id}.1:20160`, state_name: state },
  status: {
    ...{ capacity: '1TiB', available: '900GiB', used_size: '100GiB' },
    ...{ region_count: 900, region_size: 200_000, leader_count: 300, leader_weight: 1, ...status },
  },
});

function screenOf(stores: readonly object[], extent: 'first' | 'all') {
  const answer = why([{ path: 'store.json', text: JSON.stringify({ count: stores.length, stores }) }]);
  assert.ok(answer.ok);
  const screen = composeScreen(whySummary(answer.result, { language: 'en' }), 'en', extent);
  const lines = (['reason', 'why', 'also'] as const).flatMap((part) =>
    screen[part].map((line) => ({ part, ...line })),
  );
  return { result: answer.result, lines, ids: lines.map(({ part, id }) => `${part} ${id}`) };
}

const usual = [store(1, 'Up', { leader_count: 450 }), store(2, 'Up', { leader_count: 450 })];

describe('the statements of why', () => {
  for (const [situation, stores, first, waiting] of [
    ['nothing is odd', [store(1), store(2), store(3)], ['reason unseen'], []],
    [
      'the cause is not seen',
      [...usual, store(3, 'Up', { leader_count: 0 })],
      ['reason possible-causes'],
      ['why further-causes'],
    ],
    [
      'the cause is found',
      [...usual, store(3, 'Up', { leader_count: 0, leader_weight: 0.01 })],
      ['reason cause'],
      ['why further-causes'],
    ],
    [
      'a leaving store is stuck',
      [store(1), store(2), store(3, 'Offline')],
      ['reason cause', 'why stuck'],
      ['why state', 'why ruled-out'],
    ],
  ] as const)
    it(`show ${first.join(' and ')} if ${situation}`, () => {
      const { ids, result, lines } = screenOf(stores, 'first');
      assert.deepEqual(ids, first);
      assert.equal(result.outcome.reason, lines[0]?.text);
      const all = screenOf(stores, 'all').ids;
      for (const id of waiting) assert.ok(all.includes(id), id);
    });

  for (const [leaders, figure] of [
    [0, '0'],
    [12, '0 to 12'],
  ] as const)
    it(`count and name both stores that lead ${figure} Regions`, () => {
      const odd = [store(3, 'Up', { leader_count: leaders }), store(4, 'Up', { leader_count: 0 })];
      const { result, lines } = screenOf([...usual, ...odd], 'first');
      assert.equal(result.outcome.headline, `2 stores lead ${figure} Regions each, and the others about 450`);
      assert.equal(lines.at(-1)?.text, 'This applies to the stores 10.0.3.1:20160 and 10.0.4.1:20160.');
    });

  it('never say that PD can place every replica beside missing ones', () => {
    const { result, lines } = screenOf([store(1), store(2), store(3, 'Up', { region_count: 600 })], 'all');
    assert.match(result.outcome.headline, /missing/);
    assert.doesNotMatch(result.verdict.sentence + lines.map(({ text }) => text).join(), /can place every/);
  });
});
