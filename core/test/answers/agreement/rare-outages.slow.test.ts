import { strict as assert } from 'node:assert';
import { surviveFor } from '#core/commands/library/survive';
import { simulate, why } from '#core/index';

/** 50 hosts in each of the zones a, b and c: two of different zones share 1 ÷ 50² of the Regions. */
function clusterOf(diskTb: (host: number) => number) {
  const hosts = [...'abc'].flatMap((zone, at) =>
    Array.from({ length: 50 }, (_, host) => ({ zone, host: host + 1, address: `10.0.${at}.${host + 1}` })),
  );
  const stores = hosts.map(
    ({ zone, host, address }) =>
      `  - { host: ${address}, config: { server.labels: { zone: ${zone}, host: ${zone}${host} } } }\n`,
  );
  const head = `server_configs: { pd: { replication.location-labels: [zone, host], replication.isolation-level: zone } }
pd_servers: [{ host: 10.0.0.50 }, { host: 10.0.1.50 }, { host: 10.0.2.50 }]
tidb_servers: [{ host: 10.0.0.50 }, { host: 10.0.1.50 }]
tikv_servers:
`;
  const disks = hosts.map(({ host, address }) => `  ${address}: { disk: ${diskTb(host)} TB }\n`);
  return [
    { path: 'topology.yaml', text: head + stores.join('') },
    {
      path: 'topology.plan.yaml',
      text: `observed: { regions: 1000000, storeUsed: 1 TB }\nhosts:\n${disks.join('')}`,
    },
  ];
}

const equal = clusterOf(() => 4);
const [pair, triple] = [1 / 50 ** 2, 1 / 50 ** 3];

function run(events: readonly string[], files = equal) {
  const text = `topology: topology.yaml\nevents:\n${events.map((event) => `  - { ${event} }\n`).join('')}`;
  const answer = simulate([...files, { path: 'a.scenario.yaml', text }], { scenario: 'a.scenario.yaml' });
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  const { unavailable, lost, verdict, recovery } = answer.result;
  return { end: unavailable.at(-1)?.share ?? 0, lost, ok: verdict.ok, recovery, unavailable };
}

function assertNear(got: number, wanted: number, within: number): void {
  assert.ok(Math.abs(got - wanted) <= within * wanted, `${got} for ${wanted}`);
}

describe('an outage that is too rare for the sample', () => {
  const fail = (at: string, ...hosts: string[]) => hosts.map((host) => `at: ${at}, fail: host=${host}`);
  const rows: readonly [
    name: string,
    events: string[],
    unavailable: number,
    lost: number,
    within?: number,
  ][] = [
    ['a1 and b1 fail', fail('0 s', 'a1', 'b1'), pair, 0],
    // The sample has a Region on only some of the pairs.
    ...[2, 3, 4, 5].map((host): [string, string[], number, number] => [
      `a1 and b${host} fail @all`,
      fail('0 s', 'a1', `b${host}`),
      pair,
      0,
    ]),
    ['two hosts of one zone fail @all', fail('0 s', 'a1', 'a2'), 0, 0],
    ['a host of each zone fails', fail('0 s', 'a1', 'b1', 'c1'), 3 * pair - 2 * triple, triple],
    [
      'the second fails halfway through it',
      [...fail('0 s', 'a1'), ...fail('160 min', 'b1')],
      pair / 2,
      0,
      0.3,
    ],
    ['the second fails after it @all', [...fail('0 s', 'a1'), ...fail('2 d', 'b1')], 0, 0],
    [
      'two fail after the repair of another @all',
      [...fail('0 s', 'a1'), ...fail('2 d', 'b1', 'c1')],
      pair,
      0,
    ],
    ['one of three returns', [...fail('0 s', 'a1', 'b1', 'c1'), 'at: 5 min, heal: host=c1'], pair, 0],
    ['a third fails after the repair', [...fail('0 s', 'a1', 'b1'), ...fail('2 d', 'a2')], pair, 0, 0.15],
  ];
  for (const [name, events, unavailable, lost, within = 0.01] of rows) {
    it(`has its size when ${name}`, () => {
      const result = run(events);
      assertNear(result.end, unavailable, within);
      assertNear(result.lost, lost, within);
      assert.equal(result.ok, unavailable === 0);
    });
  }

  it('is reported by why as something that PD cannot repair', () => {
    const headlineOf = (fail: string) => {
      const answer = why(equal, { fail });
      return answer.ok ? answer.result.outcome.headline : answer.problem;
    };
    for (const host of [1, 2, 3, 4, 5]) assert.match(headlineOf(`host=a1,host=b${host}`), /no quorum/);
    assert.doesNotMatch(headlineOf('host=a1,host=a2'), /no quorum/);
  });

  it('is repaired by an unsafe recovery', () => {
    const { end, recovery } = run([
      ...fail('0 s', 'a1', 'b1'),
      "at: 5 min, do: recover, store: 'host=a1,host=b1'",
    ]);
    assert.equal(end, 0);
    assertNear(recovery?.forced ?? 0, pair, 0.01);
  });

  it('is seen by survive and simulate where unequal disks leave only a sample', () => {
    const files = clusterOf((host) => (host % 2 === 0 ? 4 : 6));
    const safety = surviveFor('row', files, { down: ['host=a1', 'host=b1', 'host=c1'] });
    assert.ok(safety.ok);
    assert.equal(safety.result.safety?.answer, 'unsafe');
    // No field tells a loss that has happened already from that of a further host.
    assert.match(safety.result.safety?.sentence ?? '', /nothing else.*no replica/);
    for (const host of [1, 2, 3]) assertNear(run(fail('0 s', 'a1', `b${host}`), files).end, pair, 0.5);
    assert.ok(run(fail('0 s', 'a1', 'b1', 'c1'), files).lost > 0);
  });
});
