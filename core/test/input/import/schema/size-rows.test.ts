import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { readTableSizes } from '#core/input/import/schema/sizes';

/** The names of the tables, and the warnings or the problem. Rows are separated by `;`. */
function outcomeOf(header: string, text: string): [names: string, notes: string] {
  const columns = header.split(',');
  const read = readTableSizes(
    text.split(';').map((row) => new Map(row.split(',').map((cell, at) => [columns[at] ?? '', cell.trim()]))),
  );
  assert.ok(read);
  if (!read.ok) return ['refused', render(read.problem, 'en')];
  const [{ tables = [], warnings = [] } = {}] = read.result;
  return [tables.map(({ name }) => name).join(' '), warnings.map((one) => render(one, 'en')).join('\n')];
}

function check(header: string, cases: readonly (readonly [string, string, string, RegExp?])[]): void {
  for (const [name, rows, names, note = /^$/] of cases) {
    it(`gives ${names} for ${name}`, () => {
      const [found, notes] = outcomeOf(header, rows);
      assert.equal(found, names);
      assert.match(notes, note);
    });
  }
}

describe('rows of sums among the sizes', () => {
  const shop = 's,a,10,100,1; s,b,20,200,2';
  const sum = /^Rows that are the sum of other rows are left out: [^\n]*$/;
  check('table_schema,table_name,table_rows,data_length,index_length', [
    ['a last row', `${shop}; ,Total,30,300,3`, 's.a s.b', /left out: Total\.$/],
    ['a first row', `合计,,30,300,3; ${shop}`, 's.a s.b', sum],
    ['a sum of one column', `${shop}; ,Grand total,,300,`, 's.a s.b', sum],
    ['any word without a schema', `${shop}; ,Gesamt,30,300,3`, 's.a s.b', sum],
    [
      'WITH ROLLUP',
      `${shop}; s,NULL,30,300,3; t,c,5,50,0; t,NULL,5,50,0; NULL,NULL,35,350,3`,
      's.a s.b t.c',
      /left out: s.NULL, t.NULL, NULL\.$/,
    ],
    ['subtotals', `${shop}; s,Subtotal,30,300,3; t,c,5,50,0; ,t total,5,50,0`, 's.a s.b t.c', sum],
    ['a sum with system tables', `mysql,user,1,10,0; ${shop}; ,Sum,31,310,3`, 's.a s.b', sum],
    ['a rounded sum', 's,a,1,123456789012,0; s,b,2,200000000000,0; s,both,3,3.23457E+11,0', 's.a s.b', sum],
    ['a sum of other rows', `${shop}; ,Total,90,900,9`, 's.a s.b', /name no table .* may be missing/],
    ['a heading', `${shop}; Archive,,,,`, 's.a s.b'],
    ['a table called total', `${shop}; s,total,7,70,0`, 's.a s.b s.total'],
    ['a large table called total', `${shop}; s,total,70,700,0`, 's.a s.b s.total', /counted as a table/],
    ['round figures that add up', `${shop}; s,order_total,30,300,3`, 's.a s.b s.order_total'],
    ['a copy of a table', 's,a,1234567,987654321,0; s,b,1,10,0; s,c,1234567,987654321,0', 's.a s.b s.c'],
    [
      'a row that was pasted twice',
      `${shop}; s,b,20,200,2`,
      's.a s.b',
      /same row for s.b. It is counted once/,
    ],
    ['partitions', `${shop}; s,b,21,210,2`, 's.a s.b', /several rows for s.b. They are added up/],
  ]);
});

describe('lengths that are not bytes', () => {
  check('table_name,table_rows,avg_row_length,data_length,index_length,engine', [
    ['MB', 'a,5000000,,954,120,; b,30,,0,0,', 'refused', /^DATA_LENGTH is not in bytes: the table a has 954/],
    ['KB of long rows', 'a,5000000,,9765625,0,', 'a', /^DATA_LENGTH of the table a is only/],
    ['KB beside a mean in bytes', 'a,5000,20480,100000,0,', 'a', /^DATA_LENGTH of the table a is only/],
    ['GB that are rounded to 0', 'a,500000,,0,0,', 'a', /Check that the column is in bytes/],
    ['indexes in MB', 'a,5000000,,999997440,120,', 'a', /^INDEX_LENGTH/],
    ['one stale table', 'a,5000000,,999997440,0,; b,90000,,32768,0,', 'a b', /the table b .* ANALYZE/],
    ['narrow rows', 'a,5000000,8,40000000,1024,MyISAM', 'a'],
    ['an archive', 'a,5000000,,90000,0,ARCHIVE', 'a', /^The sizes of compressed tables/],
  ]);
});
