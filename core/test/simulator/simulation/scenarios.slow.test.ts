import { strict as assert } from 'node:assert';
import { newestLts } from '#core/base/facts/versions';
import { render } from '#core/base/messages/message';
import { simulateScenario } from '#core/commands/simulate';
import type { SimulateResult } from '#core/model/results/results';
import { zoned } from '../../cluster-of';

const minute = 60_000;

/** Nine stores in three zones with 300 copies of 100 MB each. PD and TiDB are on the first host of each zone. */
function answer(events: readonly string[], rest = '', topology = zoned(3, 3)) {
  const texts = {
    'topology.yaml': topology,
    'topology.plan.yaml': 'hardware: { tikv: { disk: 100 GB } }\n',
    'newer.yaml': `# regionwise: version=${newestLts.replace(/\d+$/, '99')}\n${topology}`,
    'five.yaml': zoned(3, 3, { 'replication.max-replicas': 5 }),
    'racks.yaml': zoned(3, 3, { 'replication.isolation-level': 'rack' }),
    'more.yaml':
      'tikv_servers:\n  - { host: 10.0.3.9, config: { server.labels: { zone: z3, host: new } } }\n',
    'a.scenario.yaml': `topology: topology.yaml\nstate: { fill: 30 %, regions: 900 }\nevents:\n${events.map((event) => `  - { at: ${event} }\n`).join('')}${rest}\n`,
  };
  return simulateScenario(
    Object.entries(texts).map(([path, text]) => ({ path, text })),
    { scenario: 'a.scenario.yaml', language: 'en' },
  );
}

function play(...asked: Parameters<typeof answer>): SimulateResult {
  const played = answer(...asked);
  if (!played.ok) assert.fail(render(played.problem, 'en'));
  return played.result;
}

const scaleIn = 'do: scaleIn, store: "10.0.1.3:20160"';
const scaleOut = 'do: scaleOut, topology: more.yaml';

describe('how long an operation takes', () => {
  const rows: readonly (readonly [string, readonly string[], number, RegExp, string?])[] = [
    ['300 copies to two stores, 15 a minute', [`0 s, ${scaleIn}`], 10, /add-peer \(2 stores × 15/],
    [
      'twice the limit',
      ['0 s, do: set, config: { store-limit: 30 }', `0 s, ${scaleIn}`],
      5,
      /add-peer \(2 stores × 30/,
    ],
    [
      'a limit that is set later caps the leaving store',
      [`0 s, ${scaleIn}`, '0 s, do: set, config: { store-limit: 20 }'],
      15,
      /remove-peer \(1 store × 20/,
    ],
    [
      'snapshots of 100 MiB/s',
      ['0 s, do: set, config: { store-limit: 200 }', `0 s, ${scaleIn}`],
      2.5,
      /snap-io/,
    ],
    [
      'an hour without scheduling',
      [
        '0 s, do: set, config: { halt-scheduling: true }',
        `0 s, ${scaleIn}`,
        '1 h, do: set, config: { halt-scheduling: false }',
      ],
      70,
      /add-peer/,
    ],
    ['225 copies to a fourth store of a zone', [`0 s, ${scaleOut}`], 15, /add-peer \(1 store × 15/],
    [
      'a third zone takes a copy of every Region',
      [`0 s, ${scaleOut}`],
      60,
      /add-peer \(1 store × 15/,
      zoned(2, 2),
    ],
    ['nine restarts of half a minute', ['0 s, do: restart'], 4.7, /one restart after another/],
  ];
  for (const [what, events, minutes, bottleneck, topology] of rows) {
    it(`${what}: ${minutes} min`, () => {
      const operation = play(events, '', topology).operations.find((one) => one.what !== 'set');
      assert.ok(Math.abs((operation?.endsMs ?? 0) / minute / minutes - 1) < 0.15, JSON.stringify(operation));
      assert.match(operation?.bottleneck ?? '', bottleneck);
    });
  }
});

describe('why an operation does not end', () => {
  const rows: readonly (readonly [readonly string[], RegExp, string?, string?])[] = [
    [
      ['0 s, do: scaleIn, store: zone=z3'],
      /isolation-level/,
      '',
      zoned(3, 3, { 'replication.isolation-level': 'zone' }),
    ],
    [['0 s, do: scaleIn, store: "10.0.1.1:20160"'], /fewer TiKV than the 3 replicas/, '', zoned(3, 1)],
    [[`0 s, ${scaleIn}`], /Raise `until`/, 'until: 2 min'],
    [['0 s, fail: "host=z1h1,host=z2h1"', `1 min, ${scaleIn}`], /no majority/],
    [
      ['0 s, do: set, config: { region-schedule-limit: 0 }', `0 s, ${scaleOut}`],
      /region-schedule-limit is 0/,
    ],
    [['0 s, fail: host=z1h2', '1 min, do: restart'], /10.0.1.2:20160 is down/],
  ];
  for (const [events, reason, rest, topology] of rows) {
    it(events.join('; '), () => {
      const { operations, verdict } = play(events, rest, topology);
      assert.deepEqual([operations.at(-1)?.endsMs, verdict.ok], [null, false]);
      assert.match(operations.at(-1)?.blockedBy ?? '', reason);
    });
  }
});

describe('a restart as TiUP does it', () => {
  const restart = 'do: restart, store: "10.0.1.3:20160"';

  it('raises leader-schedule-limit while it runs', () => {
    const { operations } = play(['0 s, do: set, config: { leader-schedule-limit: 0 }', `0 s, ${restart}`]);
    assert.ok((operations.at(-1)?.endsMs ?? Number.NaN) < minute, JSON.stringify(operations));
  });

  const failures = [
    ['host=z3h2, how: power', false],
    ['host=z3h2', false],
    ['"store=10.0.3.2:20160", how: partition', false],
    ['"store=10.0.3.2:20160"', true],
  ] as const;
  for (const [failure, starts] of failures) {
    it(`${starts ? 'starts' : 'restarts nothing'} after ${failure}`, () => {
      const [operation] = play([`0 s, fail: ${failure}`, `1 min, ${restart}`]).operations;
      assert.equal(operation?.startsMs !== null, starts);
    });
  }

  it('removes an earlier eviction', () => {
    const evict = '0 s, do: evictLeader, store: "10.0.1.3:20160"';
    const leaders = (...events: string[]) =>
      play(events, 'until: 1 h').stores.find(({ address }) => address === '10.0.1.3:20160')?.after.leaders;
    assert.equal(leaders(evict), 0);
    assert.ok((leaders(evict, `5 min, ${restart}`) ?? 0) > 50);
  });

  it('happens once for a new version, and not when the same file is applied again', () => {
    const apply = 'do: apply, topology: newer.yaml';
    const [first, second] = play([`0 s, ${apply}`, `1 h, ${apply}`]).operations;
    assert.ok((first?.endsMs ?? 0) > 5 * minute, JSON.stringify(first));
    assert.equal(second?.endsMs, second?.startsMs);
  });
});

it('refuses space ratios in an order that PD refuses', () => {
  const set = (config: string) => answer([`0 s, do: set, config: { ${config} }`]).ok;
  assert.equal(set('high-space-ratio: 0.85, low-space-ratio: 0.9'), false);
  assert.equal(set('low-space-ratio: 0.9, high-space-ratio: 0.85'), true);
});

it('has the measured 13 min of a hang within its range', () => {
  const { low = 0, high = 0 } = play(['0 s, fail: host=z1h2, how: hang']).client.recoveredMs ?? {};
  assert.ok(low < minute && high > 13 * minute && high < 17 * minute, `${low} to ${high}`);
});

describe('when applications are served again, at the latest', () => {
  const forwarding = zoned(3, 3).replace(
    'server_configs:',
    'server_configs:\n  tidb: { enable-forwarding: true }',
  );
  const twoSites = zoned(3, 3, {
    'replication-mode':
      '{ replication-mode: dr-auto-sync, dr-auto-sync: { label-key: dc, primary: east, dr: west } }',
  }).replace(/zone: z(\d),/g, (all, zone) => `${all} dc: ${zone === '3' ? 'west' : 'east'},`);
  const rows: readonly (readonly [string, readonly [number, number] | null, string?])[] = [
    ['host=z1h2', [30, 40]],
    ['host=z1h2, how: power', [35, 45]],
    ['host=z1h2, how: pause', [35, 45]],
    ['host=z1h2, how: hang', [780, 1000]],
    ['host=z1h2, how: slowDisk', [40, 70]],
    ['host=z1h2, how: { slowDisk: { factor: 3 } }', [0, 0]],
    ['"host=z1h2,host=z2h2", how: slowDisk', null],
    ['host=z1h2, how: fullDisk', [30, 30]],
    ['"zone=z1,zone=z2", how: fullDisk', null],
    ['zone=z1, how: { clock: { by: -1 h } }', [0, 0]],
    ['"zone=z1,zone=z2", how: partition', [35, 45]],
    ['"zone=z1,zone=z2", how: { partition: { oneWay: true } }', [46, 70]],
    ['zone=z1, how: { partition: { to: zone=z2 } }', null],
    ['zone=z1, how: { partition: { to: zone=z2 } }', [30, 30], forwarding],
    ['zone=z3', [100, 100], twoSites],
  ];
  for (const [fail, seconds, topology] of rows) {
    it(`${fail}: ${seconds === null ? 'never' : `${seconds.join(' to ')} s`}`, () => {
      const high = play([`0 s, fail: ${fail}`], '', topology).client.recoveredMs?.high;
      if (seconds === null) assert.equal(high, undefined);
      else assert.ok(high !== undefined && high >= seconds[0] * 1000 && high <= seconds[1] * 1000, `${high}`);
    });
  }
});

describe('expectations', () => {
  const all = '"host=z1h2,host=z2h2,host=z3h2"';
  const rows: readonly (readonly [readonly string[], string, boolean, string?])[] = [
    [['0 s, fail: host=z1h2'], 'unavailable: "= 0"', false],
    [['0 s, fail: host=z1h2'], 'unavailable: "= 0", from: 30 s', true],
    [['1 h, fail: host=z1h2'], 'unavailable: "= 0", from: 30 s', false],
    [['1 h, fail: host=z1h2'], 'degraded: "= 0", at: 59 min', true],
    [['0 s, fail: host=z1h2'], 'degraded: "> 0", at: 35 min', true],
    [['0 s, fail: host=z1h2'], 'repair.endsMs: "< 45 min"', true],
    [['0 s, fail: host=z1h2'], 'repair.endsMs: "< 45 min"', false, 'until: 35 min'],
    [
      ['0 s, fail: host=z1h2', '5 min, do: set, config: { schedule: { max-store-down-time: 15m } }'],
      'repair.startsMs: "< 16 min"',
      true,
    ],
    [[`0 s, fail: ${all}`], 'lost: "= 0"', false],
    [[`0 s, fail: ${all}, how: power`], 'lost: "= 0"', true],
    [[`0 s, fail: ${all}`, `1 h, heal: ${all}`], 'lost: "= 0"', true],
    [[`0 s, fail: ${all}`, `1 h, heal: ${all}`], 'rto: "< 1 h"', false],
    [['0 s, do: set, config: { max-replicas: 5 }'], 'usedShare: "> 49 %", at: end', true],
    // Five replicas in place of three fill the disks from 30 % to 50 %.
    [['0 s, do: apply, topology: five.yaml'], 'usedShare: "> 49 %", at: end', true],
    [
      ['0 s, do: apply, topology: five.yaml', '2 h, do: apply, topology: topology.yaml'],
      'usedShare: "< 40 %", at: end',
      true,
    ],
    [
      ['0 s, do: set, config: { max-replicas: 5 }', '1 min, do: apply, topology: topology.yaml'],
      'usedShare: "> 49 %", at: end',
      true,
    ],
  ];
  for (const [events, expected, ok, until = ''] of rows) {
    it(`${expected} ${ok ? 'holds' : 'fails'} after ${events.join('; ')} ${until}`, () => {
      assert.deepEqual(
        play(events, `${until}\nexpect: [{ ${expected} }]`).expect.map((one) => one.ok),
        [ok],
      );
    });
  }
});

describe('a scenario that cannot be simulated', () => {
  const rows: readonly (readonly [readonly string[], RegExp])[] = [
    [['0 s, fail: host=new', `1 h, ${scaleOut}`], /line 4: .*no host “new”/],
    [['1 h, fail: zone=z1', '0 s, heal: zone=z1'], /line 5: zone=z1 is not down/],
    [['0 s, do: apply, topology: other.yaml'], /other.yaml was not found/],
    [
      ['0 s, do: set, config: { schedule.max-store-downtime: 1h }'],
      /Did you mean schedule.max-store-down-time/,
    ],
    [['0 s, do: set, config: { max-store-down-time: soon }'], /“soon” is not a value/],
    [['0 s, do: set, config: { isolation-level: rack }'], /Set location-labels first/],
    [['0 s, fail: zone=z1, how: { partition: { to: host=z1h2 } }'], /on both sides/],
    [['0 s, do: apply, topology: racks.yaml'], /Set location-labels first/],
    [['0 s, do: scaleIn'], /needs `store`/],
  ];
  for (const [events, problem] of rows) {
    it(events.join('; '), () => {
      const refused = answer(events);
      assert.match(refused.ok ? '' : render(refused.problem, 'en'), problem);
    });
  }
});

describe('the sentence about two failures', () => {
  const rows = [
    ['0 s', /z1h2 and z2h2 fail together\. .* of the data is offline/],
    ['5 h', /z1h2 and z2h2 fail one after another\. Service returns/],
  ] as const;
  for (const [at, expected] of rows) {
    it(`gives their order, with the second at ${at}`, () => {
      assert.match(play(['0 s, fail: host=z1h2', `${at}, fail: host=z2h2`]).verdict.sentence, expected);
    });
  }
});

describe('the timestamps of a PD with a wrong clock', () => {
  for (const [by, heal, course] of [
    ['1 h', undefined, '0 moves'],
    ['1 h', '10 min', '0 moves, 10 freezes, 70 has'],
    ['-1 h', undefined, '0 freezes, 60 has'],
    ['-1 h', '10 min', '0 freezes, 10 moves'],
  ] as const) {
    it(`off by ${by}, set right after ${heal}: ${course}`, () => {
      const { events } = play([
        `0 s, fail: zone=z1, how: { clock: { by: ${by} } }`,
        ...(heal === undefined ? [] : [`${heal}, heal: zone=z1`]),
      ]);
      const told = events.filter(({ what }) => what.includes('timestamps'));
      assert.equal(told.map(({ tMs, what }) => `${tMs / minute} ${what.split(' ')[0]}`).join(', '), course);
    });
  }
});

describe('a disk', () => {
  const store = '"store=10.0.1.3:20160"';
  const minutesOf = ({ events }: SimulateResult, text: string) =>
    events.filter(({ what }) => what.includes(text)).map(({ tMs }) => tMs / minute);

  it('accepts writes again after being full once storage.reserve-space is free', () => {
    const [small = 0, usual = 0, large = 0] = ['1GB', '5GB', '15GB'].flatMap((size) => {
      const topology = zoned(3, 3).replace('  pd:', `  tikv: { storage.reserve-space: ${size} }\n  pd:`);
      return minutesOf(play([`0 s, fail: ${store}, how: fullDisk`], '', topology), 'writes again');
    });
    assert.ok(small < usual && usual < large, `${small}, ${usual}, ${large} min`);
  });

  for (const [starts, back] of [
    [[0], [45]],
    [[0, 12], [57]],
    [[0, 40], [85]],
    [
      [0, 60],
      [45, 105],
    ],
  ] as const) {
    it(`that is slow for 10 min from minute ${starts.join(' and ')} may lead again at ${back.join(' and ')}`, () => {
      const events = starts.flatMap((at) => [
        `${at} min, fail: ${store}, how: slowDisk`,
        `${at + 10} min, heal: ${store}`,
      ]);
      assert.deepEqual(minutesOf(play(events), 'can take leaders again'), back);
    });
  }

  // The disk is slow for 10 min, and the score falls within 5 min.
  for (const [version, recovery] of [
    ['v8.5.2', 10],
    ['v8.5.3', 30],
  ] as const)
    it(`waits ${recovery} min for its leaders in ${version}`, () => {
      const events = [`0 min, fail: ${store}, how: slowDisk`, `10 min, heal: ${store}`];
      const played = play(events, '', `# regionwise: version=${version}\n${zoned(3, 3)}`);
      assert.deepEqual(minutesOf(played, 'can take leaders again'), [15 + recovery]);
    });
});

describe('the curve', () => {
  for (const seconds of [1830, 1900, 2000]) {
    it(`shows each copy when it arrives, also across an event at ${seconds} s`, () => {
      // Few stores send, and only their bandwidth limits them: PD has begun far more than has arrived.
      const { curve } = play([
        '0 s, do: set, config: { store-limit: 200 }',
        '0 s, do: evictLeader, store: "10.0.2.1:20160,10.0.2.2:20160,10.0.2.3:20160,10.0.3.2:20160"',
        '10 s, fail: "store=10.0.1.3:20160"',
        `${seconds} s, do: set, config: { leader-schedule-limit: 0 }`,
      ]);
      const repair = curve.filter(({ tMs }) => tMs > 10 * minute);
      for (const [at, to] of repair.entries()) {
        const from = repair[at - 1] ?? to;
        const copies = (from.underReplicated - to.underReplicated) * 900;
        // Two stores take about one copy a second each.
        const most = (2.2 * (to.tMs - from.tMs)) / 1000 + 6;
        assert.ok(copies > -1e-6 && copies <= most, `${copies} copies from ${from.tMs} to ${to.tMs} ms`);
      }
    });
  }

  it('shows a full disk as full, until it is freed', () => {
    const { curve } = play([
      '0 s, fail: "store=10.0.1.3:20160", how: fullDisk',
      '1 min, heal: "store=10.0.1.3:20160"',
    ]);
    // The 5 % that ext4 reserves are no part of a fill.
    assert.deepEqual(
      [curve[0]?.usedShare[2]?.toFixed(2), curve.at(-1)?.usedShare[2]?.toFixed(1)],
      ['0.95', '0.3'],
    );
  });

  it('has no copy missing from the end of the repair on', () => {
    const { curve, repair } = play(['0 s, fail: "store=10.0.1.3:20160"']);
    assert.equal(curve.find(({ tMs }) => tMs === repair?.endsMs)?.underReplicated, 0);
  });
});

describe('the loss of a PD member that may lead', () => {
  for (const [settings, from, to] of [
    // One to two election timeouts, one more of grace, a lease of at least one and a half, and 20 s of retries.
    [{ lease: 3 }, 31, 35],
    [{ lease: 60 }, 86, 90],
    [{ lease: 3, 'election-interval': '30s' }, 125, 156],
  ] as const) {
    it(`with ${JSON.stringify(settings)} stops applications for at most ${from} to ${to} s`, () => {
      const { client } = play(['0 s, fail: pd=pd-10.0.1.1-2379'], '', zoned(3, 3, settings));
      const seconds = (client.recoveredMs?.high ?? 0) / 1000;
      assert.ok(seconds >= from && seconds <= to, `${seconds} s`);
    });
  }
});
