import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { survive } from '#core/index';
import { formatOutcome } from '#core/model/results/outcome';

/** A sample, and what stands above its stores. */
const rows: Readonly<Record<string, string>> = {
  'three-zones': '✓ Survives the loss of any one zone',
  isolation: '? Probably survives the loss of any one zone',
  'pd-majority': '✕ Losing zone z1 can stop the cluster',
};

describe('the headline of a cluster', () => {
  for (const [sample, expected] of Object.entries(rows)) {
    it(`${sample}: ${expected}`, () => {
      const folder = `samples/${sample}`;
      const files = readdirSync(folder)
        .filter((name) => /\.(?:yaml|json|sql)$/.test(name))
        .map((name) => ({ path: name, text: readFileSync(`${folder}/${name}`, 'utf8') }));
      const answer = survive(files, { language: 'en' });
      assert.ok(answer.ok);
      assert.equal(formatOutcome(answer.result.outcome), expected);
    });
  }
});
