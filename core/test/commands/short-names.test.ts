import { strict as assert } from 'node:assert';
import { starterTopology } from '#core/generate/new/files';
import { check, type InputFile, type Outcome, simulate, survive, why } from '#core/index';
import { size } from '../lazy-size/library';

const zones = ['us-east-1a', 'us-east-1b', 'us-east-1c'];
const zoneKey = 'topology.kubernetes.io/zone';
const wishes = { platform: 'kubernetes', survive: 'zone', machines: { count: 9 }, data: '500 GB' } as const;
const manifest = {
  path: 'a.yaml',
  text: starterTopology({ ...wishes, zones: { count: 3, given: zones } }, 'a.yaml', 'en'),
};

const withPlan = (text: string): InputFile[] => [manifest, { path: 'a.plan.yaml', text }];

function resultOf<Result>(outcome: Outcome<Result>): Result {
  assert.ok(outcome.ok, outcome.ok ? '' : outcome.problem);
  return outcome.result;
}

/** Each question is asked as people type it, and in full. */
describe('what people type', () => {
  const inScenario = (fail: string) => {
    const text = `topology: a.yaml\nevents: [{ at: 0 s, fail: ${fail} }, { at: 1 min, heal: ${zones[0]} }]\n`;
    const files = [manifest, { path: 'a.scenario.yaml', text }];
    return resultOf(simulate(files, { scenario: 'a.scenario.yaml' })).client;
  };
  const domains = ['us-east-1a', 'zone=us-east-1a', `${zoneKey}=us-east-1a`];
  const rows: readonly (readonly [
    what: string,
    ask: (typed: string) => unknown,
    spellings: readonly string[],
  ])[] = [
    ['simulate --fail', (fail) => resultOf(simulate([manifest], { fail })).outcome, domains],
    ['why --fail', (fail) => resultOf(why([manifest], { fail })).outcome, domains],
    ['fail in a scenario', inScenario, domains],
    ['survive --require', (require) => resultOf(survive([manifest], { require })).outcome, ['zone', zoneKey]],
    [
      'objectives.survive',
      (level) => resultOf(survive(withPlan(`objectives: { survive: ${level} }`))).outcome,
      ['zone', zoneKey],
    ],
    [
      'workload.qps',
      (qps) => resultOf(size(withPlan(`workload: { qps: ${qps} }`))).needs,
      ['40k', '4万', '40000'],
    ],
    [
      'the check of workload.qps',
      (qps) => resultOf(check(withPlan(`workload: { qps: ${qps} }`))).summary,
      ['1.5M', '1500000'],
    ],
  ];
  for (const [what, ask, spellings] of rows) {
    it(`${what}: ${spellings.join(' = ')}`, () => {
      const [full, ...others] = spellings.map(ask).reverse();
      for (const answer of others) assert.deepEqual(answer, full);
    });
  }
});
