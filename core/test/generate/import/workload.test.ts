import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { parseFile } from '#core/base/text/parse';
import { readWish } from '#core/generate/design/wish';
import { hotKeyWarnings, workloadLines } from '#core/generate/import/workload';
import { readPlan } from '#core/input/formats/plan/read';
import type { ImportedTable } from '#core/input/import/inventory';
import { designed } from '../design/wishes';

const planText = (tables: readonly ImportedTable[]) =>
  ['workload:', ...workloadLines(tables, 'en'), ''].join('\n');

function workloadOf(text: string) {
  const { plan, findings } = readPlan(parseFile('topology.plan.yaml', text));
  assert.deepEqual(findings, []);
  return plan.workload;
}

function gigabytes(text: string) {
  const data = workloadOf(text).data?.value;
  return data && [data.low, data.mid, data.high].map((bytes) => Math.round(bytes / 1e9));
}

const innodb = { name: 'a', rows: 1e9, rowBytes: 80, dataBytes: 100e9, countedBy: 'innodb' } as const;
const tidb = { ...innodb, name: 'b', indexes: 1, countedBy: 'tidb' } as const;

describe('workloadLines', () => {
  for (const [name, tables, expected] of [
    ['InnoDB', [innodb], [50, 85, 130]],
    // Without a schema, each of the 2e9 keys adds 17, 60 or 220 bytes to the 100 GB.
    ['TiDB, with two keys a row', [tidb], [134, 220, 540]],
    ['both', [innodb, tidb], [184, 305, 670]],
    ['a table without a size beside one with', [innodb, { name: 'c' }], [50, 85, 130]],
    ['no sizes', [{ name: 'c' }], undefined],
    [
      'more tables than are listed',
      Array.from({ length: 600 }, () => ({ ...innodb, dataBytes: 1e9 })),
      [300, 510, 780],
    ],
  ] as const)
    it(`gives the data of ${name}`, () => assert.deepEqual(gigabytes(planText(tables)), expected));

  it('treats names as plain text', () => {
    const names = [
      'no',
      '1e3',
      'a, rows: 1 }',
      'a\nversion: 1',
      '# "x"',
      '*a',
      '订单',
      '{{ x }}',
      'a\u2028b',
    ];
    const { tables } = workloadOf(planText(names.map((name) => ({ name }))));
    assert.deepEqual(
      tables.map(({ name }) => name?.value),
      names,
    );
  });

  it('writes a plan that design accepts, and design names the assumed factor', () => {
    const { result } = designed(planText([innodb]));
    assert.ok(result.ok);
    assert.match(result.assumptions.join('\n'), /0\.85 × workload\.innodbSize/);
  });
});

describe('other sizes than workload.data', () => {
  for (const [keys, expected] of [
    ['innodbSize: 100 GB', [50, 85, 130]],
    ['exportSize: 100 GB', [80, 130, 200]],
    ['sizeOnDisk: 100 GB', [48, 75, 150]],
    ['exportSize: { low: 10 GB, mid: 100 GB, high: 200 GB }', [8, 130, 400]],
    ['innodbSize: 1 TB, data: 100 GB', [100, 100, 100]],
  ] as const)
    it(keys, () => assert.deepEqual(gigabytes(`workload: { ${keys} }`), expected));

  const plan = { path: 'a.plan.yaml', text: 'workload: { data: 1 TB }' };

  it('a flag replaces the size in the plan', () => {
    const wish = readWish(plan, { language: 'en', flags: { 'export-size': '100GB' } });
    assert.equal(wish.ok && wish.result.plan.workload.data?.value.mid, 130e9);
  });

  it('two flags are refused', () => {
    const wish = readWish(plan, { language: 'en', flags: { data: '1TB', 'innodb-size': '1TB' } });
    assert.match(wish.ok ? '' : render(wish.problem, 'en'), /--data and --innodb-size/);
  });
});

describe('hotKeyWarnings', () => {
  for (const [key, expected] of [
    [{ primary: 'auto_increment' }, /into t .*AUTO_RANDOM/],
    [{ primary: 'sequential' }, /into t .*another column/],
    [{ primary: 'auto_increment', clustered: false }, /into t .*SHARD_ROW_ID_BITS/],
    [{ primary: 'shard_row_id', clustered: false }, /^$/],
    [{ primary: 'auto_random' }, /^$/],
    [{}, /^$/],
  ] as const)
    it(JSON.stringify(key), () => {
      assert.match(
        hotKeyWarnings([{ name: 't', ...key }])
          .map((one) => render(one, 'en'))
          .join(),
        expected,
      );
    });

  it('names the five largest', () => {
    const tables = [1, 2, 3, 4, 5, 6, 7].map((at) => ({ name: `t${at}`, dataBytes: at, clustered: false }));
    assert.match(
      hotKeyWarnings(tables)
        .map((one) => render(one, 'en'))
        .join(),
      /t7, t6, t5, t4, t3 and 2 more/,
    );
  });
});
