import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { headline } from '#core/model/results/headline';
import { survive } from '#core/service/analysis/survive';

/** A sample, and what stands above its stores. */
const rows: Readonly<Record<string, string>> = {
  'three-zones': '✓ any one zone may fail',
  kubernetes: '✓ any one Pod may fail',
  isolation: '✓ any one host may fail · ? whether a zone may fail is not known',
  'pd-majority': '✓ any one host may fail · ✕ z1 stops everything',
  'six-stores': '✓ any one store may fail · ✕ any of 3 machines takes 20 % of the data offline',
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
      assert.equal(headline(answer.result, 'en'), expected);
    });
  }
});
