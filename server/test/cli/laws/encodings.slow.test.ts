import { strict as assert } from 'node:assert';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Desk } from '../command';

const sample = (path: string) => readFileSync(`samples/${path}`, 'utf8');
/** The bytes of 北京 in GBK. Each character of the texts below is written as one byte. */
const gbk = '\xb1\xb1\xbe\xa9';
const bytes = (text: string) => Buffer.from(text, 'latin1');

const topology = sample('three-zones/topology.yaml');
const plan = sample('three-zones/topology.plan.yaml');
const manifest = sample('kubernetes/tidb-cluster.yaml');
const stores = sample('full-disk/state/store.json').replace('"labels": [', `$&{"key":"a","value":"${gbk}"},`);
const schema = 'CREATE TABLE t (id int PRIMARY KEY, note varchar(9), raw blob);\n';
const rowsWith = (note: string, raw: string) =>
  `id,note,raw\n${Array.from({ length: 300 }, (_, id) => `${id},${note},${raw}\n`).join('')}`;

const survive = 'survive topology.yaml';
const importInto = (path: string) => `import schema.sql ${path} --output new`;

/** Each file has bytes in GBK outside its comments. */
const refused: readonly (readonly [path: string, text: string, command: string])[] = [
  ['topology.yaml', topology.replaceAll('zone: z1', `zone: ${gbk}`), survive],
  ['topology.plan.yaml', plan.replaceAll('zone: z1', `zone: ${gbk}`), survive],
  ['tc.yaml', manifest.replace('\nmetadata:', `$&\n  annotations: { a: ${gbk} }`), 'survive tc.yaml'],
  ['state/store.json', stores, survive],
  ['policies.sql', `\nCREATE PLACEMENT POLICY p CONSTRAINTS="[-zone=${gbk}]";`, `${survive} policies.sql`],
  ['rules.json', sample('policies/rules.json').replace('"id": "', `$&${gbk}`), `${survive} rules.json`],
  ['pasted.txt', stores, 'survive pasted.txt'],
  ['pasted.txt', stores, importInto('pasted.txt')],
  ['more.sql', `\nCREATE TABLE ${gbk} (id int);`, importInto('more.sql')],
  ['used.csv', `date,${gbk} (GB)\n2026-10-01,100\n2026-11-01,200\n`, importInto('used.csv')],
  ['sheet.csv', `${gbk},${gbk}\na,100\nb,200\n`, importInto('sheet.csv')],
  ['t.csv', rowsWith(gbk, 'a'), importInto('t.csv')],
  ['rows.sql', `\nINSERT INTO t VALUES (1,'${gbk}','');\n`, importInto('rows.sql')],
];

describe('files that are not UTF-8', () => {
  let desk = new Desk();
  beforeEach(() => {
    desk = new Desk().write({ 'topology.yaml': topology, 'topology.plan.yaml': plan, 'schema.sql': schema });
  });
  afterEach(() => desk.clear());
  const run = (command: string) => {
    const { code, out, err } = desk.run(command.split(' '));
    return { code, out, said: `${err}${out}`.replace(/\s+/g, ' ') };
  };

  for (const [path, text, command] of refused)
    it(`get their line and a way to convert them, and no ✓: ${path} in ${command}`, () => {
      desk.write({ [path]: bytes(text) });
      const { out, said } = run(command);
      const line = text.slice(0, text.indexOf(gbk)).split('\n').length;
      assert.match(said, new RegExp(`${path}(?::|[^:]*line )${line}\\b.*not UTF-8.*iconv -f GBK`, 'i'));
      assert.doesNotMatch(out, /^✓/);
      assert.ok(!existsSync(join(desk.folder, 'new')));
      assert.match(run(`${command} --lang zh-cn`).said, /非 UTF-8 字节.*iconv -f GBK/);
    });

  for (const [path, text, command] of [
    ['topology.yaml', topology, survive],
    ['topology.plan.yaml', plan, survive],
    ['topology.plan.yaml', plan, 'check topology.yaml topology.plan.yaml'],
    ['schema.sql', schema, 'import schema.sql --output new'],
    ['used.csv', 'date,used (GB)\n2026-10-01,100\n', importInto('used.csv')],
  ] as const)
    it(`are not guessed to be UTF-16: ${path} in ${command}`, () => {
      desk.write({ [path]: Buffer.from(text, 'utf16le') });
      const { out, said } = run(command);
      assert.match(said, /iconv -f UTF-16LE/);
      assert.doesNotMatch(out, /^✓/);
    });

  it('give the same answer with such bytes in comments, and `check` warns only of the topology', () => {
    const before = run(survive);
    desk.write({
      'topology.yaml': bytes(`${topology}# ${gbk}\n`),
      'topology.plan.yaml': bytes(plan.replace('qps: 8000', `$& # c\xf4t\xe9`)),
    });
    assert.deepEqual(run(survive), before);
    const { code, said } = run('check topology.yaml topology.plan.yaml');
    assert.equal(code, 0);
    assert.deepEqual(said.match(/\w+ yaml\/binary/g), ['warning yaml/binary']);
  });

  it('are imported with such bytes in the comments of a schema and in a binary column', () => {
    desk.write({
      'schema.sql': bytes(`-- ${gbk}\n${schema.replace(';', ` COMMENT='${gbk}';`)}`),
      't.csv': bytes(rowsWith('a', gbk)),
    });
    const { code, out } = run(`${importInto('t.csv')} --format json`);
    assert.equal(code, 0);
    assert.equal(JSON.parse(out).tables[0].sample.rows, 300);
  });

  it('are not changed, copied or printed without the bytes of a comment', () => {
    const broken = bytes(`# ${gbk}\n${topology.replace('pd_servers:', 'pd_servers\xef\xbc\x9a')}`);
    const commented = bytes(`# ${gbk}\n${plan}`);
    desk.write({ 'broken/topology.yaml': broken, 'topology.plan.yaml': commented });
    desk.write({ 'used.csv': sample('quarterly/store-size.csv') });
    const piped = desk.run(['check', '--fix', '-'], { stdin: broken });
    assert.equal(piped.out, '');
    for (const { code, err } of [
      piped,
      desk.run(['check', '--fix', 'broken/topology.yaml']),
      desk.run(['compare', 'topology.yaml', '--edit', 'add 3 tikv', '--output', 'new']),
      desk.run(['import', 'used.csv', '--update', '--output', '.', '--force']),
    ]) {
      assert.match(err.replace(/\s+/g, ' '), /or copied/);
      assert.equal(code, 2);
    }
    assert.deepEqual(readFileSync(join(desk.folder, 'broken/topology.yaml')), broken);
    assert.deepEqual(readFileSync(join(desk.folder, 'topology.plan.yaml')), commented);
    assert.ok(!existsSync(join(desk.folder, 'new')));
  });
});
