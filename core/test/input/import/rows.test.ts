import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { addToImport } from '#core/generate/import/addition';
import { importFiles } from '#core/generate/import/import';
import { fromHex } from '#core/input/import/rows/bytes';
import { codecOf } from '#core/input/import/rows/cells';
import { InsertSplitter } from '#core/input/import/rows/excerpts';

const schema = 'CREATE TABLE t (id int PRIMARY KEY, k int, note varchar(99), KEY (k));\n';
const sizes =
  'TABLE_NAME,ENGINE,TABLE_ROWS,AVG_ROW_LENGTH,DATA_LENGTH,INDEX_LENGTH\nt,InnoDB,1000000000,128,128000000000,0\n';
const lines = (row: (id: number) => string, end = '\n') =>
  Array.from({ length: 300 }, (_, at) => row(1000 + at)).join(end);
const note = 'é"\nDROP TABLE MARKED;';
const csv = `id,k,note\n${lines((id) => `${id},${id},"${note.replace('"', '""')}"`)}\n`;
const inserts = `INSERT INTO t VALUES ${lines((id) => `(${id},${id},'${note}')`, ',\n')};\n`;
const filesOf = (texts: Record<string, string>) =>
  Object.entries({ 's.sql': schema, ...texts }).map(([path, text]) => ({ path, text }));

function imported(texts: Record<string, string>) {
  const answer = importFiles(filesOf(texts), { language: 'en' });
  assert.doesNotMatch(JSON.stringify(answer), /MARKED/i);
  if (!answer.ok) return { says: `refused: ${render(answer.problem, 'en')}`, plan: '' };
  const { result, files } = answer.result;
  return { table: result.tables[0], says: result.warnings.join('\n'), plan: String(files[0]?.text) };
}

describe('samples of rows', () => {
  for (const [type, value, hex] of [
    ['INT', '-128', '80'],
    ['INT', '128', '8000'],
    ['INT UNSIGNED', '255', 'ff'],
    ['DOUBLE', '1', 'bff0000000000000'],
    // 1, 234567890 and 1234 in hexadecimal, with the first bit flipped.
    ['DECIMAL\n14\n4', '1234567890.1234', '0e04810dfb38d204d2'],
    ['DECIMAL\n14\n4', '-1234567890.1234', '0e047ef204c72dfb2d'],
    ['SET\na\nb\nc', 'a,c', '05'],
    ['CHAR', 'a  ', '61'],
    ['JSON', '[true]', '03010000000d0000000401000000'],
  ] as const)
    it(`encodes ${value} as ${hex}`, () =>
      assert.equal(codecOf(type, '')?.encode(value)?.inRow, fromHex(hex)));

  it('counts the bytes of a row and of an index entry as Regions do', () => {
    // Keys of 19 and 37 bytes are padded to 27 and 45. TiKV adds 9 bytes to a key, and 12 to a value.
    const [rowBytes, indexBytes] = [27 + 21 + (6 + 2 * 3 + 2 + 22), 45 + 21 + 1];
    assert.deepEqual(imported({ 't.csv': csv }).table?.sample, { rows: 300, rowBytes, indexBytes });
  });

  for (const [path, text] of Object.entries({
    semicolons: csv.replaceAll(',', ';'),
    'crlf.csv': `\ufeff${csv.replaceAll('\n', '\r\n')}`,
    'cr.csv': csv.replaceAll('\n', '\r'),
    'batch.tsv': `K\tID\tNOTE\n${lines((id) => `${id}\t${id}\t${note.replace('\n', '\\n')}`)}`,
    'shop.t.000000000.csv': `"id","k","note"\r\n${lines((id) => `${id},${id},${JSON.stringify(note)}`, '\r\n')}`,
    'rows.sql': inserts,
    's.sql': schema + lines((id) => `REPLACE INTO \`t\` (note, id, k) VALUES ('${note}', ${id}, ${id});`),
  }))
    it(`measures the same in ${path}`, () =>
      assert.deepEqual(imported({ [path]: text }).table, imported({ 't.csv': csv }).table));

  // Each of the 300 rows has two lines.
  for (const [texts, expected] of [
    [{ 't.csv': `${csv}1,MARKED\n` }, /^refused: t.csv:602: The row has 2 columns, but 3/],
    [{ 'r.sql': `${inserts}INSERT INTO t VALUES\n('MARKED');` }, /^refused: r.sql:602: The row has 1/],
    [{ 't.csv': `${csv}1,2,"MARKED` }, /^refused: t.csv:602: The row is cut off/],
    [{ 't.csv': '1,2,MARKED\n2,3,MARKED\n' }, /^refused: t.csv:1: .* needs a header/],
    [{ 'u.sql': 'CREATE TABLE u LIKE t;', 'x.csv': csv }, /^refused: x.csv .* no single table/],
    [{ 't.csv': 'id,k,note\n1,2,MARKED\n' }, /wide range. The sample has too few rows/],
    [{ 't.csv': csv + '1,MARKED,x\n'.repeat(30) }, /wide range. t.csv:602: .* the column k/],
    [{ 't.csv': 'id,note\n1,MARKED\n' }, /wide range. t.csv:1: The rows lack the column k/],
    [{ 's.sql': schema.replace('varchar(99)', 'point'), 't.csv': csv }, /wide range. The type POINT/],
    [{ 's.sql': schema.replace('varchar(99)', 'json'), 't.csv': csv }, /wide range. t.csv:2: .* note/],
    [{ 'r.sql': inserts.replace(' t ', ' u ') }, /CREATE TABLE is missing/],
  ] as const)
    it(`says ${expected.source}`, () => {
      const { says, table } = imported(texts);
      assert.match(says, expected);
      assert.equal(table?.diskPerRow, undefined);
    });

  for (const [key, keyType] of [
    ['id bigint AUTO_INCREMENT PRIMARY KEY', undefined],
    ['id bigint(20) unsigned AUTO_INCREMENT PRIMARY KEY', 'bigint_unsigned'],
    ['id int AUTO_INCREMENT PRIMARY KEY', 'other'],
    ['id bigint AUTO_INCREMENT, k int, PRIMARY KEY (id, k)', 'other'],
  ] as const)
    it(`writes the keyType ${keyType} for ${key}`, () => {
      const { plan } = imported({ 's.sql': `CREATE TABLE t (${key});` });
      assert.equal(/keyType: (\w+)/.exec(plan)?.[1], keyType);
    });

  it('names a row that it leaves out', () => {
    assert.match(
      imported({ 't.csv': `${csv}1,MARKED,x\n` }).says,
      /left out of the sample: 1. t.csv:602: .* column k/,
    );
  });

  it('takes half of the sample from the oldest rows, and half from the newest', () => {
    const file = (text: string) =>
      `id,k,note\n${Array.from({ length: 5000 }, (_, at) => `${at},1000,${text}`).join('\n')}\n`;
    const rowBytes = (first: string, last: string) =>
      imported({ 't.0000.csv': file(first), 't.0009.csv': file(last) }).table?.sample?.rowBytes ?? 0;
    assert.equal(rowBytes('a', 'a'.repeat(41)), rowBytes('a', 'a') + 20);
  });

  for (const [what, keyOf, shrinks, tier = ''] of [
    ['comes back throughout the table', (at: number) => (at * 7919) % 1900, true],
    ['repeats only among neighbours', (at: number) => at >> 1, false],
    ['never repeats', (at: number) => at, false, ' @all'],
  ] as const)
    it(`${shrinks ? 'shrinks' : 'keeps'} the index of a large table whose key ${what}${tier}`, () => {
      const rows = Array.from({ length: 2000 }, (_, at) => `${at},${(keyOf(at) * 104_729) % 2 ** 30},a`);
      const loaded = (more: Record<string, string>) =>
        imported({ 't.csv': `id,k,note\n${rows.join('\n')}\n`, ...more }).table?.diskPerLoadedRow ?? 0;
      assert.equal(loaded({ 'sizes.csv': sizes }) < loaded({}), shrinks);
    });

  it('splits SQL in the same way wherever its chunks end', () => {
    const text = (schema + inserts).repeat(4);
    const splitter = new InsertSplitter('a');
    for (let at = 0; at < text.length; at += 7) splitter.push(text.slice(at, at + 7));
    assert.deepEqual(splitter.end(''), new InsertSplitter('a').end(text));
  });

  it('writes the data of all rows, with the error of their count', () => {
    // There are a billion rows of 84 + 67 bytes. The ends are 151 ÷ 1.42 and 151 ÷ 0.94.
    assert.match(imported({ sizes, 't.csv': csv }).plan, /data: { low: 106 GB, mid: 151 GB, high: 161 GB }/);
  });

  it('replaces the estimates of an earlier import', () => {
    const files = [{ path: 'topology.plan.yaml', text: imported({ sizes }).plan }];
    const added = addToImport({ topology: 'topology.yaml', files }, filesOf({ sizes, 't.csv': csv }), {
      language: 'en',
    });
    assert.ok(added.ok);
    const values = (plan: unknown) => String(plan).replace(/\s*#.*/g, '');
    assert.equal(values(added.result.files[0]?.text), values(imported({ sizes, 't.csv': csv }).plan));
  });
});
