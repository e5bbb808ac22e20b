import { strict as assert } from 'node:assert';
import { simulateScenario } from '#core/commands/simulate';
import { exampleTopology, upTo } from '../../examples/topology';
import { screenOf } from './screen';

const topology = exampleTopology({
  pd: upTo(3).map((n) => `10.0.1.${n}`),
  tidb: ['10.0.2.1', '10.0.2.2'],
  tikv: upTo(3).map((n) => `10.0.3.${n}`),
});

/** The result, and the figures and notes of its first screen. */
function simulated(events: readonly string[], plan = '', observed = '') {
  const files = [
    { path: 'a.yaml', text: topology },
    {
      path: 'a.plan.yaml',
      text: `observed: { storeUsed: 200 GB, regions: 200${observed} }\nhardware: { tikv: { disk: 1 TB, cpu: 8 } }\n${plan}`,
    },
    { path: 'more.yaml', text: 'tikv_servers: [{ host: 10.0.3.4 }]\n' },
    {
      path: 's.yaml',
      text: `topology: a.yaml\nevents:\n${events.map((one) => `  - { ${one} }\n`).join('')}`,
    },
  ];
  const answer = simulateScenario(files, { scenario: 's.yaml', language: 'en' });
  assert.ok(answer.ok);
  const { figures, why, todo } = screenOf(answer.result);
  return { ...answer.result, screen: JSON.stringify([figures, why, todo]) };
}

describe('the fullest disk of a simulation', () => {
  const scaleOut = ['at: 0 s, do: scaleOut, topology: more.yaml'];
  const small = 'hosts: { 10.0.3.4: { disk: 200 GB } }';
  const disks = ({ load }: ReturnType<typeof simulated>) =>
    load.filter(({ resource }) => resource === 'disk-space');

  it('gets its own entry and the peak figure, also if its store joins during the run', () => {
    const result = simulated(scaleOut, small);
    const [all, one] = disks(result);
    const joined = result.stores.at(-1);
    assert.deepEqual([all?.scope, one?.scope, one?.before], ['tikv', '10.0.3.4:20160', 0]);
    assert.ok(Math.abs((all?.peak ?? 0) - 0.2) < 0.01);
    assert.ok(Math.abs((one?.peak ?? 0) - (joined?.after.usedBytes ?? 0) / 200e9) < 0.02);
    assert.match(result.screen, /Fullest disk.*\d+ % full, up from 0 %.*10\.0\.3\.4:20160/);
  });

  it('gets a note if another resource is busier', () => {
    assert.match(
      simulated(scaleOut, small, ', tikvCpu: 90 %').screen,
      /store 10\.0\.3\.4:20160 is the fullest/,
    );
  });

  it('gets no entry if all disks are equally full', () => {
    assert.deepEqual(
      disks(simulated(scaleOut)).map(({ scope }) => scope),
      ['tikv'],
    );
  });
});

describe('a simulation gives the state at its end', () => {
  const [twoPd, bothTidb] = ['"machine=10.0.1.1,machine=10.0.1.2"', '"machine=10.0.2.1,machine=10.0.2.2"'];
  const lost = /offline, because PD has no majority|fail, because no TiDB is left/;
  const rows = [
    ['PD stays lost', twoPd, undefined, lost],
    ['both members return', twoPd, twoPd, /offline for .*, because PD has no majority/],
    ['one member returns', twoPd, 'pd=10.0.1.1:2379', /offline for .*, because PD has no majority/],
    ['TiDB stays lost', bothTidb, undefined, lost],
    ['one TiDB returns', bothTidb, 'machine=10.0.2.1', /fail for .*, because no TiDB is left/],
  ] as const;
  for (const [name, fail, heal, expected] of rows)
    it(name, () => {
      const healing = heal === undefined ? [] : [`at: 5 min, heal: ${heal}`];
      const { verdict, screen } = simulated([`at: 0 s, fail: ${fail}, how: power`, ...healing]);
      assert.match(verdict.sentence, expected);
      assert.equal(lost.test(screen + verdict.sentence), heal === undefined);
    });
});

describe('the next step after a simulation', () => {
  for (const [what, events, expected] of [
    ['a crash', ['at: 0 s, fail: machine=10.0.3.1'], /tiup cluster start/],
    [
      'a cut network',
      ['at: 0 s, fail: machine=10.0.3.1, how: partition'],
      /^(?!.*cluster start).*Restore the network/,
    ],
    [
      'work that outlasts max-store-down-time',
      [
        'at: 0 s, do: scaleOut, topology: more.yaml',
        'at: 3 h, fail: machine=10.0.3.1',
        'at: 5 h, heal: machine=10.0.3.1',
      ],
      /max-store-down-time.*evict-leader-scheduler/,
    ],
  ] as const)
    it(`fits ${what}`, () => assert.match(JSON.stringify(simulated(events).verdict.next), expected));
});

describe('the name of an event and its verb', () => {
  const rows = [
    ['machine=10.0.3.1', 'crash', '10.0.3.1 fails, 10.0.3.1 is back'],
    ['machine=10.0.3.1,machine=10.0.2.1', 'crash', '10.0.3.1 + 10.0.2.1 fail, 10.0.3.1 + 10.0.2.1 are back'],
    [
      'machine=10.0.3.1,machine=10.0.2.1',
      'power',
      '10.0.3.1 + 10.0.2.1 lose power, 10.0.3.1 + 10.0.2.1 are back',
    ],
  ] as const;
  for (const [parts, how, sentences] of rows)
    it(sentences, () => {
      const { events } = simulated([`at: 0 s, fail: "${parts}", how: ${how}`, `at: 5 s, heal: "${parts}"`]);
      const own = events.filter(({ subject }) => subject === parts);
      assert.equal(own.map(({ name, what }) => `${name} ${what}`).join(', '), sentences);
    });
});

describe('space that is not free at the end', () => {
  // TiKV compacts by itself only where a fifth of the rows are dead.
  for (const [event, needsCompaction] of [
    ['delete, share: 10 %', true],
    ['drop', false],
  ] as const) {
    it(`${needsCompaction ? 'needs' : 'needs no'} compaction after ${event}`, () => {
      const { screen } = simulated(
        [`at: 0 s, table: t, do: ${event}`],
        'workload: { tables: [{ name: t, data: 10 GB }] }',
      );
      assert.equal(screen.includes('tikv-ctl --pd ADDRESS compact'), needsCompaction);
    });
  }
});
