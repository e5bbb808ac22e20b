import { strict as assert } from 'node:assert';
import { readDdl } from '#core/input/import/schema/ddl';
import { linesOf } from '#core/input/import/terminal/lines';
import { tablesOf } from './tables-of';

const readText = (text: string) => readDdl(linesOf(text));

function partOf(text: string) {
  const read = readText(text);
  assert.ok(read?.ok, JSON.stringify(read));
  return read.result[0] ?? {};
}

const header = '-- MySQL dump 10.13\n--\n-- Host: db    Database: shop\n';

describe('readDdl', () => {
  const rising = { primary: 'auto_increment', keyType: 'other' };
  for (const [definition, expected] of [
    ['(id int AUTO_INCREMENT, PRIMARY KEY (ID))', rising],
    ['(id int auto_increment primary key)', rising],
    ['(a int, id int AUTO_INCREMENT, PRIMARY KEY (a, id), KEY (id))', { indexes: 1 }],
    ["(id char(36) COMMENT 'AUTO_INCREMENT, KEY (', `key` int, PRIMARY KEY (id(8))) AUTO_INCREMENT=7", {}],
    [
      '(at datetime(6), a int, CONSTRAINT pk PRIMARY KEY USING BTREE (at DESC, a))',
      { primary: 'sequential' },
    ],
    ['(id bigint DEFAULT nextval(`s`.`q`), PRIMARY KEY (id))', { primary: 'sequential' }],
    ['(a int UNIQUE KEY, b text, FULLTEXT KEY f (b), INDEX ((a + 1)))', { clustered: false, indexes: 3 }],
    ['(a int KEY, CONSTRAINT f FOREIGN KEY (a) REFERENCES u (a), CONSTRAINT c CHECK (a > 0))', {}],
    ['(a int KEY, b int, CONSTRAINT u UNIQUE (b))', { indexes: 1 }],
    [
      '(a bigint /*T![auto_rand] AUTO_RANDOM(5, 54) */, PRIMARY KEY (a))',
      { primary: 'auto_random', clustered: true },
    ],
    [
      '(a int AUTO_INCREMENT, PRIMARY KEY (a) /*T![clustered_index] NONCLUSTERED */)',
      { ...rising, clustered: false },
    ],
    ['(a int) /*T! SHARD_ROW_ID_BITS=4 */', { primary: 'shard_row_id', clustered: false }],
    ['(a int) /*T! SHARD_ROW_ID_BITS=0 */ /* SHARD_ROW_ID_BITS=4 */', { clustered: false }],
    ['(a int KEY)\n/*!50100 PARTITION BY KEY (a)\nPARTITIONS 16 */', { partitions: 16 }],
    [
      '(a int KEY)\n PARTITION BY LIST (a)\nSUBPARTITION BY HASH (a)\nSUBPARTITIONS 4\n(PARTITION p VALUES IN (1,2),\n PARTITION q VALUES IN (3))',
      { partitions: 2 },
    ],
    [
      '(a int, b int);\nALTER TABLE t\n  ADD PRIMARY KEY (a),\n  ADD KEY b (b);\nALTER TABLE t\n  MODIFY a int AUTO_INCREMENT, AUTO_INCREMENT=9',
      { ...rising, indexes: 1 },
    ],
    ['(a int KEY, b int); CREATE UNIQUE INDEX i ON t (b)', { indexes: 1 }],
  ] as const)
    it(`reads ${definition.replace(/\s+/g, ' ')}`, () => {
      assert.deepEqual(tablesOf(`CREATE TABLE t ${definition};`), [{ name: 't', indexes: 0, ...expected }]);
    });

  const create =
    "CREATE TABLE `t` (\n  `a` int COMMENT 'x | y',\n  PRIMARY KEY (`a`)\n)\nPARTITION BY HASH (`a`) PARTITIONS 2";
  for (const [name, text] of Object.entries({
    box: `mysql> show create table t;\n| Table | Create Table |\n+---+\n| t | ${create} |\n+---+\n1 row in set`,
    'a row of a box': `| t | ${create} |\n`,
    'a row of CSV': `"t","${create}"\n`,
    'a row with tabs': `t\t${create.replaceAll('\n', '\\n')}\n`,
    'a letter': `Set aside what I've sent, it's this:\n${create}\nUpdate: that's all`,
    vertical: `ERROR 1146: Table 'x' doesn't exist\n   Table: t\nCreate Table: ${create}\n1 row in set (0.01 sec)`,
    batch: `Table\tCreate Table\nt\t${create.replaceAll('\n', '\\n')}\n`,
    CSV: `"Table","Create Table"\n"t","${create}"\n`,
    'Windows line ends': `\ufeff${create};\n`.replaceAll('\n', '\r\n'),
    'ANSI quotes': create.replaceAll('`', '"'),
    typed: `mysql> ${create.replaceAll('\n', '\n    -> ')};\nQuery OK`,
    Dumpling: `/*!40101 SET NAMES binary*/;\n${create};\nCREATE TABLE \`v\`(\n\`a\` int\n)ENGINE=MyISAM;`,
  }))
    it(`finds a table in: ${name}`, () => {
      assert.deepEqual(tablesOf(text), [{ name: 't', indexes: 0, partitions: 2 }]);
    });

  for (const [text, names] of [
    [
      `${header}CREATE TABLE a (x int);\nUSE \`b\`;\nCREATE TABLE IF NOT EXISTS a (x int);`,
      ['shop.a', 'b.a'],
    ],
    ['CREATE TABLE `d`.`a``b;` (x int);\nCREATE TABLE c LIKE d.`a``b;`;', ['d.a`b;', 'c']],
    ['USE mysql;\nCREATE TABLE user (x int);\nCREATE TABLE SYS.a (x int);', []],
    [
      '/*!50001 CREATE TABLE `v` (x int) */;\n/*!50001 CREATE ALGORITHM=MERGE */\n/*!50013 DEFINER=`a`@`%` */\n/*!50001 VIEW `v` AS select 1 */;',
      [],
    ],
    [
      'DELIMITER ;;\nCREATE PROCEDURE p() BEGIN\nCREATE TABLE no (x int);\nEND ;;\nDELIMITER ;\nCREATE TABLE a (x int);',
      ['a'],
    ],
    [
      "/*\nCREATE TABLE no (x int);\n*/\n-- ; CREATE TABLE no (\nINSERT INTO a VALUES ('; CREATE TABLE no (');\nCREATE TABLE a (x int)",
      ['a'],
    ],
    ['CREATE DATABASE `shop`;', []],
    ['CREATE TRIGGER g BEFORE INSERT ON b FOR EACH ROW BEGIN DO begin; END;\nCREATE TABLE a (x int);', ['a']],
    ['DELIMITER $\nCREATE PROCEDURE p() BEGIN DO 1; END\n$\nCREATE TABLE a (x int)\n$', ['a']],
    ['SET @s = CONCAT("CREATE TABLE ", @t);\nCREATE TABLE a (x int) COMMENT "b; DROP TABLE a";', ['a']],
    ["CREATE TABLE a (x int);\nUPDATE a SET x = 'it''s \\';\nDROP TABLE a;\n' -- ';\n;", ['a']],
    ['CREATE TABLE a (x int); CREATE TABLE b (x int); /* ; */ DROP TABLE a; # DROP TABLE b;', ['b']],
    ['DELIMITER $$\nCREATE TABLE a (x int)$$\nCREATE TABLE b (x int) $$\nDROP TABLE a$$', ['b']],
    ['DELIMITER //\nCREATE EVENT e DO BEGIN DO 1;\nDROP TABLE a; END//\nCREATE TABLE a (x int)//', ['a']],
    [
      'CREATE TABLE a (x int);\nCREATE PROCEDURE p() BEGIN IF 1 THEN DO CASE WHEN 1 THEN 2 END; END IF;\nDROP TABLE a; END;\nCREATE TABLE b (x int);',
      ['a', 'b'],
    ],
    ['CREATE TABLE IF NOT EXISTS\na\n(x int)\nCREATE TABLE b (x int);\nRENAME TABLE\nb\nTO\nc', ['a', 'c']],
    ['-- +goose Up\nCREATE TABLE a (x int);\n-- +goose Down\nDROP TABLE a;', ['a']],
    [
      'mysql> CREATE TABLE a (x int);\nQuery OK\nmysql> DROP TABLE a;\nERROR 3730 (HY000): Cannot drop',
      ['a'],
    ],
  ] as const)
    it(`names ${JSON.stringify(names)} in ${JSON.stringify(text.slice(-40))}`, () => {
      assert.deepEqual(
        tablesOf(text).map(({ name }) => name),
        names,
      );
    });

  it('refuses a dump that is cut anywhere in a statement, with its line', () => {
    for (let length = 'CREATE TABLE'.length; length <= create.length; length++) {
      const read = readText(`${header}${create.slice(0, length)}`);
      assert.equal(read?.ok === false && read.line, 4, create.slice(0, length));
    }
  });

  it('refuses a statement that the next one interrupts', () => {
    const read = readText('\nCREATE TABLE a (x int,\nCREATE TABLE b (y int));');
    assert.equal(read?.ok === false && read.line, 2);
  });

  it('warns of a dump that ends between two statements', () => {
    assert.equal(partOf(`${header}${create};\n`).warnings?.length, 1);
    assert.equal(partOf(`${header}${create};\n-- Dump completed\n`).warnings?.length, 0);
  });

  for (const text of [
    '',
    'mysql> show create table t;',
    '# create table later\nglobal: {}',
    'Create table of contents first.',
  ])
    it(`does not take ${JSON.stringify(text)} for a schema`, () => assert.equal(readText(text), undefined));
});
