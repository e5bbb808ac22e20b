import { strict as assert } from 'node:assert';
import { simulateScenario } from '#core/commands/simulate';
import { formatOutcome } from '#core/model/results/outcome';
import { screenOf } from './screen';

const servers = '[{ host: a1 }, { host: a2 }, { host: a3 }]';
const topology = `# regionwise: version=v8.5.0\npd_servers: ${servers}\ntidb_servers: ${servers}\ntikv_servers: ${servers}\n`;
const plan = 'observed: { storeUsed: 6 GB, regions: 120 }\nhardware: { tikv: { disk: 1 TB } }\n';

function simulated(events: readonly string[], expect = '', goal = '') {
  const answer = simulateScenario(
    [
      { path: 'a.yaml', text: topology },
      { path: 'a.plan.yaml', text: plan + goal },
      { path: 's.yaml', text: `topology: a.yaml\nevents: [${events.join(', ')}]\nexpect: [${expect}]\n` },
    ],
    { scenario: 's.yaml', language: 'en' },
  );
  assert.ok(answer.ok);
  return { result: answer.result, summary: screenOf(answer.result) };
}

const slow = (host: string, factor = 1000) =>
  `{ at: 0 s, fail: "store=${host}:20160", how: { slowDisk: { factor: ${factor} } } }`;
const heal = (host: string) => `{ at: 5 min, heal: "store=${host}:20160" }`;
const two = [slow('a1'), slow('a2')];

describe('a slow disk is not called downtime', () => {
  const rows: readonly (readonly [what: string, run: Parameters<typeof simulated>, headline: RegExp])[] = [
    ['PD evicts the leaders', [[slow('a1')]], /^✓ Writes are slow for about \d+ s, and at most /],
    ['a write takes 3 × 5 ms', [[slow('a1', 3)]], /^✓ No write waits over a second$/],
    // With two of three voters slow, every write waits. A fifth of the requests are writes by default.
    ['two disks stay slow', [two], /^✕ Writes stay slow until you act, and 20 % of the requests wait$/],
    ['two disks recover', [[...two, heal('a1'), heal('a2')]], /^▲ Writes are slow until the disks recover$/],
    [
      'an expectation is missed',
      [[slow('a1')], '{ downtime: "< 1 s" }'],
      /^✕ Writes are slow for up to .* \(expected < 1 s\)$/,
    ],
    [
      'the goal is missed',
      [[slow('a1')], '', 'objectives: { rto: 1 s }\n'],
      /^✕ Writes are slow for up to .*, which misses your goal of 1 s$/,
    ],
  ];
  for (const [what, run, headline] of rows)
    it(`if ${what}`, () => {
      const { result, summary } = simulated(...run);
      assert.match(formatOutcome(result.outcome), headline);
      assert.equal(summary.figures[0]?.label, 'Slow writes');
      const texts = JSON.stringify([
        [...summary.figures, ...summary.reason, ...summary.why].map(({ label, text, note }) => [
          label,
          text,
          note,
        ]),
        result.steps,
        result.verdict.sentence,
      ]);
      assert.doesNotMatch(texts, /downtime|service (returns|is)|(requests|writes|or) fail/i);
    });

  it('unless a store also crashes', () => {
    const { summary } = simulated([slow('a1'), '{ at: 5 min, fail: "store=a2:20160" }']);
    assert.equal(summary.figures[0]?.label, 'Downtime');
  });
});
