import { strict as assert } from 'node:assert';
import { change, size } from '#core/index';
import { tableMatcher } from '#core/input/cluster/table-names';

const hosts = (...machines: number[]) => `[${machines.map((machine) => `{ host: 10.0.0.${machine} }`)}]`;
const five = (table: string) => `ALTER TABLE ${table} PLACEMENT POLICY=five;`;

/** Returns a cluster with two tables. The first has a tenth of the data. */
function filesOf([small, large]: readonly string[], sql: string) {
  return [
    {
      path: 'a.yaml',
      text: `pd_servers: ${hosts(1, 2, 3)}\ntidb_servers: ${hosts(4, 5)}\ntikv_servers: ${hosts(6, 7, 8, 9, 10)}`,
    },
    {
      path: 'a.plan.yaml',
      text: `workload: { tables: [{ name: ${small}, rows: 1e6, row: 1 kB }, { name: ${large}, rows: 9e6, row: 1 kB }] }`,
    },
    { path: 'policies.sql', text: `CREATE PLACEMENT POLICY five FOLLOWERS=4; ${sql}` },
  ];
}

describe('tables of one name in two databases', () => {
  it('ignores the database only where one side has none', () => {
    const matches = tableMatcher(['a.t', 'b.t', 'u']);
    assert.deepEqual(['A.T', 'c.t', 't', 'c.u'].map(matches), [['a.t'], [], ['a.t', 'b.t'], ['u']]);
  });

  for (const [names, sql, tag = ''] of [
    [['a.t', 'b.t'], five('`A`.`t`')],
    [['a.t', 'b.t'], `USE a; ${five('t')}`, ' @all'],
    [['a.t', 'b.t'], `${five('a.t')} ALTER TABLE b.t PLACEMENT POLICY=DEFAULT;`],
    [['a.t', 't'], five('a.t'), ' @all'],
    [['t', 'u'], five('a.t')],
    [['a.t', 'a.u'], five('t'), ' @all'],
    [['t', 'u'], `${five('t')} ${five('u')} ALTER TABLE a.u PLACEMENT POLICY=DEFAULT;`],
  ] as const)
    it(`gives five replicas only to the first of ${names} after ${sql}${tag}`, () => {
      const answer = size(filesOf(names, sql));
      assert.ok(answer.ok);
      const figure = (name: string) => answer.result.figures.find((one) => one.name === name)?.value ?? 0;
      const copies = figure('storage.replicated') / figure('storage.logical');
      assert.ok(Math.abs(copies - (0.1 * 5 + 0.9 * 3)) < 0.01, `${copies} copies`);
    });

  it('attaches a policy to the second table, although another table is named without its database', () => {
    const today = five('a.t') + five('other');
    const answer = change(filesOf(['a.t', 'b.t'], today), filesOf(['a.t', 'b.t'], today + five('b.t')));
    assert.ok(answer.ok);
    const commands = answer.result.steps.flatMap((step) => step.commands).join('\n');
    assert.deepEqual(commands.replace(/[`\\]/g, '').match(/ALTER TABLE \S+/g), ['ALTER TABLE b.t']);
  });
});
