import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { render } from '#core/base/messages/message';
import { readPasted } from '#core/input/import/read';
import { runs } from '../../../../../tools/mocha/runs';
import { box, pods, type Rows, tsv, vertical, wrappings } from '../pasted-texts';

/** The tables as `name=rows`, and the warnings. A refusal is `refused in LINE`. */
function outcomeOf(text: string): [tables: string, warnings: string] {
  const read = readPasted(text);
  if (read === undefined) return ['unknown', ''];
  if (!read.ok) return [`refused in ${read.line}`, ''];
  return [
    read.result.flatMap(({ tables = [] }) => tables.map(({ name, rows }) => `${name}=${rows}`)).join(' '),
    read.result.flatMap(({ warnings = [] }) => warnings.map((one) => render(one, 'en'))).join('\n'),
  ];
}

const tabs = 'TABLE_NAME\tTABLE_ROWS\tTABLE_COMMENT\n';
const middle = 'TABLE_NAME\tTABLE_COMMENT\tTABLE_ROWS\n';
const commas = 'TABLE_NAME,TABLE_ROWS,ENGINE\n';
const note = 'mysql: [Warning] Using a password on the command line interface can be insecure.';
const two = [
  ['TABLE_NAME', 'TABLE_ROWS', 'TABLE_COMMENT'],
  ['a', '1', ''],
  ['b', '2', ''],
];
const boxed = box(two).replace(/2 rows.*/, '');
const [border] = boxed.split('\n');

describe('the rows of a pasted table', () => {
  const cases: readonly (readonly [name: string, text: string, tables: string, warning?: RegExp])[] = [
    ['a quoted comment of three lines', `${tabs}a\t1\t"x\n\ny ""z"""\nb\t2\t\n`, 'a=1 b=2'],
    ['a quoted comment with a tab', `${middle}a\t"x\ny\tz"\t1\nb\t\t2\n`, 'a=1 b=2'],
    ['quotes that are text', `${tabs}a\t1\t"old\nb\t2\tdisks of 5"\n`, 'a=1 b=2'],
    ['two quotes around a prompt and a row', `${middle}a\t\t1\nb\t"\n$ ls\n\t2\nc\t"\t3\n`, 'refused in 3'],
    ['a quote before each comment', `${tabs}a\t1\t"x\nb\t2\t"y\nc\t3\t"z\n`, 'a=1 b=2 c=3'],
    ['quotes that are text in a CSV', `${commas}a,1,5" x\nb,2,y\nc,3,7" z\n`, 'a=1 b=2 c=3'],
    ['a raw comment at the end', `${tabs}a\t1\tx\nsince\n2020\nb\t2\ty\nold\n`, 'a=1 b=2'],
    ['a raw comment in the middle', `${middle}a\tx\n\nmore\nend\t1\nb\t\t2\n`, 'a=1 b=2'],
    ['a raw comment with a tab', `${tabs}a\t1\tx\ty\nb\t2\t\n`, 'a=1 b=2'],
    ['spaces after commas', 'TABLE_NAME, ENGINE, TABLE_ROWS\na, "x, y", 1\nb, z, 2\n', 'a=1 b=2'],
    ['a comma after each line', 'TABLE_NAME,TABLE_ROWS,\na,1,\nb,2,\n', 'a=1 b=2'],
    ['a comma after each row', 'TABLE_NAME,TABLE_ROWS\na,1,\nb,2,\n', 'a=1 b=2'],
    ['a comma after the header', 'TABLE_NAME, TABLE_ROWS, \na, 1\nb, 2\n', 'a=1 b=2'],
    ['a row like a prompt', `${commas}a,1,x\ntidb_b,2,x -> y\nc,3,x\n`, 'a=1 tidb_b=2 c=3'],
    ['a repeated header', `${commas}a,1,x\n${commas}b,2,x\n`, 'a=1 b=2'],
    ['a heading', `${commas}a,1,x\n\nOld tables, by size\nb,2,x\n`, 'a=1 b=2', /^Line 4 is not a row/],
    ['headings of one word', `${commas}shop\na,1,x\ncrm\nb,2,x\n`, 'a=1 b=2', /^Lines 2, 4 are not rows/],
    ['a warning of the client', `${middle}a\t\t1\n${note}\nb\t\t2\n`, 'a=1 b=2', /^Line 3/],
    ['a warning in a box', boxed.replace('| b', `${note}\n$&`), 'a=1 b=2', /^Line 5/],
    ['a heading in \\G', vertical(two).replace(/\*+ 2/, '\nOld tables\n$&'), 'a=1 b=2', /^Line 6/],
    [
      'a warning within a row of \\G',
      vertical(two).replace(/ +TABLE_ROWS/, `${note}\n$&`),
      'a=1 b=2',
      /^Line 3/,
    ],
    ['no blank before a bar', boxed.replace(/\| a +\|/, '| a|'), 'a=1 b=2'],
    ['no blank behind a bar', boxed.replace(/\| +2/, '|2'), 'a=1 b=2'],
    ['a border between rows', boxed.replace('| b', `${border}\n$&`), 'a=1 b=2'],
    [
      'a command between rows',
      `${commas}a,1,x\n$ tail -1 sizes\nb,2,x\n`,
      'a=1',
      /from line 4 on are left out/,
    ],
    ['another result after it', `${middle}a\t\t1\n\nSome text\nuser\thost\tuses\nann\tx\t7\n`, 'a=1'],
    ['a short row', `${commas}a,1,x\nb,2\nc,3,x\n`, 'refused in 3'],
    ['a long row', `${commas}a,1,x\nb,2,000,\nc,3,x\n`, 'refused in 3'],
    ['a wrapped number', `${middle}a\t\t10\n24\nb\t\t2\n`, 'refused in 3'],
    [
      'a number after an empty comment',
      'TABLE_NAME\tTABLE_ROWS\tTABLE_COMMENT\na\t1\t""\n7\nb\t2\t\n',
      'refused in 3',
    ],
    ['a last row with spaces for tabs', `${middle}a\tx\t1\nb   y   2\n`, 'refused in 3'],
    ['a short row after an empty line', `${commas}a,1,x\n\nb,2\n`, 'refused in 4'],
    [
      'two lines between Pods',
      pods(['c-pd-0'], ['c-pd-1']).replace('c-pd-1', 'Warning: old API\n\n$&'),
      'refused in 3',
    ],
    ['a row of 3 MB of quotes', `${commas}a,1,${'"'.repeat(3e6)}\n`, 'refused in 2'],
    ['dots in place of rows', `${commas}a,1,x\n...\nb,2,x\n`, 'refused in 3'],
    ['a quote that closes in another row', `${commas}a,1,"x\nb,2,"y"\n`, 'refused in 2'],
    ['the columns of a query', 'SELECT\ntable_name, table_rows,\nengine, data_length,\nversion\n', 'unknown'],
  ];
  for (const [name, text, tables, warning = /^$/] of cases) {
    it(`gives ${tables} for ${name}`, () => {
      const [found, warnings] = outcomeOf(text);
      assert.equal(found, tables);
      assert.match(warnings, warning);
    });
  }

  const quotedTabs = (rows: Rows) =>
    rows
      .map(
        (row) =>
          `${row.map((cell) => (/["\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)).join('\t')}\n`,
      )
      .join('');
  const raw = (rows: Rows) => rows.map((row) => `${row.join('\t')}\n`).join('');
  const comments = fc
    .array(fc.constantFrom('old', ' ', '\n', '"', ',', ';', '7', ' | ', '订单'), { maxLength: 5 })
    .map((pieces) => pieces.join('').trimStart())
    // Printed raw, such a comment looks like an empty comment in quotes, followed by a stray line.
    .filter((comment) => !/^" *" *\n/.test(comment));
  const tables = fc
    .tuple(fc.array(comments, { minLength: 1, maxLength: 5 }), fc.boolean())
    .map(([all, isLast]) =>
      [
        ['TABLE_NAME', 'TABLE_ROWS', 'TABLE_COMMENT'],
        ...all.map((comment, at) => [`t${at}`, `${at + 10}`, comment]),
      ].map(([name = '', count = '', comment = '']) =>
        isLast ? [name, count, comment] : [name, comment, count],
      ),
    );
  const wanted = (rows: Rows) =>
    rows
      .slice(1)
      .map((_, at) => `t${at}=${at + 10}`)
      .join(' ');

  it('are all read, whatever their comments contain', () => {
    const forms = fc.constantFrom(tsv, raw, quotedTabs, wrappings.commas ?? tsv, wrappings.semicolons ?? tsv);
    fc.assert(
      fc.property(tables, forms, (rows, print) => assert.equal(outcomeOf(print(rows))[0], wanted(rows))),
      runs(2000),
    );
  });

  it('are never dropped silently if other lines come between them', () => {
    const forms = fc.constantFrom(raw, quotedTabs, ...Object.values(wrappings));
    const others = fc.array(fc.constantFrom('', note, 'Archive', 'Old tables', '$ ls', '--', '"', '归档'), {
      minLength: 1,
      maxLength: 3,
    });
    fc.assert(
      fc.property(tables, forms, others, fc.nat(), (rows, print, lines, at) => {
        const printed = print(rows).split('\n');
        const text = printed.toSpliced(3 + (at % printed.length), 0, ...lines).join('\n');
        const [found, warnings] = outcomeOf(text);
        assert.ok(
          found === wanted(rows) || /^refused|^unknown/.test(found) || /line \d/i.test(warnings),
          text,
        );
      }),
      runs(3000),
    );
  });
});
