import { strict as assert } from 'node:assert';
import { wholeFiles } from '#core/commands/library/pasted';
import { importFiles } from '#core/generate/import/import';
import { survive } from '#core/index';

const nodes = [
  'TYPE\tINSTANCE\tSTATUS_ADDRESS\tVERSION',
  ...[1, 2, 3].flatMap((at) => [
    `pd\tp${at}:2379\tp${at}:2379\t8.5.2`,
    `tidb\td${at}:4000\td${at}:10080\t8.5.2`,
  ]),
  ...[1, 2, 3].map((at) => `tikv\tk${at}:20160\tk${at}:20180\t8.5.2`),
  '',
].join('\n');
const table = 'CREATE TABLE t (a int KEY) /*T![placement] PLACEMENT POLICY=`pair` */;\n';
const policy = 'CREATE PLACEMENT POLICY `pair` FOLLOWERS=1';

const filesOf = (texts: Record<string, string>) =>
  Object.entries({ 'nodes.tsv': nodes, ...texts }).map(([path, text]) => ({ path, text }));

function imported(texts: Record<string, string>) {
  const answer = importFiles(filesOf(texts), { language: 'en' });
  assert.ok(answer.ok);
  return { result: answer.result.result, files: wholeFiles(answer.result) };
}

/** The answers on the files themselves, and on what `import` writes for them. */
function answers(texts: Record<string, string>) {
  return [filesOf(texts), imported(texts).files].map((files) => {
    const answer = survive(files);
    assert.ok(answer.ok);
    return answer.result;
  });
}

describe('the placement policies of an imported schema', () => {
  for (const [name, texts] of Object.entries<Record<string, string>>({
    'in the schema': { 'a.sql': `${policy};\n${table}` },
    'in a file of its own': { 'a.txt': table, 'b.sql': `${policy};\n` },
    'as SHOW CREATE prints it': { 'a.sql': table, 'b.txt': `Policy\tCreate Policy\npair\t${policy}\n` },
  }))
    it(`reach the answers with the definition ${name}`, () => {
      assert.doesNotMatch(JSON.stringify(imported(texts).result.missing), /pair/);
      // Two copies do not survive the loss of one.
      assert.deepEqual(
        answers(texts).map(({ outcome }) => outcome.status),
        ['failed', 'failed'],
      );
    });

  it('are missing where no file defines them, and the answers say so', () => {
    assert.match(
      JSON.stringify(imported({ 'a.txt': table }).result.missing),
      /SHOW CREATE PLACEMENT POLICY pair/,
    );
    for (const { assumptions } of answers({ 'a.txt': table })) assert.match(assumptions.join(), /pair/);
  });

  for (const [statements, expected] of [
    [`${table} RENAME TABLE t TO d.u;`, ['ALTER TABLE `d`.`u` PLACEMENT POLICY=`pair`;']],
    [`${table} DROP TABLE t; CREATE TABLE u (a int);`, []],
    [`${table} ALTER TABLE t PLACEMENT POLICY=DEFAULT;`, []],
    [
      'CREATE TABLE d.a (a int); ALTER DATABASE d PLACEMENT POLICY=p; CREATE TABLE d.b (a int);',
      ['ALTER TABLE `d`.`b` PLACEMENT POLICY=`p`;'],
    ],
    [
      'CREATE TABLE t (a int) PARTITION BY LIST (a) (PARTITION x VALUES IN (1) PLACEMENT POLICY=p);',
      ['ALTER TABLE `t` PARTITION `x` PLACEMENT POLICY=`p`;'],
    ],
    [
      `${policy}; ALTER PLACEMENT POLICY pair REGIONS = "a,b" FOLLOWERS 4; ALTER RANGE global PLACEMENT POLICY="pair";`,
      [
        'CREATE PLACEMENT POLICY `pair` REGIONS="a,b" FOLLOWERS 4;',
        'ALTER RANGE global PLACEMENT POLICY=`pair`;',
      ],
    ],
    [
      'TABLE_NAME\tTABLE_ROWS\tTIDB_PLACEMENT_POLICY_NAME\na\t1\tp\nb\t1\tNULL\n',
      ['ALTER TABLE `a` PLACEMENT POLICY=`p`;'],
    ],
  ] as const)
    it(`are written for ${JSON.stringify(statements.replace(table, '…'))}`, () => {
      const { text = '' } =
        imported({ 'a.sql': statements }).files.find(({ path }) => path === 'policies.sql') ?? {};
      assert.deepEqual(
        text.split('\n').filter((line) => /^\w/.test(line)),
        expected,
      );
    });
});
