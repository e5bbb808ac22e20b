import { strict as assert } from 'node:assert';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInProcess } from '../in-process';

describe('design --choose', () => {
  // At 1,000 QPS, the recommended design has the margin for heavier queries already.
  for (const name of ['recommended', 'cpu-margin'])
    it(`writes the recommended design for ${name}${name === 'recommended' ? '' : ' @all'}`, async () => {
      const cwd = mkdtempSync(join(tmpdir(), 'regionwise-choose-'));
      try {
        let out = '';
        const args = `design --data 796GB --qps 1k --choose ${name} --output out --format json`.split(' ');
        const onOut = (text: string) => {
          out += text;
        };
        await runInProcess({ args, cwd, env: { LC_ALL: 'C' }, onOut });
        const { recommended, designs } = JSON.parse(out);
        const [cheapest, best] = [designs[0].nodes[0].each, designs[1].nodes[0].each];
        assert.equal(recommended, 'recommended');
        assert.notDeepEqual(cheapest, best);
        const plan = readFileSync(join(cwd, 'out/topology.plan.yaml'), 'utf8');
        assert.match(plan, new RegExp(`tikv: \\{ cpu: ${best.cores}, .*disk: ${best.diskBytes / 1e12} TB`));
      } finally {
        rmSync(cwd, { recursive: true });
      }
    });
});
