import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import { verdict } from '#server/lsp/work/verdict';
import { threeZones } from '../../../../core/test/three-zones';

describe('the lens on capacity, while the zones are only guessed', () => {
  // Two of three zones have 8 TB. They can take 2 TB, but not the 8 TB of next year.
  for (const [workload, title] of [
    ['sizeOnDisk: 2 TB', '? Locations unconfirmed'],
    ['sizeOnDisk: 4 TB, growth: 100 %', '? Capacity is at risk'],
  ])
    it(`can be shortened to “${title}” with ${workload}`, () => {
      const files = threeZones(`workload: { ${workload}, qps: 1k }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }
objectives: { survive: zone }`).map(({ path, text }) => ({ path, text: text.replace(/^hosts:.*/ms, '') }));
      const language = 'en';
      const answer = toEnd(
        verdict(analyse(files, { language }), { path: 'topology.yaml', language, cluster: 0 }),
      );
      assert.equal(answer?.other?.titles.at(-1), title);
    });
});
