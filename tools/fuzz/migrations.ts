/** Drawn migrations. Names are few, so that statements meet. The server refuses some, which the test against MariaDB leaves out. */

import type { RandomStream } from '#core/base/random';
import { expand, type Grammar } from './grammar';

const times = (count: number, text: string) => Array.from({ length: count }, () => text);

/**
 * Left out, because MariaDB differs from MySQL and TiDB there: REFERENCES in a column, UNIQUE beside PRIMARY KEY in one
 * column, a foreign key with both a constraint's name and an index's, and one with the name of a unique index.
 */
const grammar: Grammar = {
  first: [
    'CREATE TABLE t (<body>)',
    'CREATE TABLE t (<body>)',
    'CREATE TABLE t (a int, b int, c int, d date) <partitioning>',
  ],
  statement: [
    ...times(14, 'ALTER TABLE <table> <clause>'),
    ...times(6, 'ALTER TABLE <table>\n  <clause>,\n  <clause>'),
    ...times(3, 'ALTER TABLE <table> <partitions>'),
    ...times(2, 'CREATE TABLE <fresh> <other> (<body>)'),
    'CREATE OR REPLACE TABLE <other> (a int, b int UNIQUE)',
    'CREATE TABLE <other> LIKE <table>',
    'CREATE TABLE <other> AS SELECT a, b FROM <table>',
    'CREATE TEMPORARY TABLE <other> (a int, b int)',
    'DROP TABLE <maybe> <other>',
    'RENAME TABLE t TO swap, u TO t, swap TO u',
    'RENAME TABLE <other> TO <other>',
    'ALTER TABLE <other> RENAME TO <other>',
    ...times(2, 'CREATE <unique> INDEX <fresh> <index> ON <table> (<columns>)'),
    'CREATE OR REPLACE INDEX <index> ON <table> (<columns>)',
    ...times(2, 'DROP INDEX <maybe> <named> ON <table>'),
    '/*!50100 ALTER TABLE <table> <clause> */',
    '/* DROP TABLE t; */ SET @text = "x;\nDROP TABLE t; -- \'"',
    "DO 'it''s \\'; DROP TABLE t' -- ; DROP TABLE t\n",
  ],
  body: [
    'a int, b int, c int, d date',
    'a int AUTO_INCREMENT PRIMARY KEY, b int, c int UNIQUE, d date, <key>',
    'a int, b int, c int, d date, <key>, <key>',
    'a int, b int COMMENT "KEY (b);", c int, d date, <key>, <key>, <key>',
  ],
  key: [
    'PRIMARY KEY (<columns>)',
    'KEY (<columns>)',
    'INDEX <index> (<columns>)',
    'UNIQUE (<columns>)',
    'CONSTRAINT <index> UNIQUE KEY (<columns>)',
    'FOREIGN KEY (<column>) REFERENCES parent (a)',
    'FOREIGN KEY <foreign> (<column>) REFERENCES parent (a)',
    'CONSTRAINT <foreign> FOREIGN KEY (<column>) REFERENCES parent (a)',
    'FOREIGN KEY (<column>, <column>) REFERENCES parent (a, b) ON DELETE CASCADE',
  ],
  clause: [
    ...times(6, 'ADD <key>'),
    ...times(2, 'ADD COLUMN <fresh> <column> <type>'),
    ...times(2, 'DROP <maybe> <column>'),
    ...times(2, 'MODIFY <column> <type>'),
    ...times(3, 'DROP KEY <maybe> <named>'),
    'ADD (e int, KEY (e))',
    'CHANGE COLUMN <column> <column> <type>',
    'RENAME COLUMN <column> TO <column>',
    'RENAME INDEX <named> TO <index>',
    'DROP PRIMARY KEY',
    'DROP FOREIGN KEY <foreign>',
    'DROP CONSTRAINT <index>',
    "COMMENT = 'ADD KEY (a)'",
  ],
  partitioning: [
    'PARTITION BY HASH (a) PARTITIONS 4',
    'PARTITION BY KEY (a)',
    'PARTITION BY LIST (a) (PARTITION p0 VALUES IN (0, 9),\nPARTITION p1 VALUES IN (1), PARTITION p2 VALUES IN (2))',
  ],
  partitions: [
    '<partitioning>',
    'REMOVE PARTITIONING',
    'ADD PARTITION PARTITIONS 2',
    'ADD PARTITION (PARTITION p7 VALUES IN (7))',
    'COALESCE PARTITION 1',
    'DROP PARTITION p0, p2',
    'REORGANIZE PARTITION p1, p2 INTO (PARTITION p1 VALUES IN (1, 2))',
  ],
  type: [
    'int',
    'int NOT NULL',
    'int UNIQUE',
    'int PRIMARY KEY',
    'int AUTO_INCREMENT',
    'datetime',
    'int FIRST',
  ],
  columns: ['<column>', '<column>', '<column>, <column>', 'd, <column> DESC'],
  column: ['a', 'a', 'b', '`b`', 'C', 'e'],
  index: ['i', '`j`', 'K'],
  foreign: ['f', 'g'],
  named: ['<index>', '<index>', '<column>', '<column>', 'a_2', 'b_2', '<foreign>', '`PRIMARY`'],
  table: ['t', 't', 't', '`t`', '<other>'],
  other: ['t', 'u', 'u', 'v'],
  unique: ['', 'UNIQUE'],
  maybe: ['', '', 'IF EXISTS'],
  fresh: ['', '', 'IF NOT EXISTS'],
};

/** The statements of one database, without their delimiters. */
export function drawMigration(random: RandomStream): string[] {
  const drawn = Array.from({ length: 24 }, () => expand(grammar, 'statement', random));
  // The servers differ in whether RENAME TABLE sees a temporary table.
  const temporary = drawn.findIndex((statement) => statement.includes('TEMPORARY'));
  return [
    'CREATE TABLE parent (a int, b int, PRIMARY KEY (a, b))',
    expand(grammar, 'first', random),
    ...drawn.filter((statement, at) => temporary < 0 || at < temporary || !statement.startsWith('RENAME')),
  ];
}
