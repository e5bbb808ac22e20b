import assert from 'node:assert/strict';
import { render } from '#core/base/messages/message';
import { addToImport } from '#core/generate/import/addition';
import { importFiles } from '#core/generate/import/import';
import { updatePlan } from '#core/generate/import/update';
import { isDumpOutdated } from '#core/model/sizing/measured/measured';
import { openWorkspace } from '#core/workspace/workspace';

const today = '2027-03-01';
const source = '# Prometheus, 2027-03-01';
const dayIn = (text: unknown) => /^asOf: (.*)/m.exec(String(text))?.[1];

describe('the day of an import', () => {
  const stores = (day: string) =>
    JSON.stringify({
      count: 1,
      stores: [
        {
          store: { id: 1, address: '10.0.0.1:20160', state_name: 'Up' },
          status: { capacity: '1TiB', available: '600GiB', last_heartbeat_ts: `${day}T12:00:00Z` },
        },
      ],
    });
  const schema = 'CREATE TABLE t (id BIGINT PRIMARY KEY);';
  const sizes =
    'TABLE_SCHEMA\tTABLE_NAME\tTABLE_ROWS\tDATA_LENGTH\tINDEX_LENGTH\nshop\tt\t1000000\t900000000\t0\n';
  const planOf = (files: readonly { path: string; text: unknown }[] = []) =>
    files.find(({ path }) => path === 'topology.plan.yaml')?.text;

  for (const [name, text, day] of [
    ['sizes of tables', sizes, today],
    ['a schema without sizes', schema, undefined],
    ['an old list of stores', stores('2026-12-24'), '2026-12-24'],
  ] as const)
    it(`is ${day} for ${name}`, () => {
      const answer = importFiles([{ path: 'out.txt', text }], { language: 'en', today });
      assert.ok(answer.ok);
      assert.equal(dayIn(planOf(answer.result.files)), day);
    });

  for (const [day, isOutdated] of [
    ['2027-02-28', true],
    [today, false],
  ] as const)
    it(`${isOutdated ? 'outranks' : 'does not outrank'} a list of stores of ${day}`, () => {
      const { clusters, plans } = openWorkspace(
        [
          { path: 'a.yaml', text: 'tikv_servers: [{ host: 10.0.0.1 }]\npd_servers: [{ host: 10.0.0.2 }]' },
          { path: 'a.plan.yaml', text: `asOf: ${today}\nworkload: { sizeOnDisk: 1 TB }` },
          { path: 'state/store.json', text: stores(day), state: true },
        ],
        {},
      );
      assert.deepEqual(
        clusters.map((cluster) => isDumpOutdated(cluster, plans.get(cluster))),
        [isOutdated],
      );
    });

  it('is set when sizes are added to a schema', () => {
    const first = importFiles([{ path: 'a.sql', text: schema }], { language: 'en', today: '2027-01-01' });
    const files = [{ path: 'topology.plan.yaml', text: String(first.ok && planOf(first.result.files)) }];
    const added = addToImport({ topology: 'topology.yaml', files }, [{ path: 'sizes.txt', text: sizes }], {
      language: 'en',
      today,
    });
    assert.equal(dayIn(added.ok && planOf(added.result.files)), today);
  });

  const events =
    '  events: [{ name: load, from: 2026-06-01, data: 1 TB }, { name: sale, from: 2027-11-11, qps: 2x }]';
  for (const [name, own, measured, day, passed] of [
    ['a new size', `sizeOnDisk: 1 TB ${source}`, 'sizeOnDisk: 2 TB', today, ['load']],
    ['the same size', `sizeOnDisk: 1 TB ${source}`, 'sizeOnDisk: 1 TB', today, ['load']],
    ['a size that the user wrote', 'sizeOnDisk: 1 TB', 'sizeOnDisk: 2 TB', today, ['load']],
    ['only a QPS', `sizeOnDisk: 1 TB ${source}`, 'qps: 5', '2026-03-01', []],
  ] as const)
    it(`is ${day} after an update with ${name}`, () => {
      const old = `asOf: 2026-03-01\nworkload:\n  ${own}\n${events}\n`;
      const update = updatePlan(
        'a.plan.yaml',
        old,
        `asOf: ${today}\nworkload:\n  ${measured} ${source}\n`,
        today,
      );
      assert.ok('text' in update);
      const named = update.warnings.flatMap(
        (warning) => /“(.*)” began/.exec(render(warning, 'en'))?.[1] ?? [],
      );
      assert.deepEqual([dayIn(update.text), named], [day, passed]);
    });
});
