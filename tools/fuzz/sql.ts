/**
 * Our reader of placement policies. No library reads them, so the reference is the same text spelled in another way: with
 * other white space, other comments and keywords in the other case it must mean the same.
 */
import { readSql } from '#core/input/formats/sql/read';
import { change, excerpt } from './change';
import { expand, type Grammar } from './grammar';
import { differs, type Reader } from './reader';

const grammar: Grammar = {
  file: [
    '<policy>\n',
    '<policy>\n<policy>\n',
    '<policy>\n<table>\n',
    '<other>\n<policy>',
    '<policy>\n<table>\n<policy>',
    '<set>\n<policy>\n<set>\n',
  ],
  policy: [
    ...[
      'CREATE PLACEMENT POLICY <name> <options>;',
      'create placement policy if not exists <name> <options>;',
    ],
    ...[
      'ALTER PLACEMENT POLICY <name> <options>;',
      'CREATE OR REPLACE PLACEMENT POLICY <name>\n  <options>;',
    ],
    ...['DROP PLACEMENT POLICY <name>;', '/*T![placement] CREATE PLACEMENT POLICY <name> <options> */;'],
  ],
  options: [
    '<option>',
    '<option> <option>',
    '<option>,\n<option>',
    '<option> -- note\n<option> /* note */ <option>',
    '',
  ],
  option: [
    ...[
      'PRIMARY_REGION="<place>"',
      'REGIONS="<place>"',
      "REGIONS = '<place>,<place>'",
      'SCHEDULE="EVEN"',
      'FOLLOWERS=<count>',
    ],
    ...[
      'LEARNERS=<count>',
      'CONSTRAINTS="<constraints>"',
      "LEADER_CONSTRAINTS='<constraints>'",
      'FOLLOWER_CONSTRAINTS="<constraints>"',
    ],
    ...[
      'LEARNER_CONSTRAINTS="<constraints>"',
      'SURVIVAL_PREFERENCES="[zone, host]"',
      'followers <count>',
      'FOLOWERS=1',
    ],
  ],
  constraints: [
    '[<constraint>]',
    '[<constraint>, <constraint>]',
    '{<constraint>: 1, <constraint>: 2}',
    '{\\"<constraint>,<constraint>\\": 1}',
    '',
  ],
  constraint: ['+zone=z1', '-disk=hdd', '+region=us-east-1', '+zone=区一', '+engine=tiflash', 'zone=z1'],
  place: ['us-east-1', 'us-west-1', 'z1', '北京'],
  count: ['1', '2', '4', '0', '9', '"2"'],
  name: ['p1', '`p 2`', 'east_west', 'P1', '策略'],
  table: [
    'CREATE TABLE t1 (a int) PLACEMENT POLICY=<name>;',
    'ALTER TABLE db.t1 PLACEMENT POLICY `p 2`;',
    'ALTER DATABASE x PLACEMENT POLICY = DEFAULT;',
  ],
  set: [
    'SET GLOBAL <assignment>;',
    'SET @@GLOBAL.<assignment>, GLOBAL <assignment>;',
    'SET GLOBAL <assignment>, <assignment>;',
  ],
  assignment: [
    "tidb_gc_life_time = '24h'",
    '`tidb_gc_enable` := off',
    'tidb_mem_quota_query = 8 << 30',
    'tidb_enable_1pc = DEFAULT',
    'tidb_gc_lifetime = @a',
  ],
  other: ['USE test;', "INSERT INTO t VALUES ('it''s', \"a;b\");", 'SELECT 1; # note', 'DELIMITER //'],
};

const signs = [
  ...[
    ';',
    ',',
    '=',
    '"',
    "'",
    '`',
    '--',
    '-- ',
    '#',
    '/*',
    '*/',
    '/*T! ',
    '/*!50100 ',
    '(',
    ')',
    '\\',
    ' ',
    '\n',
    '?',
    '%s',
  ],
  ...['PLACEMENT', 'POLICY ', 'CREATE ', '{{ x }}', '[', '{', ':', '+', '@a', '0'],
];

export const sql: Reader = {
  name: 'sql',
  share: 1,
  draw: (random, corpus) => {
    const isOurs = corpus.length === 0 || random.below(5) > 0;
    return change(isOurs ? expand(grammar, 'file', random) : excerpt(corpus, random), signs, random);
  },
  compare: (text) => {
    const ours = answer(text);
    // TiDB refuses a SET GLOBAL with a wide or no-break space in it, and so it sets nothing.
    const other =
      /global/i.test(text) && /[^\S\t-\r ]|[\u0085\u200b]/.test(text) ? undefined : respelled(text);
    return other === undefined ? undefined : differs(ours, answer(other));
  },
};

function answer(text: string): string {
  const { file, findings } = readSql({ path: 'x.sql', text, start: 0 });
  const policies = file.policies.map(({ name, rules, tables, survivalPreferences }) => ({
    name: name.toLowerCase(),
    rules: rules.map(({ rule }) => rule),
    tables: tables.map((table) => table.toLowerCase()),
    labels: survivalPreferences.map((label) => label.text),
  }));
  // A wide or no-break space is told where it stands, and read as the ordinary one that the other spelling has.
  const codes = findings.map(({ code }) => code).filter((code) => code !== 'policies/full-width');
  const variables = file.assignments.map(({ name, value }) => [name, value?.toLowerCase()]);
  return JSON.stringify({ policies, variables, codes });
}

/** Strings, comments, the heads of those that are code, white space, words, and whatever else there is, letter by letter. */
const pieces =
  /'(?:[^'\\]|\\.|'')*'|"(?:[^"\\]|\\.|"")*"|`(?:[^`]|``)*`|(?:--(?=[\s\u0085\u200b]|$)|#)[^\n]*|\/\*(?:T!(?:\[[\w,]*\])?|M?!\d*|.*?\*\/)|\s+|\w+|./gsu;

/** Nothing where a string or a comment is not closed, or in other quotes: what it takes with it is anybody's guess. */
function respelled(text: string): string | undefined {
  // Inside a comment that is code, these signs close it, and `pieces` would take them for the start of another.
  if (/\/\*[TM]?!.*\*\/\*/s.test(text)) return undefined;
  const written: string[] = [];
  const all = [...text.matchAll(pieces)];
  const lastSemicolon = all.findLast(([piece]) => piece === ';' || piece === '；')?.index ?? -1;
  for (const { 0: piece, index } of all) {
    if (/^['"`“”＂‘’＇]$/.test(piece) || (piece === '/' && text[index + 1] === '*')) return undefined;
    // Two dashes are a comment or none by what stands behind them.
    const broken = written.at(-1) === '-' ? '/* other */\n' : '\n/* other */\t';
    // A last statement without a semicolon may end with its line, before what a client has printed.
    const gap = index > lastSemicolon && !piece.includes('\n') ? '/* other */\t' : broken;
    if (/^(?:\s|--[\s\u0085\u200b]|--$|#|\/\*(?![TM]?!))/.test(piece)) written.push(gap);
    else if (/^\w+$/.test(piece)) written.push(otherCase(piece));
    else written.push(piece);
  }
  return written.join('');
}

function otherCase(word: string): string {
  return word === word.toUpperCase() ? word.toLowerCase() : word.toUpperCase();
}
