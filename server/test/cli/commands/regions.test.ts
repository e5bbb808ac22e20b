import { strict as assert } from 'node:assert';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { width } from '#core/model';
import { zoned } from '../../../../core/test/cluster-of';
import { runInProcess } from '../in-process';

describe('simulate --regions in a terminal', () => {
  for (const [name, text, language] of [
    ['short names', zoned(3, 3), 'en'],
    ['Chinese', zoned(3, 3), 'zh-cn'],
    ['long host labels', zoned(3, 3).replaceAll(' }', `${'x'.repeat(80)} }`), 'en'],
    ['long zone labels', zoned(3, 3).replaceAll(', host: z', `${'y'.repeat(80)}, host: z`), 'en'],
  ] as const)
    it(`aligns the table within the screen, with ${name}`, async () => {
      const cwd = mkdtempSync(join(tmpdir(), 'regionwise-regions-'));
      writeFileSync(join(cwd, 'topology.yaml'), text);
      const args = `simulate . --fail 10.0.2.2 --until 1min --regions --lang ${language}`.split(' ');
      const { out } = await runInProcess({ args, cwd, env: {} });
      rmSync(cwd, { recursive: true });
      const lines = out.split('\n').filter((line) => line.includes('│'));
      // Two lines are the head, and one store's failure has three fates.
      assert.equal(lines.length, 5);
      assert.equal(new Set(lines.map((line) => line.split('│').slice(0, -1).map(width).join())).size, 1);
      assert.ok(lines.every((line) => width(line) <= 100));
    });
});

describe('simulate --format markdown', () => {
  const pageOf = async (line: string) => {
    const args = `simulate ${line} --format markdown`.split(' ');
    return (await runInProcess({ args, cwd: process.cwd(), env: {} })).out;
  };

  it('has the reason, every step of a recovery, and with --regions the examples', async () => {
    const out = await pageOf('samples/one-letter --fail zone=z1 --until 1min --regions');
    assert.match(
      out,
      /^\*\*✕ .* offline\.\*\*\n\nWithout zone z1, .*\n- Downtime: .*\*\*If this happens\*\*/s,
    );
    assert.match(out, /```sh\n[^`]*remove-failed-stores.*ADMIN CHECK TABLE/s);
    assert.match(out, /<summary>Example Regions.*\| [^|]*lose the majority \|/s);
    assert.doesNotMatch(out, /--all|│/);
  });

  it('has the expectations of a scenario, and no examples unless asked', async () => {
    const out = await pageOf('samples/scenarios/zone-outage.scenario.yaml');
    assert.match(out, /Every expectation of the scenario is met.*- ✓ repair\.bytes = 0/s);
    assert.doesNotMatch(out, /Example Regions/);
  });
});
