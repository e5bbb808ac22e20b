import { strict as assert } from 'node:assert';
import type { Summary, Table } from '#core/present';
import { repairPriceNotes } from '#core/present/summaries/parts';
import { summaryText } from '#server/cli/output/summary-text';
import { createStyle } from '#server/cli/style';
import type { Terminal } from '#server/cli/terminal';

const style = createStyle('never', { env: {}, interactive: false } as Terminal);

const tableOf = (title: string, count: number): Table => ({
  columns: [{ title, align: 'left' }],
  rows: Array.from({ length: count }, (_, row) => [`row ${row}`]),
});

describe('the first screen of a long plan', () => {
  // Of 30 lines, the headline takes 2, the table of roles 14, the footer 2, the orders their count and 2, and the note 5.
  for (const [orders, showsNote] of [
    [5, true],
    [8, false],
  ] as const)
    it(`keeps the table of roles beside ${orders} orders`, () => {
      const summary: Summary = {
        outcome: { status: 'warning', headline: 'Add 3 TiKV', short: 'Add 3 TiKV' },
        subject: [],
        orders: tableOf('Order', orders),
        table: tableOf('Role', 12),
        figures: [],
        notes: repairPriceNotes({ repairPrice: 'repair '.repeat(65) }),
        next: [],
        sections: [],
      };
      const text = summaryText(summary, { style, language: 'en', all: false });
      assert.deepEqual([text.includes('Role'), text.includes('repair')], [true, showsNote]);
      assert.ok(text.trimEnd().split('\n').length <= 30);
    });
});
