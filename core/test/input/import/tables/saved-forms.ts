/** Writes one result of a query as SQL tools and spreadsheets save it. The layouts follow each tool's output or source. */

import { box, type Rows, tsv, vertical } from '../pasted-texts';

type Form = (rows: Rows) => string;

const text = (lines: readonly string[]) => `${lines.join('\n')}\n`;
const mapped = (rows: Rows, change: (cell: string) => string) => rows.map((row) => row.map(change));
const withNull = (rows: Rows, word: string) => mapped(rows, (cell) => (cell === 'NULL' ? word : cell));
const numbered = (rows: Rows, name: string) => rows.map((row, at) => [at === 0 ? name : String(at), ...row]);

/** Draws padded rows. Each style has the left edge, the separator and the right edge, and that of a rule also the fill. */
function drawn(
  rows: Rows,
  row: readonly string[],
  rules: { top?: string; head: string; between?: string; end?: string },
) {
  const widths = (rows[0] ?? []).map((_, at) => Math.max(...rows.map((cells) => cells[at]?.length ?? 0)));
  const [left = '', separator = '', right = ''] = row;
  const rule = (style?: string) => {
    const [first = '', cross = '', last = '', fill = ''] = style ?? '';
    const cells = widths.map((width) => fill.repeat(width + separator.length - 1));
    return style === undefined ? [] : [(first + cells.join(cross) + last).trim()];
  };
  const [header = '', ...body] = rows.map(
    (cells) => left + cells.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join(separator) + right,
  );
  return text([
    ...rule(rules.top),
    header,
    ...rule(rules.head),
    ...body.flatMap((line, at) => [...rule(at === 0 ? undefined : rules.between), line]),
    ...rule(rules.end),
  ]);
}

const bars = (bar: string) => [`${bar} `, ` ${bar} `, ` ${bar}`];

function csv(rows: Rows, delimiter: string, quote = '""', quotesAll = false): string {
  const cellOf = (cell: string) =>
    quotesAll || cell.includes(delimiter) || cell.includes('"') ? `"${cell.replaceAll('"', quote)}"` : cell;
  return text(mapped(rows, cellOf).map((row) => row.join(delimiter)));
}

function markdown([header = [], ...body]: Rows, rule: string, edge = '|'): string {
  return text(
    [header, header.map(() => rule), ...body].map((row) => `${edge} ${row.join(' | ')} ${edge}`.trim()),
  );
}

/** Writes the numbers with a separator of thousands and a decimal mark. */
function inLocale(rows: Rows, group: string, mark: string): Rows {
  return mapped(rows, (cell) => {
    const [, whole, fraction] = /^(\d+)(?:\.(\d+))?$/.exec(cell) ?? [];
    return whole === undefined
      ? cell
      : whole.replace(/\B(?=(?:\d{3})+$)/g, group) + (fraction ? mark + fraction : '');
  });
}

/** Returns one object for each row. `toValue` gives the JSON value of a cell that is not NULL. */
function objects([header = [], ...body]: Rows, toValue = (cell: string): unknown => cell) {
  return body.map((row) =>
    Object.fromEntries(row.map((cell, at) => [header[at], cell === 'NULL' ? null : toValue(cell)])),
  );
}

/** The forms that show where they end, so that the loss of any line is noticed. */
export const closedForms: Readonly<Record<string, Form>> = {
  mysql: box,
  'DataGrip, JSON': (rows) =>
    text([
      JSON.stringify(
        objects(rows, (cell) => (/^\[|^\d+(?:\.\d+)?$/.test(cell) ? JSON.parse(cell) : cell)),
        null,
        2,
      ),
    ]),
  'Navicat, JSON': (rows) => text([JSON.stringify({ RECORDS: objects(rows) }, null, 2)]),
  'mycli, mysql_unicode': (rows) =>
    drawn(withNull(rows, '<null>'), bars('│'), { top: '┌┬┐─', head: '├┼┤─', end: '└┴┘─' }),
  'mycli, mysql_heavy': (rows) => drawn(rows, bars('┃'), { top: '┏┳┓━', head: '┣╋┫━', end: '┗┻┛━' }),
  'mycli, double': (rows) => drawn(rows, bars('║'), { top: '╔╦╗═', head: '╠╬╣═', end: '╚╩╝═' }),
  'mycli, psql': (rows) => drawn(rows, bars('|'), { top: '+++-', head: '|+|-', end: '+++-' }),
  'DataGrip, pretty': (rows) =>
    drawn(numbered(rows, '#'), ['|', '|', '|'], { top: '+++-', head: '+++-', end: '+++-' }),
};

export const openForms: Readonly<Record<string, Form>> = {
  'mysql -B': tsv,
  'mysql \\G': vertical,
  'INTO OUTFILE': (rows) => csv(withNull(rows, '\\N'), ',', '\\"', true),
  'mycli \\G': ([header = [], ...body]) =>
    text(
      withNull(body, '<null>').flatMap((row, at) => [
        `***************************[ ${at + 1}. row ]***************************`,
        ...row.map((cell, column) => `${header[column]?.padEnd(17)} | ${cell}`),
      ]),
    ),
  'mycli, grid': (rows) =>
    drawn(rows, bars('|'), { top: '+++-', head: '+++=', between: '+++-', end: '+++-' }),
  'mycli, fancy_grid': (rows) =>
    drawn(rows, bars('│'), { top: '╒╤╕═', head: '╞╪╡═', between: '├┼┤─', end: '╘╧╛═' }),
  'mycli, github': (rows) => drawn(rows, bars('|'), { head: '|||-' }),
  'mycli, orgtbl': (rows) => drawn(rows, bars('|'), { head: '|+|-' }),
  'mycli, jira': ([header = [], ...body]) =>
    text([`|| ${header.join(' || ')} ||`, ...body.map((row) => `| ${row.join(' | ')} |`)]),
  psql: (rows) => `${drawn(rows, [' ', ' | ', ''], { head: ' + -' })}(${rows.length - 1} rows)\n`,
  'DBeaver, text view': (rows) => drawn(withNull(rows, '[NULL]'), ['', '|', '|'], { head: ' ++-' }),
  'DBeaver, TXT': (rows) =>
    drawn(
      mapped(withNull(rows, ''), (cell) =>
        cell.startsWith('[') ? `"${cell.replaceAll('"', '\\"')}"` : cell,
      ),
      ['|', '|', '|'],
      { head: '|||-' },
    ),
  'DataGrip, Markdown': (rows) =>
    markdown(
      mapped(rows, (cell) => cell.replace(/[_[\]]/g, '\\$&')),
      ':---',
    ),
  'DataGrip, CSV with row numbers': (rows) => csv(numbered(rows, '#'), ','),
  'DataGrip, TSV with row numbers': (rows) => tsv(numbered(rows, '#')),
  'Markdown without outer bars': (rows) => markdown(rows, '---:', ''),
  'Markdown in a ticket': (rows) =>
    `## Stores\n\n${markdown(rows, '---')}\nThe disks:\n\n${markdown(
      [
        ['host', 'disk'],
        ['a', '1'],
      ],
      '---',
    )}`,
  'MySQL Workbench, copied rows': ([header = [], ...body]) =>
    text([
      `# ${header.join(', ')}`,
      ...mapped(body, (cell) => (cell === 'NULL' ? cell : `'${cell.replaceAll('"', '\\"')}'`)).map((row) =>
        row.join(', '),
      ),
    ]),
  'MySQL Workbench, copied with tabs': (rows) => `# ${tsv(rows)}`,
  'tabs, with every cell in quotes': (rows) =>
    csv(withNull(rows, ''), '\t', '""', true).replaceAll('\n', '\r\n'),
  'CSV with bars': (rows) => csv(rows, '|'),
  'Excel in German': (rows) => `sep=;\n${csv(inLocale(rows, '.', ','), ';')}`,
  'Excel in German, without separators of thousands': (rows) => csv(inLocale(rows, '', ','), ';'),
  'Excel in French': (rows) => csv(inLocale(rows, '\u202f', ','), ';'),
  'Excel in Switzerland': (rows) => csv(inLocale(rows, "'", '.'), ';'),
  'Excel in Chinese': (rows) => `\ufeff${csv(numbered(inLocale(rows, ',', '.'), '序号'), ',')}`,
};

/** The forms that are refused. */
export const unreadForms: Readonly<Record<string, Form>> = {
  'mycli, plain': (rows) => drawn(rows, ['', '  ', ''], { head: '    ' }).replace('\n\n', '\n'),
  'mycli, simple': (rows) => drawn(rows, ['', '  ', ''], { head: '   -' }),
  'tabs that became spaces': (rows) => tsv(rows).replaceAll('\t', ' '),
  HTML: (rows) =>
    text([
      '<table>',
      ...rows.flatMap((row) => ['<tr>', ...row.map((cell) => `<td>${cell}</td>`), '</tr>']),
      '</table>',
    ]),
};
