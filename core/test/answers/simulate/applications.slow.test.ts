import { strict as assert } from 'node:assert';
import { simulateScenario } from '#core/commands/simulate';
import { exampleTopology, upTo } from '../../examples/topology';
import { screenOf } from './screen';

const topology = exampleTopology({
  pd: upTo(3).map((n) => `10.0.1.${n}`),
  tidb: ['10.0.2.1', '10.0.2.2'],
  tikv: upTo(3).map((n) => `10.0.3.${n}`),
});
const store = 'store=10.0.3.1:20160';
const pd = (n: number) => `pd=10.0.1.${n}:2379`;

interface Setup {
  /** Put before the topology. */
  readonly head?: string;
  /** The member that `pd-ctl member` names as the leader, from 1. */
  readonly leader?: number;
  readonly until?: string;
}

function simulated(events: readonly string[], { head = '', leader, until = '20 min' }: Setup = {}) {
  const members = upTo(3).map((n) => ({
    name: `m${n}`,
    member_id: n,
    client_urls: [`http://10.0.1.${n}:2379`],
  }));
  const dumps = {
    'state/members.json': { members, leader: members[(leader ?? 0) - 1] },
    'state/health.json': members.map((member) => ({ ...member, health: true })),
  };
  const steps = events.map((one) => `  - { at: ${one} }\n`).join('');
  const answer = simulateScenario(
    [
      { path: 'topology.yaml', text: head + topology },
      { path: 'topology.plan.yaml', text: 'observed: { storeUsed: 20 GB, regions: 90 }\n' },
      { path: 's.yaml', text: `topology: topology.yaml\nuntil: ${until}\nevents:\n${steps}` },
      ...Object.entries(leader === undefined ? {} : dumps).map(([path, dump]) => ({
        path,
        text: JSON.stringify(dump),
        state: true as const,
      })),
    ],
    { scenario: 's.yaml', language: 'en' },
  );
  assert.ok(answer.ok);
  return answer.result;
}

describe('the loss of a PD member', () => {
  const shown = { head: '# regionwise: pd-leader=10.0.1.1:2379\n' };
  const lease = { leader: 1, head: 'server_configs: { pd: { lease: 15 } }\n' };
  const fails = (n: number, how = 'crash') => [`0 s, fail: "${pd(n)}", how: ${how}`];
  const rows: readonly (readonly [string, readonly string[], Setup, low: number, mid: number, RegExp])[] = [
    // 3.4 s for etcd's election, 3 s of grace, a lease of 5 s, and the next try.
    ['the leader by a dump', fails(1), { leader: 1 }, 11, 13, /loses its leader/],
    ['the leader by an import', fails(1), shown, 11, 13, /loses its leader/],
    ['the leader with a lease of 15 s', fails(1), lease, 21, 23, /loses its leader/],
    ['a follower', fails(2), { leader: 1 }, 0, 0, /is not affected/],
    [
      'a follower by a dump, which outranks the import',
      fails(1),
      { ...shown, leader: 2 },
      0,
      0,
      /is not affected/,
    ],
    ['any member, without a dump', fails(2), {}, 0, 13, /assumed/],
    ['the leader for 2 s', [...fails(1, 'pause'), `2 s, heal: "${pd(1)}"`], { leader: 1 }, 2, 2, /about 2/],
    [
      'a follower after the leader, whose successor is unknown',
      [...fails(1), `1 min, heal: "${pd(1)}"`, `100 s, fail: "${pd(2)}"`],
      { leader: 1 },
      11,
      113,
      /assumed/,
    ],
  ];
  for (const [name, events, setup, low, mid, sentence] of rows) {
    it(`${name}: requests are served after ${mid} s, at best ${low} s`, () => {
      const { client, verdict } = simulated(events, setup);
      const seconds = [client.recoveredMs?.low, client.recoveredMs?.mid].map((ms = -1) =>
        Math.round(ms / 1000),
      );
      assert.deepEqual([...seconds, client.errors[0]?.share], [low, mid, Math.sign(mid)]);
      assert.equal(client.longestMs === 0, mid === 0);
      assert.match(verdict.sentence, sentence);
    });
  }
});

describe('a store that answers nothing', () => {
  const version = (name: string) => ({ head: `# regionwise: version=${name}\n` });
  type Seconds = readonly [number, number];
  const rows: readonly (readonly [
    string,
    string,
    Setup,
    served: Seconds,
    lastLeader: Seconds,
    worst: Seconds,
  ])[] = [
    ['pings find a paused process', 'pause', {}, [19, 25], [19, 30], [35, 50]],
    ['PD wakes all Regions of a stuck raftstore', 'hang', {}, [40, 52], [40, 52], [780, 1000]],
    [
      'requests come before a slow score that takes 105 s',
      'hang',
      version('v7.5.0'),
      [38, 60],
      [115, 140],
      [780, 1000],
    ],
    ['only requests wake Regions before v6.5', 'hang', version('v6.1.0'), [38, 60], [600, 920], [780, 1000]],
  ];
  for (const [name, how, setup, ...wanted] of rows) {
    it(name, () => {
      const { client, rtoMs } = simulated([`0 s, fail: "${store}", how: ${how}`], setup);
      const got = [client.recoveredMs?.mid, rtoMs?.max, client.longestMs].map((ms) => (ms ?? 0) / 1000);
      const isWithin = wanted.every(([least, most], at) => (got[at] ?? 0) >= least && (got[at] ?? 0) <= most);
      assert.ok(isWithin, got.join());
    });
  }

  it('keeps its leaders after a short pause', () => {
    const { rtoMs } = simulated([`0 s, fail: "${store}", how: pause`, `2 s, heal: "${store}"`]);
    assert.equal(rtoMs?.max, 2000);
  });

  const states = [
    ['crash', '14 s', 'Up'],
    ['crash', '16 s', 'Disconnected'],
    ['pause', '31 min', 'Down'],
    ['hang', '16 s', 'Disconnected'],
    ['hang', '4 min', 'Up'],
    ['hang', '31 min', 'Disconnected'],
    ['hang', '36 min', 'Down'],
  ] as const;
  for (const [how, until, state] of states) {
    it(`is ${state} ${until} after a ${how}`, () => {
      const { stores, events } = simulated([`0 s, fail: "${store}", how: ${how}`], { until });
      const last = events.findLast(({ what }) => /is marked|slow score/.test(what))?.what;
      assert.equal(stores[0]?.after.state, state);
      assert.equal(/is marked (\w+)/.exec(last ?? '')?.[1] ?? 'Up', state);
    });
  }
});

describe('what the first screen says of the requests', () => {
  const two = `fail: "${store},store=10.0.3.2:20160"`;
  const rows: readonly (readonly [readonly string[], RegExp])[] = [
    [[`0 s, fail: "${store}"`], /requests wait while/],
    [[`0 s, fail: "${pd(1)}"`], /Requests wait while.* PD’s leader/],
    [['0 s, fail: "tidb=10.0.2.1:4000"'], /50 %[^"]* wait or fail/],
    [[`0 s, ${two}`, `5 min, heal: "${store}"`], /wait or fail/],
    [[`0 s, ${two}`], /100 %[^"]* requests fail/],
  ];
  for (const [events, words] of rows) {
    it(`${events.join('; ')}: ${words.source}`, () => {
      assert.match(JSON.stringify({ ...screenOf(simulated(events), 'all'), sections: [] }), words);
    });
  }
});
