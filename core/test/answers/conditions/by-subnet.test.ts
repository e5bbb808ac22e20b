import { strict as assert } from 'node:assert';
import { judgingTakeDowns } from '#core/answers/maintenance/take-down';
import { judgingObjectives } from '#core/answers/objectives/objectives';
import { simulating } from '#core/answers/simulate/simulate';
import { safetyQuestion } from '#core/answers/survive/question';
import { surviving } from '#core/answers/survive/survive';
import { whyCluster } from '#core/answers/why/why';
import { render } from '#core/base/messages/message';
import type { Result } from '#core/base/result';
import { toEnd } from '#core/base/steps';
import { change } from '#core/commands/change';
import { sizeDescribed } from '#core/commands/size';
import { confirmedZones } from '#core/generate/plan/chips';
import { describeCluster } from '#core/model/description/describe';
import { resolveFailure } from '#core/model/description/failures/failure-domain';
import { guessedMachines } from '#core/model/description/nodes';
import { formatOutcome } from '#core/model/results/outcome';
import { topologyOf } from '#core/present/picture/topology';
import type { OneFailure } from '#core/simulator/simulation/script/failure';
import { openWorkspace } from '#core/workspace/workspace';

const usualPlan = `workload: { data: 100 GB, qps: 1k }
objectives: { survive: zone, rto: 60 s }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }
`;

/** The TiKV of zone zN is in the subnet 10.1.N. `pd` has the subnet of each member. */
function open(pd: readonly number[], planText = usualPlan, subnet = (zone: number) => `10.1.${zone}.`) {
  const hosts = (first: number, zones: readonly number[]) =>
    `[${zones.map((zone, at) => `{ host: ${subnet(zone)}${first + at} }`).join(', ')}]`;
  const store = (zone: number) =>
    `  - { host: ${subnet(zone)}9${zone}, config: { server.labels: { region: r, zone: z${zone} } } }`;
  const text = `server_configs: { pd: { replication.location-labels: [region, zone] } }
pd_servers: ${hosts(10, pd)}
tidb_servers: ${hosts(20, [1, 2, 3])}
cdc_servers: ${hosts(30, [2])}
monitoring_servers: ${hosts(40, [2])}
tikv_servers:
${[1, 2, 3].map(store).join('\n')}
`;
  const inputs = [
    { path: 'topology.yaml', text },
    { path: 'topology.plan.yaml', text: planText },
  ];
  const workspace = openWorkspace(inputs);
  const [cluster] = workspace.clusters;
  assert.ok(cluster);
  const plan = workspace.plans.get(cluster);
  const described = describeCluster(cluster, plan);
  const files = workspace.files.map(({ parsed }) => parsed);
  return {
    cluster,
    plan,
    described,
    inputs,
    confirmed: () => confirmedZones({ cluster, plan }, files)?.[0]?.after,
    simulate: (more: Partial<OneFailure> = {}) =>
      given(toEnd(simulating(described, { fail: 'zone=z2', seed: 1, language: 'en', ...more }))),
  };
}

function given<Value>(answer: Result<Value>): Value {
  assert.ok(answer.ok);
  return answer.result;
}

function headlines({ cluster, plan, described, simulate }: ReturnType<typeof open>): string[] {
  return [
    toEnd(surviving(described, { language: 'en' })),
    simulate(),
    given(whyCluster(cluster, plan, { fail: 'zone=z2', language: 'en' })),
    sizeDescribed(cluster, plan, 'en'),
  ].map(({ outcome }) => formatOutcome(outcome));
}

describe('zones by subnet', () => {
  const stops = '? Probably stops when zone z2 (r) is lost';
  const stopsHere = '? Probably stops when zone z2 is lost';
  const survivesHere = '? Probably survives the loss of zone z2';
  // The subnets of PD, the headlines of survive, simulate, why and size, and their marks after the confirmation.
  const rows: [number[], string[], string][] = [
    [
      [1, 2, 3],
      [
        '? Probably survives the loss of any one zone',
        survivesHere,
        survivesHere,
        '? The nodes are enough for today’s workload, if the zones follow the subnets',
      ],
      '✓✓✓✓',
    ],
    [[2, 2, 3], [stops, stopsHere, stopsHere, stops], '✕✕✕✕'],
  ];
  for (const [pd, likely, marks] of rows) {
    it(`give the likely answer for PD in the subnets ${pd}, and a firm one once they are confirmed`, () => {
      const guessed = open(pd);
      assert.deepEqual(headlines(guessed), likely);
      const firm = open(pd, guessed.confirmed());
      assert.deepEqual(guessedMachines(firm.described.nodes), []);
      assert.equal(firm.confirmed(), undefined);
      assert.equal(
        headlines(firm)
          .map(([mark]) => mark)
          .join(''),
        marks,
      );
    });

    it(`neither allow nor forbid anything for PD in the subnets ${pd}`, () => {
      const { described, simulate } = open(pd);
      const question = given(safetyQuestion(described, { require: 'zone' }));
      assert.equal(toEnd(surviving(described, { language: 'en' }, question)).safety?.answer, 'unknown');
      for (const { status, message } of toEnd(judgingObjectives(described, 0))) {
        assert.equal(status, 'unknown');
        assert.match(render(message, 'en'), /^Probably/);
      }
      for (const more of [{}, { healsMs: 300_000 }, { how: 'partition' }] as const) {
        const { outcome, verdict } = simulate(more);
        assert.deepEqual([outcome.status, verdict.ok], ['unknown', true]);
        // Starting a server does no harm if the guess is wrong. No other command may rest on the guess.
        const steps = JSON.stringify(verdict.next.map(({ nodes: _, ...step }) => step)).replaceAll(
          /"tiup cluster start [^"]*"/g,
          '',
        );
        assert.doesNotMatch(steps, /10\.1\.2\.1\d|pd-recover/);
      }
    });

    it(`simulate the same as the confirmed zones for PD in the subnets ${pd} @all`, () => {
      const guessed = open(pd);
      const firm = open(pd, guessed.confirmed());
      for (const more of [{}, { healsMs: 300_000 }, { how: 'partition' }] as const) {
        const [one, other] = [guessed, firm].map(({ simulate }) => {
          const { failed, perhapsFailed, client, absences } = simulate(more);
          const away = absences.map(({ id, toMs }) => `${id} ${toMs}`).sort();
          return { failed: failed.toSorted(), perhapsFailed, longestMs: client.longestMs, away };
        });
        assert.deepEqual(one, other);
      }
    });
  }

  for (const [pd, index, step] of [
    [[1, 2, 3], 1, /PD still has its majority, because the zones of its members are unknown/],
    [[2, 2, 3], 0, /zones are unknown, but their subnets suggest that PD has no majority/],
  ] as const)
    it(`word the next step for PD in the subnets ${pd}`, () =>
      assert.match(open(pd).simulate().verdict.next[index]?.title ?? '', step));

  it('do not soften a failure that does not depend on them', () => {
    const { outcome, verdict } = open([1, 2, 3]).simulate({ fail: 'zone=z1,zone=z2' });
    assert.deepEqual([outcome.status, verdict.ok], ['failed', false]);
  });

  it('are not mentioned if no subnet suggests a zone', () => {
    const { outcome } = open([7, 7, 7], usualPlan, (zone) => `z${zone}-host`).simulate({
      fail: 'zone=z1,zone=z2',
    });
    assert.doesNotMatch(JSON.stringify(outcome), /Probably|subnet/);
  });

  it('never allow taking a machine down while a zone is down', () => {
    const { described } = open([1, 2, 3]);
    const answers = toEnd(judgingTakeDowns(described, given(resolveFailure(described, 'zone=z2')), 'en'));
    // By its subnet, this PD is down already, so that stopping it would change nothing.
    assert.equal(answers.get('10.1.2.11:2379')?.status, 'unknown');
    assert.doesNotMatch(JSON.stringify([...answers.values()].map(({ answer }) => answer)), /Probably|Yes/);
  });

  it('place every role in its zone in the drawing', () => {
    const [region, ...unplaced] = topologyOf(open([1, 2, 3]).cluster, new Map()).children;
    const roles = region?.children
      .find(({ name }) => name === 'z2')
      ?.children.map(({ instances }) => instances[0]?.role);
    assert.deepEqual(unplaced, []);
    for (const role of ['pd', 'tidb', 'ticdc', 'tikv'] as const) assert.ok(roles?.includes(role), role);
  });

  const guesses: [string, ReturnType<typeof open>, number][] = [
    ['every role', open([1, 2, 3]), 8],
    ['no machine in a subnet without TiKV', open([1, 2, 7]), 7],
    ['no machine where all are in one subnet', open([1, 2, 3], '', (zone) => `10.1.0.${zone - 1 || ''}`), 0],
    ['no machine with a name', open([1, 2, 3], '', (zone) => `z${zone}-host`), 0],
    [
      'no machine that the plan puts elsewhere',
      open([1, 2, 3], 'hosts: { 10.1.1.10: { labels: { zone: z3 } } }'),
      7,
    ],
  ];
  for (const [name, { described }, count] of guesses)
    it(`place ${name}`, () => assert.equal(guessedMachines(described.nodes).length, count));

  it('are added to the plan when confirmed, keeping its keys and comments', () => {
    const plan = 'hosts:\n  10.1.1.10: { cpu: 8 } # small\n  10.1.2.11:\n    labels: { region: r }\n';
    const text = open([1, 2, 3], plan).confirmed() ?? '';
    assert.match(text, /cpu: 8.*# small/);
    assert.deepEqual(guessedMachines(open([1, 2, 3], text).described.nodes), []);
  });
});

describe('a warning with zones by subnet', () => {
  it('stays in a headline that has to be shortened', () => {
    const { described } = open([1, 2, 3], usualPlan.replace('100 GB', '3.8 TB'));
    const { outcome } = toEnd(surviving(described, { language: 'en' }));
    assert.match(formatOutcome(outcome), /^\? Probably survives, but /);
  });
});

describe('a change with zones by subnet', () => {
  for (const [today, wanted, isRisky, tier = ''] of [
    ['123', '122', true],
    ['123', '323', true, ' @all'],
    ['123', '132', false, ' @all'],
    ['122', '123', false, ' @all'],
    ['122', '322', false, ' @all'],
  ] as const)
    it(`names ${isRisky ? 'a' : 'no'} risk if PD moves from the subnets ${today} to ${wanted}${tier}`, () => {
      const filesOf = (subnets: string) => open([...subnets].map(Number)).inputs;
      const result = given(change({ today: filesOf(today), wanted: filesOf(wanted) }, { language: 'en' }));
      assert.equal(/follow the subnets and zone z[23].* fails, PD/.test(result.risks.join()), isRisky);
      assert.equal(result.outcome.status, isRisky ? 'warning' : 'ok');
    });
});
