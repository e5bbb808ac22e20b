import { strict as assert } from 'node:assert';
import { simulate } from '#core/index';
import { markOf } from '#core/model/results/outcome';
import { filesOf, usual } from './realistic';

describe('a failure keeps its marks in a longer scenario', () => {
  const full = { fill: 0.2, dump: { other: 0.01, last: 'full' } } as const;
  const tooFewZones = { zones: [3, 3, 3], replicas: 5, isolation: true, fill: 0.2 } as const;
  const rows = [
    ['a full store refuses writes', full, { healsMs: 600_000 }, 'quorums', 'failed'],
    ['a full store refuses writes', full, { writes: true, untilMs: 600_000 }, 'quorums', 'failed', ' @all'],
    ['isolation-level stops the repair', tooFewZones, { writes: true }, 'repair', 'warning'],
    [
      'six stores at 70 % would become five at 84 %',
      { fill: 0.7 },
      { writes: true },
      'repair',
      'warning',
      ' @all',
    ],
    ['a repair ends at PD’s limit', { fill: 0.45 }, { writes: true, untilMs: 86_400_000 }, 'load', undefined],
    ['the store is back before the repair', { fill: 0.7 }, { healsMs: 600_000 }, 'repair', undefined],
  ] as const;
  for (const [name, parts, request, condition, mark, tier = ''] of rows)
    it(`${name}, with ${Object.keys(request)}${tier}`, () => {
      const answer = simulate(filesOf({ ...usual, ...parts }), {
        fail: 'host=kv1-10',
        untilMs: 3_600_000,
        ...request,
      });
      assert.ok(answer.ok, answer.ok ? '' : answer.problem);
      assert.equal(markOf(answer.result, condition), mark);
    });
});
