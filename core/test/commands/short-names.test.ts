import { strict as assert } from 'node:assert';
import { starterTopology } from '#core/generate/new/files';
import { type InputFile, type Outcome, simulate, survive, why } from '#core/index';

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
    tier?: string,
  ])[] = [
    ['simulate --fail', (fail) => resultOf(simulate([manifest], { fail })).outcome, domains],
    ['why --fail', (fail) => resultOf(why([manifest], { fail })).outcome, domains, ' @all'],
    ['fail in a scenario', inScenario, domains, ' @all'],
    ['survive --require', (require) => resultOf(survive([manifest], { require })).outcome, ['zone', zoneKey]],
    [
      'objectives.survive',
      (level) => resultOf(survive(withPlan(`objectives: { survive: ${level} }`))).outcome,
      ['zone', zoneKey],
    ],
  ];
  for (const [what, ask, spellings, tier = ''] of rows) {
    it(`${what}: ${spellings.join(' = ')}${tier}`, () => {
      const [full, ...others] = spellings.map(ask).reverse();
      for (const answer of others) assert.deepEqual(answer, full);
    });
  }
});
