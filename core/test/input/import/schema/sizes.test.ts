import { strict as assert } from 'node:assert';
import { readTableSizes } from '#core/input/import/schema/sizes';

const read = (...rows: Record<string, string>[]) =>
  readTableSizes(rows.map((row) => new Map(Object.entries({ table_name: 't', ...row }))));

function partOf(...rows: Record<string, string>[]) {
  const sizes = read(...rows);
  assert.ok(sizes?.ok);
  return sizes.result[0] ?? {};
}

describe('readTableSizes', () => {
  for (const [text, rows] of [
    ['3,3471E+11', 334_710_000_000],
    ['3.3471e11', 334_710_000_000],
    ['1,234,567', 1_234_567],
    ['1.000', 1000],
    ['1.234.567,00', 1_234_567],
    ['1\u00a0234', 1234],
    ['412,0', 412],
  ] as const)
    it(`reads ${text}`, () => assert.equal(partOf({ table_rows: text }).tables?.[0]?.rows, rows));

  for (const text of ['-1', '12 GB', '1.5', '####', '1E+999'])
    it(`refuses ${text}`, () => assert.equal(read({ table_rows: text })?.ok, false));

  for (const [row, expected] of [
    [
      { data_length: '16384', index_length: '32768' },
      { dataBytes: 49_152, countedBy: 'innodb' },
    ],
    [
      { table_rows: '10', data_length: '4200' },
      { rows: 10, rowBytes: 420, dataBytes: 4200, countedBy: 'tidb' },
    ],
    [
      { tidb_row_id_sharding_info: 'PK_AUTO_RANDOM_BITS=5, RANGE BITS=54' },
      { primary: 'auto_random', clustered: true, countedBy: 'tidb' },
    ],
    [
      { tidb_row_id_sharding_info: 'SHARD_BITS=4' },
      { primary: 'shard_row_id', clustered: false, countedBy: 'tidb' },
    ],
    [
      { table_rows: '1', tidb_pk_type: 'NONCLUSTERED' },
      { rows: 1, clustered: false, countedBy: 'tidb' },
    ],
    [{ tidb_pk_type: 'CLUSTERED' }, { clustered: true, countedBy: 'tidb' }],
    [{ table_rows: 'NULL', data_length: 'NULL' }, undefined],
    [{ table_rows: '1', table_type: 'SEQUENCE' }, undefined],
    [{ table_rows: '1', table_schema: 'METRICS_SCHEMA' }, undefined],
  ] as const)
    it(`reads ${JSON.stringify(row)}`, () => {
      assert.deepEqual(partOf(row).tables, expected === undefined ? [] : [{ name: 't', ...expected }]);
    });

  it('adds up the rows of one name', () => {
    const row = { table_rows: '5', data_length: '16384', index_length: '0' };
    const [table] = partOf(row, row).tables ?? [];
    assert.deepEqual([table?.rows, table?.dataBytes], [10, 32_768]);
  });

  it('warns if the sizes are too small', () => {
    const row = { data_length: '16384', index_length: '0' };
    const counts = [row, { data_length: '16384' }, { ...row, row_format: 'Compressed' }].map(
      (one) => partOf(one).warnings?.length,
    );
    assert.deepEqual(counts, [0, 1, 1]);
  });

  it('leaves other tables of information_schema alone', () =>
    assert.equal(read({ column_name: 'id' }), undefined));
});
