import { strict as assert } from 'node:assert';
import type { ImportResult } from '#core/model/results/import-result';
import { composeScreen } from '#core/present/screen';
import { importSummary } from '#core/present/summaries/import';

const five = ['a', 'b', 'c', 'd', 'e'];
const empty: ImportResult = {
  schema: 'regionwise/import/1',
  outcome: { status: 'ok', headline: 'Imported 3 TiKV', conditions: [] },
  ...{ files: ['out/topology.yaml'], nodes: [], tables: [], measured: [], missing: [], warnings: [] },
};

describe('the first screen of import', () => {
  for (const [situation, fields, reason, counts] of [
    ['nothing is missing', {}, /was understood\.$/, [0, 0, 0]],
    ['it has warnings', { warnings: five }, /5 warnings/, [0, 0, 0]],
    [
      'facts are missing',
      { missing: five.map((what) => ({ what, how: '', command: '' })) },
      /5 facts/,
      [5, 0, 0],
    ],
    ['it has notes', { notes: five }, /was understood/, [0, 5, 0]],
    // The changes have a title.
    ['values changed', { changes: five.map((key) => ({ key, after: '1' })) }, /was understood/, [0, 0, 6]],
  ] as const)
    it(`has a reason and leaves nothing out if ${situation}`, () => {
      const screen = composeScreen(importSummary({ ...empty, ...fields }, 'en', true), 'en', 'first');
      assert.match(screen.reason[0]?.text ?? '', reason);
      assert.deepEqual([screen.also.length, screen.assumed.length, screen.diff.length], counts);
      assert.equal(screen.footer, undefined);
    });
});
