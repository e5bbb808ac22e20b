import { strict as assert } from 'node:assert';
import { Desk, topologyText } from '../command';

const schemaOf = (name: string) =>
  `CREATE TABLE \`${name}\` (\n  id bigint NOT NULL,\n  note varchar(200),\n  PRIMARY KEY (id)\n) ENGINE=InnoDB`;

/** Rows of about 100 bytes. `bad` is the index of a row whose id is no number. */
function rowsOf(name: string, count: number, bad = -1): string {
  const rows = Array.from(
    { length: count },
    (_, id) => `(${id === bad ? "'x'" : id},'${`${id} `.repeat(24)}')`,
  );
  return `INSERT INTO \`${name}\` VALUES\n${rows.join(',\n')};\n`;
}

describe('import of what people have', () => {
  let desk: Desk;
  beforeEach(() => {
    desk = new Desk();
  });
  afterEach(() => desk.clear());
  const imported = (
    path: string,
  ): { tables: { name: string; diskPerRow?: object; sample?: { rows: number } }[]; warnings: string[] } =>
    JSON.parse(desk.run(['import', path, '--format', 'json']).out);

  it('measures the largest of 200 tables in a Dumpling folder, and names the others @all', () => {
    desk.write({ 'export/metadata': 'Started dump at: 2026-11-01 02:00:10\n' });
    for (let number = 0; number < 200; number++)
      desk.write({
        [`export/shop.t${number}-schema.sql`]: `${schemaOf(`t${number}`)};\n`,
        [`export/shop.t${number}.000000000.sql`]: rowsOf(`t${number}`, 300 + number),
      });
    const { tables, warnings } = imported('export');
    const isMeasured = (name: string) => tables.some((table) => table.name === name && table.diskPerRow);
    assert.deepEqual(
      [tables.length, isMeasured('t199'), isMeasured('t150'), isMeasured('t0')],
      [200, true, true, false],
    );
    assert.match(warnings.join('\n'), /t0, .*largest files/);
  });

  it('samples the first and the last file of a table, and none between them', () => {
    const chunks = [rowsOf('t', 150), 'INSERT INTO `t` VALUES (1);', rowsOf('t', 250)];
    desk.write({ 'export/shop.t-schema.sql': `${schemaOf('t')};\n` });
    for (const [number, text] of chunks.entries())
      desk.write({ [`export/shop.t.00000000${number}.sql`]: text });
    assert.equal(imported('export').tables[0]?.sample?.rows, 400);
  });

  for (const update of [[], ['--update']])
    it(`checks a history against the topology of its folder, with ${update[0] ?? 'no flag'}`, () => {
      const history = (count: number) => {
        const cells = (cell: (at: number) => string) =>
          Array.from({ length: count }, (_, at) => cell(at)).join();
        return `date,${cells((at) => `tikv-${at}`)}\n2027-01-01,${cells(() => '1 TB')}\n`;
      };
      desk.write({ 'prod/topology.yaml': topologyText(3, 2), '5.csv': history(5), '6.csv': history(6) });
      const run = (file: string) => desk.run(['import', file, '--output', 'prod', ...update]);
      assert.match(run('5.csv').err, /^regionwise: 5\.csv .*5 of the 6/);
      assert.match(run('6.csv').out, /Used on 1 January +6 TB/);
    });

  it('leaves out the row of one bad cell', () => {
    desk.write({ 'dump.sql': `${schemaOf('t')};\n${rowsOf('t', 300, 7)}` });
    assert.ok(imported('dump.sql').tables[0]?.diskPerRow);
  });

  it('reads every table that mysql -BN --raw prints', () => {
    const names = ['a', 'comment', 'c'];
    desk.write({ 'raw.txt': names.map((name) => `${name}\t${schemaOf(name)}\n`).join('') });
    assert.deepEqual(
      imported('raw.txt').tables.map(({ name }) => name),
      names,
    );
  });
});
