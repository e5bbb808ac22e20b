import { strict as assert } from 'node:assert';
import { spaceSettingsOf } from '#core/model/sizing/engine';
import { size } from '../../lazy-size/library';
import { noCompression, staticLevels, type Tuning, tunedCluster } from '../tuned-cluster';
import { describedIn } from './tried';

function sized(tuning: Tuning) {
  const answer = size(tunedCluster(tuning));
  return answer.ok ? answer.result : assert.fail(answer.problem);
}

const tables = (count: number, data = '4 GB') => `workload: { data: ${data}, tableCount: ${count} }`;
const apart = 'schedule.enable-cross-table-merge: false';

describe('many small tables that PD may not merge', () => {
  // The defaults are those of PD v8.5.
  // biome-ignore format: One row a line is easier to check.
  const rows = [
    [apart, [['schedule.enable-cross-table-merge', 'true']]],
    ['schedule.merge-schedule-limit: 0', [['schedule.merge-schedule-limit', 8]]],
    [`schedule: { max-merge-region-size: 0 }, ${apart}`, [['schedule.max-merge-region-size', 54], ['schedule.enable-cross-table-merge', 'true']]],
  ] as const;
  for (const [pd, changes] of rows)
    it(`get the default of ${pd} before any order, and more memory only with a smaller order`, () => {
      const { remedies, manyRegions = '' } = sized({ pd, plan: tables(240_000), memory: '16 GiB' });
      assert.deepEqual(
        remedies.map(({ kind }) => kind),
        ['setting', 'nodes', 'machines'],
      );
      // 720,000 replicas need 9 stores: once one is lost, each of 8 has 90,000.
      const [alone = 0, withMemory] = remedies.flatMap(({ changes }) =>
        changes.flatMap(({ key, value }) => (key === 'tikv' ? Number(value) : [])),
      );
      assert.ok(withMemory === 9 && alone > 9, `${alone} and ${withMemory}`);
      assert.deepEqual(
        remedies[0]?.changes.map(({ key, value }) => [key, value]),
        changes,
      );
      for (const [key] of changes) assert.ok(manyRegions.includes(key.replace('schedule.', '')), key);
      assert.doesNotMatch(manyRegions, /larger/);
    });
});

describe('the note on many Regions', () => {
  const partitions = (rest: string) =>
    `workload: { tables: [${Array.from({ length: 8 }, () => `{ size: 1 GB, partitions: 8000${rest} }`)}] }`;
  // With three replicas on three stores, each store has every Region.
  // biome-ignore format: One row a line is easier to check.
  const rows: readonly (readonly [string, Tuning, RegExp])[] = [
    // 2 TB ÷ 32 MiB = 59,600 Regions, whatever PD merges.
    ['Regions that the data fills', { pd: 'schedule.enable-cross-table-merge: false, schedule.max-merge-region-size: 20', tikv: 'coprocessor.region-split-size: 32MiB', plan: tables(100, '2 TB') }, /Regions larger.* stores\.$/],
    ['small partitions', { pd: apart, plan: partitions('') }, /enable-cross-table-merge: false/],
    // PD never merges across the placement rules of TiFlash.
    ['partitions in TiFlash', { pd: apart, plan: partitions(', tiflash: 1') }, /not help/],
    ['a count of small Regions', { pd: apart, plan: 'workload: { data: 4 GB }\nobserved: { regions: 70000 }' }, /enable-cross-table-merge: false/],
    ['merged tables', { plan: tables(300_000), memory: '16 GiB' }, /assumed to merge.* 1 h.* 300,000 Regions.* but has 16 GiB/],
    ['merged tables and enough memory', { pd: 'schedule.split-merge-interval: 10m', plan: tables(60_000) }, /10 min.* 60,000 Regions.* of its 64 GiB/],
    ['few tables', { plan: tables(20_000) }, /^$/],
    ['tables that TiDB does not split', { tidb: 'split-table: false', plan: tables(300_000) }, /^$/],
  ];
  for (const [name, tuning, expected] of rows)
    it(`fits ${name}`, () => assert.match(sized(tuning).manyRegions ?? '', expected));
});

describe('the settings that enlarge a stored byte', () => {
  const none = '["no", "no", "no", "no", "no", "no", "no"]';
  // Zstandard leaves 40 % of the data, and LZ4 55 %. Only the last level counts.
  // biome-ignore format: One row a line is easier to check.
  const rows = [
    ['', undefined, []],
    ['rocksdb.defaultcf.bottommost-level-compression: zstd', undefined, []],
    [noCompression, 2.5, ['bottommost-level-compression']],
    ['rocksdb.defaultcf.bottommost-level-compression: lz4', 1.38, ['bottommost-level-compression']],
    [`rocksdb.defaultcf: { compression-per-level: ${none}, bottommost-level-compression: disable }`, 2.5, ['compression-per-level', 'bottommost-level-compression']],
  ] as const;
  const settingsOf = (tikv: string) =>
    spaceSettingsOf(describedIn(tunedCluster({ tikv, plan: 'workload: { data: 500 GB }' })).demand.subject);
  for (const [tikv, factor, names] of rows)
    it(`are found in { ${tikv} }`, () => {
      const found = settingsOf(tikv);
      assert.ok(Math.abs((found?.factor ?? 1) - (factor ?? 1)) < 0.05, `${found?.factor}`);
      assert.deepEqual(
        found?.keys ?? [],
        names.map((name) => `rocksdb.defaultcf.${name}`),
      );
    });

  it('include fixed levels, which nearly double the space when a new level begins', () => {
    const { keys, peakFactor = 0 } = settingsOf(staticLevels) ?? {};
    assert.deepEqual(keys, ['rocksdb.defaultcf.dynamic-level-bytes']);
    assert.ok(peakFactor > 1.5 && peakFactor <= 2, `${peakFactor}`);
  });

  it('are reset by the first remedy if they cause the shortage', () => {
    // 900 GB do not fit into 74 % of 1 TB, but 40 % of them do.
    const [first] = sized({ tikv: noCompression, plan: 'workload: { data: 900 GB }' }).remedies;
    assert.deepEqual(first?.changes, [
      { key: 'rocksdb.defaultcf.bottommost-level-compression', value: 'zstd', role: 'tikv' },
    ]);
  });

  it('are reset in the TOML text of a manifest', () => {
    const text = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: a }
spec:
  version: v8.5.3
  topologySpreadConstraints: [{ topologyKey: kubernetes.io/hostname }]
  pd: { replicas: 3, config: {}, requests: { storage: 30Gi } }
  tidb: { replicas: 2, config: {} }
  tikv:
    replicas: 3
    requests: { storage: 1000Gi }
    config: |
      [rocksdb.defaultcf]
      compression-per-level = ["no", "no", "no", "no", "no", "no", "no"]
      bottommost-level-compression = "disable"
`;
    const answer = size([
      { path: 'a.yaml', text },
      { path: 'a.plan.yaml', text: 'workload: { data: 900 GB }' },
    ]);
    assert.ok(answer.ok);
    assert.match(
      answer.result.remedies[0]?.title ?? '',
      /^Reset compression-per-level and bottommost-[a-z-]+$/,
    );
  });
});
