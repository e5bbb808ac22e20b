import { strict as assert } from 'node:assert';
import { simulateScenario } from '#core/commands/simulate';
import type { SimulateResult } from '#core/model/results/results';
import { screenOf } from '../../answers/simulate/screen';

const servers = '[{ host: a1 }, { host: a2 }, { host: a3 }]';
const plan = 'observed: { storeUsed: 6 GB, regions: 120 }\nhardware: { tikv: { disk: 1 TB } }\n';

function simulated(scenario: string, { goal = '', version = 'v8.5.0' } = {}): SimulateResult {
  const topology = `# regionwise: version=${version}\npd_servers: ${servers}\ntidb_servers: ${servers}\ntikv_servers: ${servers}\n`;
  const files = [
    { path: 'a.yaml', text: topology },
    { path: 'a.plan.yaml', text: plan + goal },
    { path: 's.yaml', text: `topology: a.yaml\n${scenario}\n` },
  ];
  const answer = simulateScenario(files, { scenario: 's.yaml', language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

const failing = (parts: string) => `events: [{ at: 0 s, fail: "${parts}" }]`;
const [oneStore, twoStores] = [failing('store=a1:20160'), failing('store=a1:20160,store=a2:20160')];

describe('the statements of simulate', () => {
  const rows = [
    ['a store fails', oneStore, '', 'survival | downtime repair | If this happens: next'],
    ['the goal is missed', oneStore, 'objectives: { rto: 1 s }', 'downtime | repair | If this happens: next'],
    ['two stores fail', twoStores, '', 'outage |  | If this happens: next recovery'],
    ['two PD fail', failing('pd=a1:2379,pd=a2:2379'), '', 'outage |  | If this happens: next pd-recovery'],
    [
      'an expectation is met',
      `${failing('tidb=a1:4000')}\nexpect: [{ lost: "= 0" }]`,
      '',
      'survival expectations | downtime | ',
    ],
    [
      'a scale-in is refused',
      'events: [{ at: 0 s, do: scaleIn, store: "a1:20160" }]',
      '',
      'blocked-operation |  | To do: prevent',
    ],
  ] as const;
  for (const [name, scenario, goal, wanted] of rows)
    it(`if ${name}`, () => {
      const { reason, why, todo, titled } = screenOf(simulated(scenario, { goal }));
      const [reasons, causes, actions] = [reason, why, todo].map((lines) =>
        lines.map(({ id }) => id).join(' '),
      );
      const title = titled.find(({ part }) => part === 'todo')?.title;
      assert.equal(`${reasons} | ${causes} | ${title ? `${title}: ${actions}` : ''}`, wanted);
    });

  it('never show a part of a recovery, which would leave the stores stopped', () => {
    const result = simulated(twoStores, { version: 'v5.4.0' });
    const texts = (extent: 'first' | 'all') => screenOf(result, extent).todo.map(({ text }) => text);
    assert.match(
      texts('first').join('\n'),
      /^If the disks are intact.*\n.*unsafe recovery.*--all has the commands\.$/,
    );
    assert.match(texts('all').join('\n'), /stop all other TiKV.*\n.*\nStart the stores again/);
    assert.equal(texts('all').length, result.verdict.next.length);
  });

  it('reach another thread with the result', () => {
    const result = simulated(oneStore);
    assert.deepEqual(screenOf(JSON.parse(JSON.stringify(result))), screenOf(result));
  });
});
