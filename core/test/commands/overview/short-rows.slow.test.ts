import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { toEnd } from '#core/base/steps';
import { listClusters } from '#core/commands/overview/list';
import { workingOut, workingOutRow } from '#core/commands/overview/row';
import { survive } from '#core/commands/survive';
import { survivalOf } from '#core/present/summaries/overview/survival';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { questions, tightRepair } from '../../answers/agreement/drawn';

const language = 'en';

describe('a row of overview, which computes only what it shows,', () => {
  it('equals the row of the whole screen, and survives what the full answer of survive does', () =>
    fc.assert(
      fc.property(questions, ({ files }) => {
        const listed = listClusters(files, { language });
        const [cluster] = listed.ok ? listed.result : [];
        assert.ok(cluster);
        const short = toEnd(workingOutRow(cluster));
        const { row, orders } = toEnd(workingOut(cluster, 'screen'));
        assert.deepEqual({ row: short.row, orders: short.orders }, { row, orders });
        const full = survive(files, { language });
        assert.ok(full.ok);
        const { survives, survival } = short.row;
        assert.deepEqual({ survives, survival }, survivalOf(full.result, language));
      }),
      { ...costlyRuns(150, 2), examples: [[tightRepair]] },
    ));
});
