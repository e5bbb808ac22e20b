import { strict as assert } from 'node:assert';
import { message, render } from '#core/base/messages/message';
import { change } from '#core/commands/change';
import { adding, base, beside, configured } from './table';
import { type Files, healthDump, inputFiles, runbookOf } from './written';

const old = base.replace('v8.5.1', 'v7.5.1');
const planned = (text: string, plan: string) => beside({ 'topology.plan.yaml': plan }, text);

/** Three machines of 64 GiB, each with so many stores. */
function shared(stores: number, cache: string): Files {
  const servers = [1, 2, 3].flatMap((zone) =>
    Array.from(
      { length: stores },
      (_, at) =>
        `  - { host: 10.0.${zone}.7, port: ${20160 + at}, status_port: ${20180 + at}, config: { server.labels: { zone: z${zone}, host: h${zone} } } }\n`,
    ),
  );
  const text = base.replace(/(?<=tikv_servers:\n)[\s\S]*/, servers.join(''));
  return planned(
    configured(`tikv: { storage.block-cache.capacity: ${cache} }`, text),
    'hardware: { default: { memory: 64 GiB } }\n',
  );
}

const withTidb = (cache: string, host: string) =>
  planned(
    configured(
      `tikv: { storage.block-cache.capacity: ${cache} }`,
      adding('tidb_servers', `host: ${host}\n  - { host: ${host}, port: 4001, status_port: 10081 }`),
    ),
    // The statistics of so many tables take 13 GiB in each TiDB server.
    'workload: { tableCount: 3000000 }\nhardware: { default: { memory: 256 GiB } }\nhosts: { 10.0.1.2: { memory: 64 GiB } }\n',
  );

const pods = (version: string, config: string) =>
  `apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: { name: shop }\nspec: { version: ${version}, pd: { replicas: 3 }, tidb: { replicas: 2 }, tikv: { replicas: 3, config: "${config}" } }\n`;

const zoneObjective = (text: string) => planned(text, 'objectives: { survive: zone }\n');
const replaced = base.replace('10.0.2.1', '10.0.2.5').replace('10.0.2.2', '10.0.2.6');
const withNewPd = (text: string) =>
  planned(text, 'objectives: { survive: zone }\nhosts: { 10.0.2.5: { labels: { zone: z2 } } }\n');
const oldKey = 'raftstore.report-min-resolved-ts-interval';
const newKey = 'raftstore.pd-report-min-resolved-ts-interval';

/** The beginnings of the steps' titles, and the flaws that are left with their first and last step. */
const rows: readonly (readonly [name: string, Files, Files, steps: string[], flaws?: string[]])[] = [
  [
    'the cache grows after its neighbour has left',
    shared(2, '14GiB'),
    shared(1, '28GiB'),
    ['Remove', 'Remove', 'Remove', 'Prune th', 'Change storage.block-cache'],
  ],
  [
    'caches that are too large at both ends do not get larger on the way',
    shared(3, '14GiB'),
    shared(2, '21GiB'),
    ['Remove', 'Remove', 'Remove', 'Prune th', 'Change storage.block-cache'],
  ],
  [
    'the cache shrinks before its neighbour comes',
    shared(1, '28GiB'),
    shared(2, '14GiB'),
    ['Change storage.block-cache', 'Add 3 TiKV'],
  ],
  [
    'the cache grows after TiDB has left the machine',
    withTidb('16GiB', '10.0.1.2'),
    withTidb('36GiB', '10.0.8.1'),
    ['Add 2 TiDB', 'Remove 2 TiDB', 'Change storage.block-cache'],
  ],
  [
    'a renamed key goes before the upgrade and comes after it',
    configured(`tikv: { ${oldKey}: 5s }`, old),
    configured(`tikv: { ${newKey}: 5s }`),
    [`Change ${oldKey}`, 'Upgrade', `Change ${newKey}`],
  ],
  [
    'other keys wait for a new one, so that TiKV restarts once for both',
    old,
    configured(`tikv: { server.grpc-concurrency: 8, ${newKey}: 5s }`),
    ['Upgrade', 'Change server.grpc-concurrency'],
  ],
  [
    'the configuration of a manifest is patched twice for a renamed key',
    pods('v7.5.1', `${oldKey} = '5s'`),
    pods('v8.5.1', `${newKey} = '5s'`),
    [`Change ${oldKey}`, 'Upgrade', `Change ${newKey}`],
  ],
  [
    'a dead member leaves first, and a healthy one after the new ones have joined',
    beside({ 'state/health.json': healthDump(['10.0.1.1', '10.0.2.1', '10.0.3.1'], '10.0.3.1') }),
    base.replace('10.0.1.1', '10.0.1.2').replace('10.0.3.1', '10.0.3.2'),
    ['Remove 10.0.3.1:2379', 'Add 2 PD', 'Remove 10.0.1.1:2379'],
    ['2-3 pd/zone-majority'],
  ],
  [
    'a member leaves right after its successor has joined, and before the stores move',
    zoneObjective(base),
    withNewPd(replaced),
    ['Add 1 PD', 'Remove 10.0.2.1:2379', 'Add 1 TiKV', 'Move', 'Remove 1 TiKV', 'Prune th'],
    ['1-2 survive zone'],
  ],
];

describe('the order of a change', () => {
  for (const [name, today, wanted, steps, flaws = []] of rows)
    it(name, () => {
      const book = runbookOf(today, wanted);
      const titles = book.steps.map(({ kind, args }, at) =>
        render(message(kind.title, args), 'en').slice(0, steps[at]?.length),
      );
      assert.deepEqual(
        {
          refused: book.refusals.map(({ reason }) => render(reason, 'en')),
          steps: titles,
          flaws: book.temporaryFlaws.map(({ from, to, key }) => `${from}-${to} ${key}`),
        },
        { refused: [], steps, flaws },
      );
    });

  it('says why the cache grows last, and needs no reason for the usual order', () => {
    const [two, one] = [shared(2, '14GiB'), shared(1, '28GiB')];
    assert.match(render(runbookOf(two, one).orderReason ?? '', 'en'), /step 5\b.* 88 % /);
    assert.equal(runbookOf(one, two).orderReason, undefined);
  });

  it('reports a problem that no order avoids as a risk, with its duration', () => {
    const wanted = withNewPd(base.replace('10.0.2.1', '10.0.2.5'));
    const files = { today: inputFiles(zoneObjective(base)), wanted: inputFiles(wanted) };
    const answer = change(files, { language: 'en' });
    assert.match(
      answer.ok ? answer.result.risks.join('\n') : '',
      /step 1\b.* step 2\b.* \d+ min\b.* z2\b.* no majority/,
    );
  });
});
