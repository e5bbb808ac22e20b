import { strict as assert } from 'node:assert';
import { type Design, shownDesigns } from '#core/model/results/design-result';
import { designed, screenOf } from './wishes';

const tidbOf = (design: Design | undefined) => design?.nodes.find(({ component }) => component === 'tidb');

describe('the margin of a design for the cost of a query', () => {
  // A query takes 1.4 ms of TiDB's CPU, and 2.8 ms at the high end. A server has 16 cores, of which 12.8 may be busy.
  const rows = [
    // The capacity-planning text gives its example three TiDB. 14 cores take two, and one may fail. 28 cores take four.
    ['data: 500 GB, qps: 10k', 'host', 3, 4],
    // 56 cores take five servers beside the largest zone, so 3 + 3 + 2. 112 cores take nine, so 5 + 5 + 4.
    ['data: 500 GB, qps: 40k', 'zone', 8, 14],
  ] as const;
  for (const [workload, level, middle, high] of rows)
    it(`recommends ${middle} TiDB for ${workload}, and says that the high end takes ${high}${level === 'zone' ? ' @all' : ''}`, () => {
      const plan = `workload: { ${workload} }\nobjectives: { survive: ${level} }\n`;
      const { result } = designed(plan, { onlyCheapest: false });
      const [best] = shownDesigns(result);
      const margin = result.designs.find(({ name }) => name === 'cpu-margin');
      assert.deepEqual([result.outcome.status, tidbOf(best)?.count], ['ok', middle]);
      assert.ok(best && best.holds < 0.8 && best.holdsAtAssumedCost >= 0.8);
      assert.ok(margin && margin.holds >= 0.8 && margin.costPerMonth > best.costPerMonth);
      const [guess] = screenOf(result).assumed;
      assert.match(guess?.text ?? '', new RegExp(`\\(2\\.8 ms\\).*\\b${high - middle} more TiDB`));
    });

  for (const [figure, isGuess] of [
    ['workload: { data: 500 GB, qps: 40k }', true],
    ['workload: { data: 500 GB, qps: 40k, costPerQuery: heavy }', false],
    ['workload: { data: 500 GB, qps: 40k, statements: { pointGet: 100 % } }', false],
    ['workload: { data: 500 GB, qps: 40k }\nprofile: textbook', false],
    ['workload: { data: 500 GB }', false],
  ] as const)
    it(`${isGuess ? 'assumes the middle cost' : 'has one likelihood'} for ${figure.replace('\n', ', ')}`, () => {
      const [design] = designed(`${figure}\n`, { isBrief: true }).result.designs;
      assert.equal(design?.holdsAtAssumedCost !== design?.holds, isGuess);
    });
});
