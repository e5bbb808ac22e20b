import { strict as assert } from 'node:assert';
import { absolute } from '#core/base/text/tree/place';
import { analyse } from '#core/check/analyse';
import { simulate, simulateScenario } from '#core/commands/simulate';
import { outcomeLines } from '#core/editor/outcomes/outcome-lines';
import { outcomesOf } from '#core/editor/outcomes/outcomes';

const store = (host: string, zone: string) => `
  - host: ${host}
    config:
      server.labels: { zone: ${zone} }`;

const topology = `
server_configs:
  pd:
    replication.location-labels: [zone]
pd_servers:
  - host: 10.0.0.1
  - host: 10.0.0.2
  - host: 10.0.0.3
tidb_servers:
  - host: 10.0.0.1
  - host: 10.0.0.2
monitoring_servers:
  - host: 10.0.0.1
tikv_servers:${store('10.0.0.1', 'z1')}${store('10.0.0.2', 'z2')}${store('10.0.0.3', 'z3')}${store('10.0.0.4', 'z1')}
`;

const manifest = `
apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop }
spec:
  version: v8.5.0
  pd: { replicas: 3 }
  tikv: { replicas: 4 }
  tidb: { replicas: 2 }
`;

/** What stands behind which line, numbered from 1, with the line itself. */
function drawn(text: string, fail: string, healsMs?: number, step?: number): string[] {
  const files = [{ path: 'cluster.yaml', text }];
  const [cluster] = analyse(files, { language: 'en' }).clusters;
  const heals = healsMs === undefined ? {} : { healsMs };
  const answer = simulate(files, { fail, seed: 1, language: 'en', ...heals });
  assert.ok(answer.ok && cluster !== undefined);
  return outcomeLines(answer.result, cluster.instances, 'en', step).map(({ head, state, text: said }) => {
    const line = text.slice(0, absolute(head).from).split('\n').length;
    return `${line} ${text.split('\n')[line - 1]?.trim()} | ${state} | ${said}`;
  });
}

describe('the outcome of a failure on the lines of a file', () => {
  const cases: readonly (readonly [what: string, text: string, fail: string, lines: readonly string[]])[] = [
    [
      'a machine with one of everything',
      topology,
      'machine=10.0.0.1',
      [
        '6 - host: 10.0.0.1 | failed | ✕ down',
        '10 - host: 10.0.0.1 | failed | ✕ down',
        '11 - host: 10.0.0.2 | grows | ↑ 100 % more connections',
        '13 - host: 10.0.0.1 | failed | ✕ down · no monitoring',
        '15 - host: 10.0.0.1 | failed | ✕ down',
        '24 - host: 10.0.0.4 | grows | ↑ 100 % more data',
      ],
    ],
    ['one PD member of three', topology, 'pd=pd-10.0.0.3-2379', ['8 - host: 10.0.0.3 | failed | ✕ down']],
    [
      'two PD members of three',
      topology,
      'pd=pd-10.0.0.2-2379,pd=pd-10.0.0.3-2379',
      [
        '6 - host: 10.0.0.1 | full | ✕ PD has no majority',
        '7 - host: 10.0.0.2 | failed | ✕ down',
        '8 - host: 10.0.0.3 | failed | ✕ down',
      ],
    ],
    [
      'a Pod of a component',
      manifest,
      'store=shop-tikv-1',
      ['8 tikv: { replicas: 4 } | full | ✕ tikv-1 down · others ↑ 33 % more data'],
    ],
    [
      'all Pods of a component',
      manifest,
      'tidb=shop-tidb-0,tidb=shop-tidb-1',
      ['9 tidb: { replicas: 2 } | failed | ✕ all Pods down'],
    ],
  ];
  for (const [what, text, fail, lines] of cases) {
    it(what, () => assert.deepEqual(drawn(text, fail), lines));
  }

  it('says that an instance is down, and at the end that it is back', () => {
    assert.deepEqual(drawn(topology, 'tidb=10.0.0.2:4000', 600_000, 1), [
      '10 - host: 10.0.0.1 | grows | ↑ 100 % more connections',
      '11 - host: 10.0.0.2 | failed | ✕ down',
    ]);
    assert.deepEqual(drawn(topology, 'tidb=10.0.0.2:4000', 600_000), [
      '11 - host: 10.0.0.2 | same | ↻ back after 10 min',
    ]);
  });

  // The stores of z2 and z3 share the lost quarter of the leaders. The other store of z1 gets all its replicas.
  const steps = [
    ['before the failure', 0, /^$/],
    ['at the failure', 1, /^15 ✕ down$/],
    ['after the elections', 2, /^15 ✕ down,18 ↑ leaders 25 % → 3[6-9] %,21 ↑ leaders 25 % → 3[6-9] %$/],
    ['after the repair', 4, /^15 ✕ down,24 ↑ 100 % more data$/],
  ] as const;
  for (const [when, step, marks] of steps)
    it(`has the figure of the step ${when}`, () => {
      const lines = drawn(topology, 'store=10.0.0.1:20160', undefined, step);
      assert.match(lines.map((line) => line.replace(/ - .*\|/, '')).join(), marks);
    });
});

describe('the outcome of a scenario', () => {
  const [first, tidb] = ['10.0.0.1:20160', '10.0.0.1:4000'];
  const partly = ['at: 1 min, fail: machine=10.0.0.1', `at: 6 min, heal: "tidb=${tidb}"`];
  const slow = `at: 0 s, fail: "store=${first}", how: { slowDisk: { factor: 1000 } }`;
  const inTurn = ['at: 0 s, fail: zone=z2', 'at: 1 min, heal: zone=z2', 'at: 9 min, fail: zone=z3'];
  const cases: readonly (readonly [what: string, events: readonly string[], id: string, text: RegExp])[] = [
    [
      'a store is scaled in',
      [`at: 0 s, do: scaleIn, store: "${first}"`],
      first,
      /^✕ scaled in after .+ · Tombstone$/,
    ],
    ['the part that heals', partly, tidb, /^↻ back after 5 min$/],
    ['the part that does not', partly, first, /^✕ down$/],
    ['a slow disk', [slow], first, /^! slow disk · ↓ no leaders$/],
    ['a disk that was slow', [slow, `at: 2 min, heal: "store=${first}"`], first, /^! slow disk for 2 min/],
    ['a rolling restart', ['at: 0 s, do: restart'], first, /^↻ restarted after /],
    ['PD keeps its majority where members fail in turn', inTurn, '10.0.0.1:2379', /^$/],
  ];
  for (const [what, events, id, text] of cases) {
    it(what, () => {
      const scenario = `topology: cluster.yaml\nevents: [${events.map((event) => `{ ${event} }`).join(', ')}]`;
      const files = [
        { path: 'cluster.yaml', text: topology },
        { path: 'a.scenario.yaml', text: scenario },
      ];
      const [cluster] = analyse(files, { language: 'en' }).clusters;
      const answer = simulateScenario(files, { scenario: 'a.scenario.yaml', language: 'en' });
      assert.ok(answer.ok && cluster !== undefined);
      assert.match(
        outcomesOf(answer.result, cluster.instances, 'en').find((one) => one.id === id)?.text ?? '?',
        text,
      );
    });
  }
});
