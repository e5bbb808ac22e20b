import { strict as assert } from 'node:assert';
import type { Language } from '#core/base/messages/message';
import { analyse } from '#core/check/analyse';
import { simulate, simulateScenario } from '#core/commands/simulate';
import { outcomesOf } from '#core/editor/outcomes/outcomes';
import { formatOutcome } from '#core/model/results/outcome';
import { lastingErrors } from '#core/model/results/simulation/lasting';
import { screenOf } from './screen';

const zones = [1, 2, 3];
const list = (entry: (zone: number) => string) => zones.map(entry).join('');
const store = (zone: number, host: string) =>
  `  - { host: ${host}${zone}, config: { server.labels: { zone: z${zone}, host: ${host === 'a' ? `h${zone}` : 'twin'} } } }\n`;

/** Two stores in each zone: `h1` to `h3`, and three that are all called `twin`. */
const topology = `server_configs: { pd: { replication.location-labels: [zone, host], replication.isolation-level: zone } }
pd_servers:\n${list((zone) => `  - { host: a${zone}, name: pd${zone} }\n`)}tidb_servers: [{ host: b1 }, { host: b2 }]
tikv_servers:\n${list((zone) => store(zone, 'a') + store(zone, 'b'))}`;

function simulated(events: string, expect = '', language: Language = 'en', text = topology) {
  const files = [
    { path: 'a.yaml', text },
    {
      path: 'a.plan.yaml',
      text: 'observed: { storeUsed: 6 GB, regions: 120 }\nhardware: { tikv: { disk: 1 TB } }\n',
    },
    { path: 's.yaml', text: `topology: a.yaml\nevents: [${events}]\nexpect: [${expect}]\nuntil: 25 min\n` },
  ];
  const answer = simulateScenario(files, { scenario: 's.yaml', language });
  assert.ok(answer.ok);
  const screen = screenOf(answer.result, 'first', language);
  return { result: answer.result, explanation: screen.reason[0]?.text, ...screen };
}

const fail = (parts: string, at = '0 s', how = 'crash') => `{ at: ${at}, fail: "${parts}", how: ${how} }`;

describe('the answer to a failure describes its worst lasting state', () => {
  const rows: readonly (readonly [events: string, headline: string, explanation?: string])[] = [
    [
      fail('zone=z2,zone=z3/host=twin', '0 s', 'power'),
      '✕ Half of the data is offline',
      'Without zone z2 and host twin (z3), the offline Regions lack two of their three replicas. Nothing is lost as long as one of them can start again.',
    ],
    [
      `${fail('zone=z3')}, ${fail('store=a1:20160', '2 min')}, { at: 22 min, heal: zone=z3 }`,
      '✕ Half of the data is offline for 21 min',
      'Without zone z3 and store a1:20160, the offline Regions lack two of their three replicas. Nothing is lost as long as zone z3 can start again.',
    ],
    [
      fail('store=a1:20160,store=a2:20160,store=b2:20160', '0 s', 'power'),
      '✕ Half of the data is offline',
      'Without store a1:20160, store a2:20160 and store b2:20160, the offline Regions lack two of their three replicas. Nothing is lost as long as the failed stores can start again.',
    ],
    [
      fail('pd=pd1,pd=pd2'),
      '✕ All data is offline, because PD has no majority',
      'Without pd1 and pd2, PD has one of its three members, and gives out no timestamps.',
    ],
    [
      fail('tidb=b1:4000,tidb=b2:4000'),
      '✕ All queries fail, because no TiDB is left',
      'Without tidb b1:4000 and tidb b2:4000, no TiDB server takes connections.',
    ],
  ];
  for (const [events, ...wanted] of rows)
    it(wanted.join(' '), () => {
      const { result, outcome, explanation, figures, why } = simulated(events);
      assert.deepEqual([formatOutcome(outcome), explanation], wanted);
      const share = result.outage?.share ?? 0;
      assert.ok(Math.abs((lastingErrors(result.client.errors)?.share ?? 0) - share) < 0.001);
      const requests = figures[0]?.note ?? why.find(({ id }) => id === 'downtime')?.text;
      assert.ok(requests?.startsWith(`${Math.round(share * 100)} % of the requests`));
    });

  for (const [how, sentence, loss, step] of [
    ['crash', /only an unsafe recovery or a backup/, 'possibly the last writes', /^If the disks are intact/],
    ['power', /one of them can start again/, 'none, if the stores come back', /^Bring back/],
    ['partition', /the stores keep their data/, 'none, if the stores come back', /^Restore the network/],
  ] as const)
    it(`follows the kind of failure: ${how}`, () => {
      const { explanation, figures, todo } = simulated(fail('store=b2:20160,store=b3:20160', '0 s', how));
      assert.match(explanation ?? '', sentence);
      assert.equal(figures[1]?.text, loss);
      assert.match(todo[0]?.text ?? '', step);
    });

  for (const [proxies, later, downtime, status] of [
    ['{ host: x }', '', 'until you act', 'warning'],
    ['{ host: x }', '{ at: 5 min, heal: machine=x }', '5 min', 'warning'],
    ['{ host: x }, { host: y }', '', 'none', 'ok'],
  ])
    it(`gives the downtime “${downtime}” if x fails among the TiProxy ${proxies}`, () => {
      const text = `${topology}tiproxy_servers: [${proxies}]\n`;
      const { result, figures } = simulated(`${fail('machine=x')}, ${later}`, '', 'en', text);
      assert.deepEqual(
        [figures[0]?.text, result.outcome.status, result.verdict.ok],
        [downtime, status, true],
      );
    });

  const unisolated = topology.replace(', replication.isolation-level: zone', '');
  for (const [right, wrong, parts, blamed] of [
    ['location-labels', 'location-label', 'zone=z3', 'config/unknown-key 0'],
    [
      'replication.location-labels: [zone, host]',
      'log.level: info',
      'zone=z3',
      'labels/missing-location-labels 7',
    ],
    // Two stores of different zones break quorums with the right key too.
    ['location-labels', 'location-label', 'store=b2:20160,store=b3:20160', undefined],
  ] as const)
    it(`blames ${blamed ?? 'no line'} if ${parts} fails with ${wrong}`, () => {
      const { mistake } = simulated(fail(parts), '', 'en', unisolated.replace(right, wrong)).result;
      assert.equal(mistake && `${mistake.code} ${mistake.line}`, blamed);
    });

  it('shows each of four equal survivors with a quarter of the leaders', () => {
    const { result } = simulated(fail('zone=z3'));
    const [cluster] = analyse([{ path: 'a.yaml', text: topology }], { language: 'en' }).clusters;
    const step = result.steps.findIndex(({ kind }) => kind === 'leaders');
    const texts = outcomesOf(result, cluster?.instances ?? [], 'en', step).map(({ text }) => text);
    assert.deepEqual(
      texts.filter((text) => text.includes('leaders')),
      Array(4).fill('↑ leaders 17 % → 25 %'),
    );
  });

  it('marks the store whose Regions all lack a quorum', () => {
    const { result } = simulated(fail('zone=z2,store=b3:20160'));
    const [cluster] = analyse([{ path: 'a.yaml', text: topology }], {
      language: 'en',
      withoutRules: true,
    }).clusters;
    const marks = outcomesOf(result, cluster?.instances ?? [], 'en').filter(
      ({ state }) => state === 'failed',
    );
    assert.deepEqual(Object.fromEntries(marks.map(({ id, text }) => [id, text])), {
      'a2:2379': '✕ down',
      'b2:4000': '✕ down',
      'a2:20160': '✕ down',
      'b2:20160': '✕ down',
      'b3:20160': '✕ down · data offline',
    });
  });

  for (const [expect, headline] of [
    ['{ degraded: "< 10 %" }', '50 % of the Regions lack a replica (expected < 10 %)'],
    ['{ repair.endsMs: "< 5 min" }', 'The repair is never done (expected < 5 min)'],
  ] as const)
    it(`says what happened in place of ${expect}`, () => {
      assert.equal(simulated(fail('store=b3:20160'), expect).outcome.headline, headline);
    });

  it('hides the selector in the text, and keeps it in the JSON', () => {
    const { result, todo: _, ...summary } = simulated(fail('zone=z3/host=h3'), '', 'zh-cn');
    assert.doesNotMatch(JSON.stringify(summary), /(zone|host)=/);
    assert.deepEqual([result.events[0]?.subject, result.events[0]?.name], ['zone=z3/host=h3', 'h3']);
  });

  it('has a figure for TiFlash if the cluster has TiFlash', () => {
    const text = `${topology}tiflash_servers: [{ host: f1 }, { host: f2 }]\n`;
    const figure = (parts: string) => simulated(fail(parts), '', 'en', text).figures[3]?.text;
    assert.deepEqual(['machine=f1', 'machine=f1,machine=f2'].map(figure), ['queries go on', 'queries fail']);
  });
});

describe('the copies of a store that was down before', () => {
  const rows = [
    [3, 'waits until'],
    [4, 'not started'],
  ] as const;
  for (const [count, repair] of rows)
    it(`count in the repair when only TiDB fails: ${repair} with ${count} stores`, () => {
      const ids = [1, 2, 3, 4].slice(0, count);
      const stores = ids.map((id) => ({
        store: { id, address: `s${id}:20160`, state_name: id === 1 ? 'Disconnected' : 'Up' },
        status: { capacity: '100GiB', available: '98GiB' },
      }));
      const hosts = ids.map((id) => `{ host: s${id} }`).join(', ');
      const files = [
        {
          path: 'a.yaml',
          text: `pd_servers: [{ host: p }]\ntidb_servers: [{ host: d1 }, { host: d2 }]\ntikv_servers: [${hosts}]\n`,
        },
        { path: 'state/store.json', text: JSON.stringify({ count, stores }), state: true as const },
      ];
      const answer = simulate(files, {
        fail: 'machine=d1',
        untilMs: count === 3 ? 3_600_000 : 60_000,
        language: 'en',
        seed: 1,
      });
      assert.ok(answer.ok);
      const {
        figures: [, , figure],
        why: [downtime],
      } = screenOf(answer.result);
      assert.ok(figure?.text.startsWith(repair), figure?.text);
      assert.match(downtime?.text ?? '', /^50 % of the requests/, 'its leaders have moved already');
    });
});
