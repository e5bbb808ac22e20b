/** Output as TiUP, kubectl and `mysql` print it, from rows whose first is the header. */

export type Rows = readonly (readonly string[])[];

function padded(rows: Rows): string[][] {
  const width = (column: number) => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) => row.map((cell, column) => cell.padEnd(width(column))));
}

export function aligned(rows: Rows, gap = '   '): string {
  return padded(rows)
    .map((row) => `${row.join(gap).trimEnd()}\n`)
    .join('');
}

export function display([header = [], ...rows]: Rows, more = ''): string {
  const table = aligned([header, header.map((name) => '-'.repeat(name.length)), ...rows], '  ');
  const head = 'Cluster type:       tidb\nCluster name:       shop\nCluster version:    v8.5.2\n';
  return `${head}${more}${table}Total nodes: ${rows.length}\n`;
}

export function box(rows: Rows): string {
  const cells = padded(rows);
  const border = `+${cells[0]?.map((cell) => '-'.repeat(cell.length + 2)).join('+')}+\n`;
  const [header, ...body] = cells.map((row) => `| ${row.join(' | ')} |\n`);
  return `${border}${header}${border}${body.join('')}${border}${body.length} rows in set (0.00 sec)\n`;
}

export function vertical([header = [], ...rows]: Rows): string {
  const width = Math.max(...header.map((name) => name.length));
  const stars = '*'.repeat(27);
  const printed = rows.map((row, index) => {
    const fields = header.map((name, column) => `${name.padStart(width)}: ${row[column]}\n`);
    return `${stars} ${index + 1}. row ${stars}\n${fields.join('')}`;
  });
  return `${printed.join('')}${rows.length} rows in set (0.00 sec)\n`;
}

export function tsv(rows: Rows): string {
  return rows.map((row) => `${row.map((cell) => cell.replaceAll('\n', '\\n')).join('\t')}\n`).join('');
}

function csv(rows: Rows, delimiter: string): string {
  const quoted = (cell: string) => (/[",;\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
  return rows.map((row) => `${row.map(quoted).join(delimiter)}\n`).join('');
}

export const wrappings: Readonly<Record<string, (rows: Rows) => string>> = {
  box,
  vertical,
  tabs: tsv,
  commas: (rows) => csv(rows, ','),
  semicolons: (rows) => csv(rows, ';'),
};

export const instances: Rows = [
  ['ID', 'Role', 'Host', 'Ports', 'OS/Arch', 'Status', 'Data Dir', 'Deploy Dir'],
  ['a:2379', 'pd', 'a', '2379/2380', 'linux/x86_64', 'Up|L|UI', '/d/pd', '/o/pd'],
  ['a:4000', 'tidb (patched)', 'a', '4000/10080', 'linux/x86_64', 'Down', '-', '/o/db'],
  ['b:20160', 'tikv', 'b', '20160/20180', 'linux/x86_64', 'Pending Offline', '/d/kv', '/o/kv'],
  ['c:9000', 'tiflash (write)', 'c', '9000/8123/3930/20170/20292/8234', 'linux/x86_64', 'Up', '/d/f', '/o/f'],
];

export const stores: Rows = [
  [
    'STORE_ID',
    'ADDRESS',
    'STORE_STATE',
    'STORE_STATE_NAME',
    'LABEL',
    'VERSION',
    'CAPACITY',
    'AVAILABLE',
    'LEADER_SIZE',
  ],
  ['1', 'a:20160', '0', 'Down', '[{"key": "zone", "value": "x"}]', '8.5.2', '1TiB', '24GiB', '700'],
  ['2', 'b:20160', '0', 'Disconnected', 'null', '8.5.2', '0B', '0B', '0'],
  ['3', 'c:3931', '0', 'Up', '[{"key": "engine", "value": "tiflash"}]', 'v8.5.2', '2TiB', '1TiB', '0'],
];

/** Each Pod is its name, and perhaps READY, STATUS, RESTARTS and NODE. */
export function pods(...list: Rows): string {
  return aligned([
    ['NAME', 'READY', 'STATUS', 'RESTARTS', 'AGE', 'IP', 'NODE', 'NOMINATED NODE', 'READINESS GATES'],
    ...list.map(([name = '', ready = '1/1', status = 'Running', restarts = '0', node = 'n1']) => [
      name,
      ready,
      status,
      restarts,
      '9d',
      '10.0.0.1',
      node,
      '<none>',
      '<none>',
    ]),
  ]);
}
