import { strict as assert } from 'node:assert';
import type { ImportResult } from '#core/model/results/import-result';
import { composeScreen } from '#core/present/screen';
import { importSummary } from '#core/present/summaries/import';

const five = ['a', 'b', 'c', 'd', 'e'];
const fact = (what: string, command = '') => ({ what, how: '', command });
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
      { missing: five.map((what) => fact(what)) },
      /5 facts are missing, such as a\.$/,
      [5, 0, 0],
    ],
    ['one fact is missing', { missing: [fact('The QPS')] }, /but it lacks the QPS\.$/, [0, 0, 0]],
    [
      'an action measures one of two missing facts',
      { missing: [fact('The keys'), fact('The peak load', 'SHOW GLOBAL STATUS')] },
      /but it lacks the peak load, as well as the keys\.$/,
      [0, 0, 0],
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
