import { strict as assert } from 'node:assert';
import { wholeFiles } from '#core/commands/library/pasted';
import { addToImport } from '#core/generate/import/addition';
import { importFiles } from '#core/generate/import/import';
import { leastNodes } from '#core/model/capacity/least-nodes';
import { describeCluster } from '#core/model/description/describe';
import { messages } from '#core/model/description/messages';
import { tablesOf } from '#core/model/description/tables';
import type { InputFile } from '#core/workspace/files';
import { openWorkspace } from '#core/workspace/workspace';

const topology = {
  path: 'topology.yaml',
  text: 'pd_servers: [{ host: p }]\ntikv_servers: [{ host: k }]\ntiflash_servers: [{ host: a }, { host: b }]\n',
};

function opened(...files: InputFile[]) {
  const { clusters, plans } = openWorkspace([topology, ...files]);
  const [cluster] = clusters;
  assert.ok(cluster);
  return [cluster, plans.get(cluster)] as const;
}

/** Returns each table that has replicas: its name, their number and their labels. */
function replicasIn(...files: InputFile[]): string {
  return tablesOf(...opened(...files), () => undefined)
    .flatMap(({ name, tiflash, tiflashLabels = ['?'] }) =>
      tiflash === 0 ? [] : [name, tiflash, ...tiflashLabels].join(' '),
    )
    .sort()
    .join(', ');
}

const sql = (text: string) => ({
  path: 'policies.sql',
  text: text.replaceAll('<set>', 'SET TIFLASH REPLICA'),
});
const plan = (tables: string) => ({ path: 'topology.plan.yaml', text: `workload: { tables: [${tables}] }` });

describe('the TiFlash replicas that SQL sets', () => {
  const schema = 'USE d; CREATE TABLE a (x int); CREATE TABLE b (x int);';
  for (const [statements, expected] of [
    ['ALTER TABLE a <set> 2;', 'd.a 2'],
    ['alter table `d`.`a` set tiflash\nreplica 2 location labels \'zone\', "host"', 'd.a 2 zone host'],
    ['ALTER TABLE a <set> 2 LOCATION LABELS "zone"; ALTER TABLE a <set> 1;', 'd.a 1'],
    ['ALTER TABLE a <set> 2; ALTER TABLE a <set> 0;', ''],
    ['ALTER DATABASE d <set> 1; CREATE TABLE c (x int);', 'd.a 1, d.b 1'],
    ['ALTER SCHEMA <set> 2 LOCATION LABELS "zone"; ALTER TABLE b <set> 0;', 'd.a 2 zone'],
    ['ALTER TABLE a <set> 2; ALTER DATABASE d <set> 1;', 'd.a 1, d.b 1'],
    ['CREATE TABLE e.a (x int); ALTER DATABASE e <set> 1;', 'e.a 1'],
    ['ALTER DATABASE e <set> 1;', 'e.* 1'],
    ['ALTER TABLE e.z <set> 1;', 'e.z 1'],
    [
      'ALTER TABLE a <set> 2 LOCATION LABELS "zone"; CREATE TABLE c LIKE a; ALTER TABLE a <set> 1;',
      'd.a 1, d.c 2 zone',
    ],
    ['ALTER TABLE a <set> 2; CREATE TABLE IF NOT EXISTS a (x int);', 'd.a 2'],
    ['ALTER TABLE a <set> 2; DROP TABLE b, a; CREATE TABLE a (x int);', ''],
    ['ALTER TABLE a <set> 2; RENAME TABLE a TO c;', 'd.c 2'],
    ['ALTER TABLE a <set> 2; ALTER TABLE a RENAME TO c; ALTER TABLE c RENAME COLUMN x TO y;', 'd.c 2'],
    ['ALTER TABLE a <set> two; ALTER TABLE b <set> 2 LOCATION LABELS zone;', ''],
    ['-- ALTER TABLE a <set> 2;\nALTER TABLE b SET HYPO TIFLASH REPLICA 1;', ''],
  ] as const)
    it(`${statements} gives “${expected}”, as written and as imported`, () => {
      const file = sql(`${schema}\n${statements}`);
      assert.equal(replicasIn(file), expected);
      const imported = importFiles([file], { language: 'en' });
      assert.ok(imported.ok);
      assert.equal(replicasIn(...wholeFiles(imported.result)), expected);
    });

  for (const [tables, statements, expected] of [
    ['{ name: a, tiflash: 1 }, { name: b, tiflash: 1 }', 'ALTER TABLE d.A <set> 2;', 'a 2, b 1 ?'],
    ['{ name: d.a, tiflash: 2 }', 'ALTER TABLE a <set> 0;', ''],
    ['{ name: d.a, tiflash: 1 }', 'ALTER TABLE e.a <set> 2;', 'd.a 1 ?, e.a 2'],
    ['{ name: d.a }, { name: e.b }', 'ALTER DATABASE d <set> 2;', 'd.a 2'],
    ['{ name: a }', 'ALTER DATABASE d <set> 2;', 'a 2'],
    ['{ name: a }', 'ALTER DATABASE d <set> 2; ALTER DATABASE e <set> 1;', 'd.* 2, e.* 1'],
  ] as const)
    it(`${statements} beside the plan's ${tables} gives “${expected}”`, () => {
      assert.equal(replicasIn(plan(tables), sql(statements)), expected);
    });

  it('needs a node for each replica of a table that the plan does not list', () => {
    const files = [plan('{ name: a, tiflash: 1 }'), sql('ALTER TABLE b <set> 4;')];
    assert.equal(leastNodes(describeCluster(...opened(...files)).demand.subject).get('tiflash'), 4);
  });

  it('does not guess the size of a table that the plan does not list, and says so', () => {
    const sized = { path: 'topology.plan.yaml', text: 'workload: { data: 2 TB }' };
    const { classes, assumptions } = describeCluster(...opened(sized, sql('ALTER TABLE b <set> 2;')));
    assert.deepEqual(
      classes.map(({ share }) => Math.round(share * 100)),
      [100, 0],
    );
    assert.ok(assumptions.some(({ template }) => template === messages.tiflashUnlisted));
  });

  it('follows each later import, also back to an earlier count', () => {
    const schema = (count: number) => [sql(`CREATE TABLE a (x int); ALTER TABLE a <set> ${count};`)];
    const first = importFiles(schema(2), { language: 'en' });
    assert.ok(first.ok);
    const files = new Map(wholeFiles(first.result).map((file) => [file.path, file]));
    for (const count of [1, 2]) {
      const folder = { topology: topology.path, files: [...files.values()] };
      const added = addToImport(folder, schema(count), { language: 'en' });
      assert.ok(added.ok);
      for (const file of wholeFiles(added.result)) files.set(file.path, file);
      assert.equal(replicasIn(...files.values()), `a ${count}`);
    }
  });

  it('sizes TiFlash as if the plan had the count', () => {
    const bytes = (...files: InputFile[]) =>
      describeCluster(...opened(...files)).demand.sheet.value('tiflash_storage')?.mid;
    const table = (tiflash: number) => plan(`{ name: a, rows: 1e9, row: 200 B, tiflash: ${tiflash} }`);
    assert.notEqual(bytes(table(1)), bytes(table(2)));
    assert.equal(bytes(table(1), sql('ALTER TABLE a <set> 2;')), bytes(table(2)));
  });
});
