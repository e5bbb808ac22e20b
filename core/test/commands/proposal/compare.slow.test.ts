import { strict as assert } from 'node:assert';
import { change, check, compare } from '#core/index';
import { inputFiles, storeDump } from '../../answers/change/written';
import { zoned } from '../../cluster-of';
import { size } from '../../lazy-size/library';
import { describedIn } from '../what-if/tried';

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

  it('names the smallest loss that the last option no longer survives @all', () => {
    const { outcome, options } = compared(folder('two', zoned(2, 3)));
    assert.deepEqual(
      options.map(({ survives }) => survives.find(({ level }) => level === 'zone')?.status),
      ['ok', 'failed'],
    );
    assert.equal(outcome.status, 'failed');
    assert.match(outcome.headline, /no longer .* one machine/);
    assert.match(options[1]?.drawbacks[1]?.text ?? '', /no longer .* one zone$/);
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

describe('a scale-out file of more nodes than the limit', () => {
  const hosts = Array.from({ length: 10_001 }, (_, index) => `  - host: 10.9.${index >> 8}.${index & 255}\n`);
  const scaleOutIn = (name: string) =>
    inputFiles({ [`${name}/more.yaml`]: `tikv_servers:\n${hosts.join('')}` });
  const answers = {
    'change, from another folder @all': () => change(today, scaleOutIn('other')),
    'size, beside its topology': () => size([...today, ...scaleOutIn('today')]),
  };
  for (const [name, answer] of Object.entries(answers))
    it(`is refused by ${name}`, () => {
      const outcome = answer();
      assert.match(outcome.ok ? '' : outcome.problem, /\b10007 .*TiKV/);
    });
});

describe('stores of the file that the dump lacks', () => {
  const stores = (perZone: number) =>
    describedIn(folder('x', zoned(3, perZone))).stores.map(({ node }) => ({
      host: node.machineName,
      labels: Object.fromEntries(node.domains),
    }));
  // Six of the nine stores run. With nine measured nodes, three have been scaled in since.
  const rows = [
    ['', 6],
    ['observed: { nodes: { tikv: 9 } }', 6],
    ['observed: { nodes: { tikv: 6 } }', 9],
  ] as const;
  for (const [observed, counted] of rows)
    it(`give ${counted} stores with “${observed}”, and a warning of check`, () => {
      const files = inputFiles({
        'topology.yaml': zoned(3, 3),
        'topology.plan.yaml': plan + observed,
        'state/store.json': storeDump(stores(3).filter((_, index) => index % 3 < 2)),
      });
      const [sized, checked] = [size(files), check(files)];
      assert.ok(sized.ok && checked.ok);
      assert.equal(sized.result.needs.find(({ component }) => component === 'tikv')?.present, counted);
      const codes = checked.result.files.flatMap(({ findings }) => findings.map(({ code }) => code));
      assert.ok(codes.includes('state/drift-store-missing'));
    });
});
