import { strict as assert } from 'node:assert';
import { printDuration } from '#core/base/units/print';
import { simulate } from '#core/index';
import type { SimulateResult } from '#core/model/results/results';
import { zoned } from '../../cluster-of';

function simulated(events: readonly string[], expect = ''): SimulateResult {
  const texts = {
    'topology.yaml': zoned(3, 3),
    'topology.plan.yaml': 'hardware: { tikv: { disk: 100 GB } }\nobjectives: { rto: 1 min }\n',
    'a.scenario.yaml': `topology: topology.yaml\nstate: { fill: 30 %, regions: 900 }
events: [${events.map((event) => `{ at: ${event} }`)}]\nexpect: [${expect}]\n`,
  };
  const files = Object.entries(texts).map(([path, text]) => ({ path, text }));
  const answer = simulate(files, { scenario: 'a.scenario.yaml' });
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  return answer.result;
}

const fail = (host: string) => `fail: host=${host}, how: power`;

describe('the two times of a recovery', () => {
  it('have different names, and `downtime` is the time that objectives.rto limits', () => {
    const { expect, verdict } = simulated(
      [`0 s, ${fail('z1h2')}`],
      '{ rto: "< 25 s" }, { downtime: "< 25 s" }',
    );
    assert.deepEqual(
      expect.map(({ text, title, ok }) => [text, title, ok]),
      [
        ['rto < 25 s', 'time without a leader < 25 s', true],
        ['downtime < 25 s', 'downtime < 25 s', false],
      ],
    );
    assert.equal(expect[1]?.got, verdict.objectives[0]?.got);
  });

  for (const [name, hosts, ok] of [
    ['is over by then', ['z1h2'], true],
    ['lasts', ['z1h2', 'z2h2'], false],
  ] as const) {
    it(`\`downtime\` from 5 min on, with an interruption that ${name}`, () => {
      const events = hosts.map((host) => `0 s, ${fail(host)}`);
      assert.equal(simulated(events, '{ downtime: "= 0 s", from: 5 min }').expect[0]?.ok, ok);
    });
  }
});

describe('the times in the verdict', () => {
  it('all count from the first event', () => {
    const { verdict, operations } = simulated([
      '0 s, do: set, config: { store-limit: 20 }',
      `5 min, ${fail('z1h2')}`,
      '20 min, heal: host=z1h2',
      '40 min, do: restart',
    ]);
    assert.match(verdict.sentence, /back after 20 min\b/);
    for (const time of [printDuration(operations[1]?.endsMs ?? 0).text, '40 min'])
      assert.ok(verdict.sentence.includes(`after ${time}.`), verdict.sentence);
  });
});

describe('the cause of an outage', () => {
  const restart = (store: string) => `do: restart, store: "${store}:20160"`;
  const crash = (store: string) => `fail: "store=${store}:20160"`;
  for (const [name, events, isRestart, isFailure] of [
    ['a failure, then a restart in another zone', [crash('10.0.1.2'), restart('10.0.2.2')], true, false],
    ['a restart, then a failure in another zone', [restart('10.0.2.2'), crash('10.0.1.2')], true, false],
    ['both in one zone', [crash('10.0.1.2'), restart('10.0.1.3')], false, false],
    ['two failures', [crash('10.0.1.2'), crash('10.0.2.2')], false, true],
  ] as const) {
    it(name, () => {
      const { verdict, outage } = simulated([`0 s, ${events[0]}`, `15 s, ${events[1]}`]);
      const { sentence, cause = '' } = verdict;
      assert.equal(cause !== '', isRestart, sentence);
      assert.ok(sentence.includes(cause));
      assert.equal(outage?.toMs === null, isFailure, sentence);
    });
  }
});
