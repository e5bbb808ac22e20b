import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { simulateScenario } from '#core/commands/simulate';
import type { SimulateResult } from '#core/model/results/results';
import { zoned } from '../../cluster-of';

/** Simulates events on 30 Regions. By default, each of three zones has one machine with PD, TiDB and TiKV. */
export function play(
  events: readonly string[],
  { topology = zoned(3, 1), plan = '', until = '5 min' } = {},
): SimulateResult {
  const scenario = `topology: a.yaml
state: { fill: 3 %, regions: 30 }
events: [${events.map((event) => `{ at: ${event} }`).join(', ')}]
until: ${until}
`;
  const files = [
    { path: 'a.yaml', text: topology },
    { path: 'a.plan.yaml', text: `hardware: { tikv: { disk: 100 GB } }\n${plan}\n` },
    { path: 'a.scenario.yaml', text: scenario },
  ];
  const played = simulateScenario(files, { scenario: 'a.scenario.yaml', language: 'en' });
  if (!played.ok) assert.fail(render(played.problem, 'en'));
  return played.result;
}
