/**
 * Our reader of schemas, on migrations with slips in them. The reference is the same text after a comment and a statement
 * that change nothing. `server/test/import/mariadb.ts` compares whole migrations with a server.
 */
import { readOtherSql } from '#core/input/import/read';
import { schemaOf } from '#core/input/import/schema/schema';
import { change } from './change';
import { drawMigration } from './migrations';
import { differs, type Reader } from './reader';

const signs = [
  ...[
    ';',
    ',',
    '.',
    '=',
    '"',
    "'",
    '`',
    '-- ',
    '#',
    '/*',
    '*/',
    '/*!50100 ',
    '(',
    ')',
    '\\',
    '|',
    '\n',
    '\\G',
    '$$',
  ],
  ...[
    '\nDELIMITER $$\n',
    ';CREATE PROCEDURE p() BEGIN ',
    ' END;',
    '\nmysql> ',
    ';USE d;',
    ' PARTITIONS 99999999999 ',
  ],
];

export const schema: Reader = {
  name: 'schema',
  share: 0.25,
  draw: (random) =>
    change(
      drawMigration(random)
        .slice(0, 3 + random.below(8))
        .join(';\n'),
      signs,
      random,
    ),
  compare: (text) =>
    differs(answer(`DO 0;\n${text}`), answer(`/* DROP TABLE t; */ DO 'DROP TABLE t;';\n${text}`)),
};

function answer(text: string): string {
  const read = readOtherSql('x.sql', text);
  return JSON.stringify(read?.ok ? schemaOf([{ path: 'x.sql', parts: read.result }]) : read);
}
