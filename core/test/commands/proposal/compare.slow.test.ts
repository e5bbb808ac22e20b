import { strict as assert } from 'node:assert';
import { change, check, compare, size } from '#core/index';
import { inputFiles } from '../../answers/change/written';
import { zoned } from '../../cluster-of';

const plan = `objectives: { survive: zone }
workload: { data: 1 TB, qps: 2000, growth: 50 %/year }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 1 TB } }
prices: { node: 100 USD/month }
`;
const folder = (name: string, topology: string) =>
  inputFiles({ [`${name}/topology.yaml`]: topology, [`${name}/topology.plan.yaml`]: plan });
const [today, larger] = [folder('today', zoned(3, 2)), folder('larger', zoned(3, 3))];

function compared(...others: (typeof today)[]) {
  const outcome = compare(today, others);
  return outcome.ok ? outcome.result : assert.fail(outcome.problem);
}

describe('compare', () => {
  it('gives the figures of the other commands', () => {
    const { options } = compared(larger);
    const [sized, planned, checked] = [size(larger), change(today, larger), check(larger)];
    assert.ok(sized.ok && planned.ok && checked.ok);
    assert.deepEqual(
      options.map(({ nodes: [tikv], costPerMonth }) => [tikv?.byZone, costPerMonth]),
      // Each machine costs 100 USD.
      [
        [{ z1: 2, z2: 2, z3: 2 }, 600],
        [{ z1: 3, z2: 3, z3: 3 }, 900],
      ],
    );
    const [first, last] = options;
    assert.equal(first?.change, null);
    assert.deepEqual(
      [last?.costPerMonth, last?.errors, last?.change?.steps, last?.change?.minutes],
      [
        sized.result.costPerMonth,
        checked.result.summary.errors,
        planned.result.steps.length,
        planned.result.minutes,
      ],
    );
  });

  it('names the loss that the last option no longer survives', () => {
    const { outcome, options } = compared(folder('two', zoned(2, 3)));
    assert.deepEqual(
      options.map(({ survives }) => survives.find(({ level }) => level === 'zone')?.status),
      ['ok', 'failed'],
    );
    assert.equal(outcome.status, 'failed');
    assert.match(outcome.headline, /no longer survives the loss of one zone/);
  });

  it('shows another cluster without a change', () => {
    const [, other] = compared(folder('other', zoned(3, 3).replaceAll('10.0.', '10.7.'))).options;
    assert.deepEqual([other?.nodes[0]?.count, other?.change], [9, null]);
    assert.match(other?.noChange ?? '', /different clusters/);
  });

  it('names the line of an option that cannot be read, and shows the others', () => {
    const broken = folder('broken', zoned(3, 2).replace('pd_servers:', 'pd_servers: ['));
    const { options } = compared(broken, larger);
    assert.deepEqual(
      options.map(({ nodes }) => nodes[0]?.count),
      [6, undefined, 9],
    );
    assert.match(options[1]?.problem ?? '', /broken\/topology\.yaml, line \d+/);
  });
});
