import { strict as assert } from 'node:assert';
import type { ImportedTable } from '#core/input/import/inventory';
import { schemaIn, tablesOf } from './tables-of';

/** Such as `t auto_increment 2i 4p 100r`: two secondary indexes, four partitions, a hundred rows. */
function brief({ name, primary, indexes, partitions, rows }: ImportedTable): string {
  const counts = Object.entries({ i: indexes, p: partitions, r: rows });
  return [name, primary ?? [], counts.flatMap(([unit, count]) => (count === undefined ? [] : count + unit))]
    .flat()
    .join(' ');
}

describe('statements on one table', () => {
  const table = 'CREATE TABLE t (id int AUTO_INCREMENT PRIMARY KEY, a int, b int, c date);';
  const byRange =
    'ALTER TABLE t PARTITION BY RANGE (id) (PARTITION x VALUES LESS THAN (1), PARTITION y VALUES LESS THAN (2), PARTITION z VALUES LESS THAN (3));';
  const foreign = 'ALTER TABLE t ADD CONSTRAINT f FOREIGN KEY (a) REFERENCES u (id);';
  for (const [statements, expected] of [
    ['ALTER TABLE t MODIFY id int', 't 0i'],
    ['ALTER TABLE t CHANGE id no bigint AUTO_INCREMENT', 't auto_increment 0i'],
    ['ALTER TABLE t RENAME COLUMN ID TO `no`', 't auto_increment 0i'],
    ['ALTER TABLE t ADD PRIMARY KEY (c, id), DROP PRIMARY KEY', 't sequential 0i'],
    ['ALTER TABLE t CHANGE id c int, CHANGE c id date', 't 0i'],
    ['ALTER TABLE t DROP id, ADD (d int UNIQUE, e date), ADD KEY (e)', 't 2i'],
    ['ALTER TABLE t ADD KEY (a), ADD KEY (a, b); DROP INDEX a_2 ON t', 't auto_increment 1i'],
    ['ALTER TABLE t ADD KEY (a), ADD KEY (a, b); ALTER TABLE t DROP a', 't auto_increment 1i'],
    [
      'CREATE INDEX i ON t (a); ALTER TABLE t RENAME KEY i TO j; ALTER TABLE t\nDROP INDEX j',
      't auto_increment 0i',
    ],
    [
      'CREATE INDEX i ON t (a); CREATE INDEX IF NOT EXISTS i ON t (b); DROP INDEX IF EXISTS j ON t',
      't auto_increment 1i',
    ],
    ['ALTER TABLE t ADD CONSTRAINT u UNIQUE (a); ALTER TABLE t DROP CONSTRAINT u', 't auto_increment 0i'],
    [foreign, 't auto_increment 1i'],
    [`${foreign} CREATE INDEX i ON t (a, b)`, 't auto_increment 1i'],
    [`${foreign} CREATE INDEX i ON t (b, a)`, 't auto_increment 2i'],
    [`${foreign} ALTER TABLE t DROP FOREIGN KEY f`, 't auto_increment 1i'],
    [`${foreign} ALTER TABLE t DROP FOREIGN KEY f, DROP KEY f`, 't auto_increment 0i'],
    ['ALTER TABLE t ADD d int REFERENCES u (id), ALGORITHM=INSTANT, COMMENT "x"', 't auto_increment 0i'],
    ['ALTER TABLE t DROP PRIMARY KEY; ALTER TABLE t SHARD_ROW_ID_BITS = 4', 't shard_row_id 0i'],
    [`${byRange} ALTER TABLE t DROP PARTITION x, y`, 't auto_increment 0i 1p'],
    [`${byRange} ALTER TABLE t TRUNCATE PARTITION x, y`, 't auto_increment 0i 3p'],
    [`${byRange} ALTER TABLE t ADD PARTITION (PARTITION w VALUES LESS THAN (4))`, 't auto_increment 0i 4p'],
    [
      `${byRange} ALTER TABLE t REORGANIZE PARTITION y, z INTO (PARTITION z VALUES LESS THAN (3))`,
      't auto_increment 0i 2p',
    ],
    [`${byRange} ALTER TABLE t REMOVE PARTITIONING`, 't auto_increment 0i'],
    [
      'ALTER TABLE t ADD d int PARTITION BY KEY () PARTITIONS 8; ALTER TABLE t COALESCE PARTITION 3',
      't auto_increment 0i 5p',
    ],
    ['CREATE TABLE u LIKE t; CREATE INDEX i ON u (a)', 't auto_increment 0i, u auto_increment 1i'],
    ['CREATE TABLE u AS SELECT * FROM t; ALTER TABLE u DROP b, ADD KEY (a)', 't auto_increment 0i, u 1i'],
    ['CREATE TABLE IF NOT EXISTS t (a int UNIQUE)', 't auto_increment 0i'],
    ['CREATE OR REPLACE TABLE t (a int UNIQUE)', 't 1i'],
    ['CREATE TEMPORARY TABLE t (a int); CREATE INDEX i ON t (a); DROP TABLE t', 't auto_increment 0i'],
    ['CREATE TABLE u (a int); RENAME TABLE t TO old, u TO t; DROP TABLE IF EXISTS old, none', 't 0i'],
    ['ALTER TABLE t RENAME TO d.u, ADD KEY (a)', 'd.u auto_increment 1i'],
    ['CREATE TABLE d.t (a int); CREATE TABLE e.t (a int); DROP DATABASE d', 't auto_increment 0i, e.t 0i'],
    ['CREATE VIEW v AS SELECT 1; RENAME TABLE v TO w; ALTER TABLE T ADD KEY (a)', 't auto_increment 1i'],
  ] as const)
    it(`${statements.replace(byRange, '3 partitions;')} leaves ${expected}`, () => {
      assert.equal(tablesOf(`${table}\n${statements};`).map(brief).join(', '), expected);
    });

  for (const [statements, warning] of [
    [
      'ALTER TABLE u ADD KEY (a)',
      /^a\.sql:2: `ALTER TABLE u ADD KEY` was not applied\. No statement .* table u\./,
    ],
    ['DROP TABLE u', /creates the table u/],
    ['CREATE TABLE u LIKE v', /creates the table v/],
    ['CREATE TABLE t (a int)', /t exists already/],
    ['CREATE TABLE u (a int); RENAME TABLE u TO t', /t exists already/],
    ['DROP INDEX i ON t', /no index i/],
    ['ALTER TABLE t ADD PRIMARY KEY (a)', /index primary already/],
    ['ALTER TABLE t DROP x, ADD y int', /not applied in full.*no column x/],
    ['ALTER TABLE t DROP PARTITION x', /partitions of the table are not known/],
    ['ALTER TABLE t MERGE FIRST PARTITION LESS THAN (5)', /`MERGE FIRST PARTITION` is not understood/],
    ['CREATE TABEL u (a int)', /is not understood/],
    ['CREATE TABLE d.u (a int); CREATE TABLE e.u (a int); DROP TABLE u', /Several databases/],
    ["SET @s = 'DROP TABLE t'; PREPARE s FROM @s; EXECUTE s", /`EXECUTE s`.*only a server/],
    ['CREATE PROCEDURE p() DROP TABLE t; CALL p()', /`CALL p`.*only a server/],
    ['source more.sql', /Name that file/],
  ] as const)
    it(`warns of ${statements}`, () => {
      const { tables, warnings } = schemaIn({ 'a.sql': `${table}\n${statements};` });
      assert.equal(tables[0]?.primary, 'auto_increment');
      assert.equal(warnings.length, 1);
      assert.match(warnings.join(), warning);
    });

  it('counts the statements that are too many to name', () => {
    const { warnings } = schemaIn({ 'a.sql': 'DROP TABLE t;\n'.repeat(25) });
    assert.deepEqual(warnings.length, 21);
    assert.match(warnings.at(-1) ?? '', /5, from a\.sql:21 on/);
  });
});

describe('a schema in several files', () => {
  const sizes = (...rows: string[]) =>
    ['TABLE_SCHEMA TABLE_NAME TABLE_ROWS', ...rows, ''].join('\n').replaceAll(' ', '\t');
  const plain = 'CREATE TABLE t (a int);';
  const indexed = 'CREATE TABLE t (a int UNIQUE);';
  const anew = `DROP TABLE IF EXISTS t; ${indexed}`;
  const cases: readonly (readonly [string, Record<string, string>, string, RegExp?])[] = [
    [
      'migrations run by version',
      { 'V10__c.sql': 'RENAME TABLE u TO v;', 'V1__a.sql': plain, 'V1_1__b.sql': 'RENAME TABLE t TO u;' },
      'v 0i',
    ],
    [
      'a migration may only change rows, or be empty',
      { 'V1__a.sql': plain, 'V2__b.sql': 'DELETE FROM t;', 'V3__c.sql': '-- none\n' },
      't 0i',
    ],
    ['USE lasts into the next migration', { 'V1__a.sql': 'USE d;', 'V2__b.sql': plain }, 'd.t 0i'],
    ['a migration replaces a table', { 'V1__a.sql': plain, 'V2__b.sql': anew }, 't 1i'],
    [
      'a file that undoes is left out',
      { '1_a.down.sql': 'DROP TABLE t;', '1_a.up.sql': plain },
      't 0i',
      /1_a\.down\.sql/,
    ],
    ['a plain DROP in a later file applies', { 'a.sql': plain, 'b.sql': `DROP TABLE t; ${indexed}` }, 't 1i'],
    ['DROP IF EXISTS alone applies', { 'a.sql': plain, 'b.sql': 'DROP TABLE IF EXISTS t;' }, ''],
    ['the first of two dumps counts', { 'a.sql': plain, 'b.sql': anew }, 't 0i', /b\.sql defines .*: t\./],
    [
      'keys that a second account adds stay with it',
      { 'a.sql': indexed, 'b.sql': `${plain} ALTER TABLE t ADD UNIQUE (a);` },
      't 1i',
    ],
    ['the first sizes count', { a: sizes('d t 9'), b: sizes('d t 1', 'd u 2') }, 'd.t 9r, d.u 2r'],
    ['a dump keeps the sizes before it', { a: sizes('d t 9'), 'b.sql': anew }, 'd.t 1i 9r'],
    [
      'so does a dump that drops its database',
      { a: sizes('d t 9'), 'b.sql': `DROP DATABASE IF EXISTS d; USE d; ${plain}` },
      'd.t 0i 9r',
    ],
    ['sizes name the database', { 'a.sql': plain, b: sizes('d t 9') }, 'd.t 0i 9r'],
    ['but not one of two', { 'a.sql': plain, b: sizes('d t 9', 'e t 8') }, 't 0i, d.t 9r, e.t 8r'],
    ['sizes keep tables apart that differ in letter case', { a: sizes('d t 9', 'd T 8') }, 'd.t 9r, d.T 8r'],
    ['sizes follow RENAME', { a: sizes('d t 9'), 'b.sql': 'RENAME TABLE t TO u;' }, 'd.u 9r'],
    [
      'sizes go with DROP',
      { a: sizes('d t 9', 'd u 8'), 'b.sql': 'DROP TABLE t;' },
      'd.u 8r',
      /sizes are left out: d\.t\./,
    ],
    [
      'sizes may have the new name already',
      { a: sizes('d u 9'), 'b.sql': `${plain} RENAME TABLE t TO u;` },
      'd.u 0i 9r',
    ],
    [
      'Dumpling’s names tell databases apart',
      { 'd.t-schema.sql': plain, 'e.t-schema.sql': indexed },
      'd.t 0i, e.t 1i',
    ],
  ];
  for (const [name, files, expected, warning = /^$/] of cases)
    it(name, () => {
      const { tables, warnings } = schemaIn(files);
      assert.equal(tables.map(brief).join(', '), expected);
      assert.match(warnings.join(), warning);
    });
});
