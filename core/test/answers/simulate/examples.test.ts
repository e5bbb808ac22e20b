import { strict as assert } from 'node:assert';
import { type SimulateOptions, simulate } from '#core/index';
import { hasRegionTable, regionTable } from '#core/present';
import { zoned } from '../../cluster-of';
import { assertLaws, shareOf } from '../agreement/examples';
import { screenOf } from './screen';

function run(text: string, options: SimulateOptions | readonly string[]) {
  const topology = { path: 'topology.yaml', text };
  const scenario = 'a.scenario.yaml';
  const answer =
    'length' in options
      ? simulate(
          [
            topology,
            {
              path: scenario,
              text: `topology: topology.yaml\nevents:\n${options.map((event) => `  - { ${event} }\n`).join('')}`,
            },
          ],
          { scenario, regions: true },
        )
      : simulate([topology], { ...options, regions: true });
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  assertLaws(answer.result);
  return answer.result;
}

const nine = zoned(3, 3);
const unlabelled = (hosts: number) => zoned(3, hosts, { 'replication.location-labels': '[]' });
const host = { fail: 'host=z2h2' };

describe('the steps and the story of a failure', () => {
  const rows: readonly (readonly [string, string, SimulateOptions | string[], string, RegExp])[] = [
    [
      'a host',
      nine,
      host,
      'failure leaders repair repaired',
      /2 of 3 votes.*z2h[13] gets .* PD takes z2, because the others are in z1 and z3/,
    ],
    ['a zone @all', nine, { fail: 'zone=z2' }, 'failure leaders repair repaired', /z[13] then has 2/],
    [
      'five replicas',
      zoned(5, 1, { 'replication.max-replicas': 5 }),
      { fail: 'zone=z5' },
      'failure leaders blocked',
      /[34] of 5 votes.*needs another store/,
    ],
    ['a host that returns', nine, { ...host, healsMs: 600_000 }, 'failure leaders heal', /z2h2 is back/],
    [
      'a pause below the election timeout',
      nine,
      { ...host, how: 'pause', healsMs: 2000 },
      'failure heal',
      /z2h2 still leads/,
    ],
    [
      'isolation-level',
      zoned(3, 2, { 'replication.isolation-level': 'zone' }),
      { fail: 'zone=z2' },
      'failure leaders blocked',
      /isolation-level zone forbids/,
    ],
    [
      'a TiFlash beside three TiKV',
      `${zoned(3, 1)}tiflash_servers:\n  - host: 10.0.9.1\n`,
      { fail: 'zone=z3' },
      'failure leaders blocked',
      /^(?!.*\(\)).*needs another store/,
    ],
    [
      'a single replica that returns',
      zoned(3, 3, { 'replication.max-replicas': 1 }),
      { ...host, healsMs: 600_000 },
      'failure heal',
      /No replica is up.*is back. z2h2 is elected/,
    ],
    [
      'a lost PD',
      zoned(3, 1),
      { fail: 'zone=z1,zone=z2' },
      'failure blocked',
      /needs 2 votes.*PD has lost its majority/,
    ],
    [
      'a quorum that returns',
      nine,
      { fail: 'host=z1h2,host=z2h2', healsMs: 600_000 },
      'failure leaders heal leaders',
      /offline.*are back.*is elected/,
    ],
    [
      'a run that ends early',
      nine,
      { ...host, untilMs: 3000 },
      'failure end',
      /^Its leader on z2h2 stops answering.(?!.*votes)/,
    ],
    [
      'an unsafe recovery @all',
      nine,
      [
        'at: 0 s, fail: "host=z1h2,host=z2h2"',
        'at: 10 min, do: recover, store: "10.0.1.2:20160,10.0.2.2:20160"',
      ],
      'failure leaders operation',
      /may lack confirmed writes/,
    ],
  ];
  for (const [name, text, options, kinds, story] of rows)
    it(name, () => {
      const { steps, examples = [] } = run(text, options);
      assert.match(steps.map(({ kind }) => kind).join(' '), new RegExp(`^before ${kinds}`));
      assert.match(examples[0]?.log.map((entry) => entry.text).join(' ') ?? '', story);
    });

  it('runs the election with the cluster’s timers', () => {
    const slow = nine.replace('  pd:', '  tikv: { raftstore.raft-election-timeout-ticks: 40 }\n  pd:');
    const asks = run(slow, { ...host, untilMs: 600_000 }).examples?.[0]?.log.find(({ setting }) => setting);
    // A follower waits 40 to 80 ticks of 1 s from the last heartbeat, which comes every 2 ticks.
    assert.ok(asks && asks.tMs > 38_000 && asks.tMs < 81_000);
  });

  it('keeps the worst of 100 events among its steps', () => {
    const events = Array.from({ length: 100 }, (_, index) => {
      const hosts = Math.floor(index / 2) === 30 ? 'host=z1h2,host=z2h2' : 'host=z1h2';
      return `at: ${2 * index} min, ${index % 2 === 0 ? 'fail' : 'heal'}: "${hosts}"`;
    });
    assert.ok(run(zoned(3, 2), events).steps.some(({ tMs }) => tMs === 120 * 60_000));
  });

  it('has no table if no TiKV fails', () => {
    assert.equal(hasRegionTable(run(nine, { fail: 'tidb=10.0.1.1:4000' })), false);
  });
});

describe('the shares of the fates', () => {
  // Three stores fail among n. Of the C(n, 3) placements, one has all three, 3 × (n − 3) have two, and C(n − 3, 3) none.
  for (const [hosts, placements, two, none, how, words, tier = ''] of [
    [3, 84, 18, 20, 'crash', '0 of 3, lost'],
    [15, 14_190, 126, 11_480, 'power', '0 of 3, offline', ' @all'],
  ] as const)
    it(`of ${3 * hosts} stores without labels, after a ${how}${tier}`, () => {
      const result = run(unlabelled(hosts), { fail: '10.0.1.2,10.0.2.2,10.0.3.2', how, untilMs: 19_000 });
      const counts = (['lost-all', 'lost-majority', 'unaffected'] as const).map((fate) =>
        Number((shareOf(result, fate) * placements).toFixed(3)),
      );
      assert.deepEqual(counts, [1, two, none]);
      const { rows, groups } = regionTable(result, 0, 'en');
      assert.equal(rows[0]?.up.text, words);
      assert.equal(screenOf(result).figures[0]?.text, 'until you act');
      assert.ok(groups.flatMap(({ stores }) => stores).length <= 12);
    });
});

describe('the objective rto', () => {
  // Two stores of different zones share 1 ÷ 15² = 0.4 % of the Regions, and two of one zone share none.
  for (const [other, isMet, tier = ''] of [
    ['z2h2', false],
    ['z1h3', true, ' @all'],
  ] as const)
    it(`is ${isMet ? 'met' : 'missed'} without z1h2 and ${other} of 45 stores${tier}`, () => {
      const options = { fail: `host=z1h2,host=${other}`, untilMs: 19_000, set: ['objectives.rto=2min'] };
      const { verdict, outcome } = run(zoned(3, 15), options);
      assert.equal(verdict.objectives[0]?.ok, isMet);
      assert.doesNotMatch(JSON.stringify(outcome), /∞/);
    });
});
