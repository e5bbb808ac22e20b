import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { change } from '#core/index';
import { inputFiles } from './written';

const sample = readFileSync('samples/disaggregated/topology.yaml', 'utf8');
const computeNode = (host: string) =>
  `  - { host: ${host}, config: { flash.disaggregated_mode: tiflash_compute, storage.main.dir: [/data1/tiflash], storage.remote.cache.dir: /cache, storage.remote.cache.capacity: 800000000000 } }\n`;

/** Adds a second Compute Node to the sample, and then the new ones. At 70 % each, one alone would need 140 %. */
const files = (cores: number, added: readonly string[]) =>
  inputFiles({
    'topology.yaml': sample.replace(
      'tiflash_servers:\n',
      `$&${['10.7.0.42', ...added].map(computeNode).join('')}`,
    ),
    'topology.plan.yaml': `observed: { tiflashCpu: 70 % }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }
hosts: { 10.7.0.41: { cpu: ${cores} } }
`,
  });

describe('the load while a Compute Node stops for more cores', () => {
  for (const [added, isRisk] of [
    [[], true],
    [['10.7.0.51', '10.7.0.52'], false],
  ] as const)
    it(`is ${isRisk ? 'a' : 'no'} risk after ${added.length} more have joined`, () => {
      const planned = change(files(16, []), files(32, added));
      assert.ok(planned.ok && planned.result.ok);
      assert.equal(/TiFlash .*\b140 %/.test(planned.result.risks.join()), isRisk);
    });
});
