import { adding, base, beside, table } from './table';

const nodes = (count: number) =>
  [1, 2, 3].slice(0, count).reduce((text, at) => adding('tiflash_servers', `host: 10.0.5.${at}`, text), base);
const set = (what: string, setting: string) => `ALTER ${what} SET TIFLASH REPLICA ${setting};`;
const files = (count: number, ...sql: string[]) => beside({ 'policies.sql': sql.join('\n') }, nodes(count));

table('a change where SQL sets the TiFlash replicas', [
  [
    'new labels are a step',
    files(3, set('TABLE d.a', '2')),
    files(3, set('TABLE d.a', '2 LOCATION LABELS "zone"')),
    ['`d`.`a` SET TIFLASH REPLICA 2 LOCATION LABELS "zone"', 'rollback: ', 'SET TIFLASH REPLICA 2;'],
  ],
  [
    'fewer replicas keep their labels',
    files(3, set('TABLE d.a', '3 LOCATION LABELS "zone"')),
    files(2, set('TABLE d.a', '2 LOCATION LABELS "zone"')),
    ['SET TIFLASH REPLICA 2 LOCATION LABELS "zone"', 'tiup scale-in'],
  ],
  [
    'wanted files without the statement remove no replica',
    { ...files(2, set('TABLE d.a', '2')), 'topology.plan.yaml': 'workload: { tables: [{ name: d.a }] }' },
    nodes(3),
    ['tiup scale-out'],
    ['SET TIFLASH REPLICA'],
  ],
  [
    'a table keeps its own setting when its database gets another',
    files(3, set('DATABASE d', '1'), set('TABLE d.a', '3')),
    files(3, set('DATABASE d', '2'), set('TABLE d.a', '3')),
    ['ALTER DATABASE `d` SET TIFLASH REPLICA 2', '`d`.`a` SET TIFLASH REPLICA 3'],
  ],
]);

const planned = (keys: string, tiflash: number) =>
  beside(
    {
      'topology.plan.yaml': `workload: { data: 1 TB, tables: [{ ${keys}, rows: 1e6, tiflash: ${tiflash} }] }`,
    },
    nodes(2),
  );

table(
  'a statement names only a table that the user has named',
  [
    ['name: analytics, row: 1000 B', `\${TABLE}`],
    ['row: 200 B', `\${TABLE}`],
    ['name: analytics, row: 200 B', '`analytics`'],
  ].map(([keys = '', name]) => [
    keys,
    planned(keys, 1),
    planned(keys, 2),
    [`${name} SET TIFLASH REPLICA 2`, 'rollback: ', `${name} SET TIFLASH REPLICA 1`],
  ]),
);
