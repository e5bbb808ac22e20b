/** `size`, `simulate --writes` and `design` judge the same limits. */

import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { designing } from '#core/generate/design/design';
import { type InputFile, simulate } from '#core/index';
import type { AnswerOutcome } from '#core/model/results/outcome';
import { size } from '../../lazy-size/library';
import { stated } from '../../stated';

function resultOf<Result>(answer: { ok: true; result: Result } | { ok: false; problem: string }): Result {
  return answer.ok ? answer.result : assert.fail(answer.problem);
}

const hosts = (from: number) => [1, 2, 3].map((at) => `  - host: 10.0.0.${from + at}`).join('\n');
const topology = `pd_servers:\n${hosts(0)}\ntidb_servers:\n${hosts(10)}\ntikv_servers:\n${hosts(20)}\n`;

const fast = 'iops: 500000, bandwidth: 5 GB/s';

interface Load {
  readonly qps: number;
  readonly row?: string;
  readonly key?: string;
  readonly workload?: string;
  readonly rest?: string;
  readonly tidbCores?: number;
  readonly tikv?: string;
  readonly speed?: string;
}

function wishOf({ qps, row = '100 B', key = 'primary: random', workload = '', rest = '' }: Load): string {
  const tables = `[{ name: events, rows: 2e7, row: ${row}, ${key} }]`;
  return `workload: { qps: ${qps}, reads: 0 %, tables: ${tables}, ${workload} }\n${rest}\n`;
}

function filesOf(load: Load): InputFile[] {
  const { tidbCores = 64, tikv = 'cpu: 64, memory: 128 GiB', speed = fast } = load;
  const hardware = `hardware:
  pd: { cpu: 16, memory: 32 GiB, disk: 200 GB }
  tidb: { cpu: ${tidbCores}, memory: 64 GiB }
  tikv: { ${tikv}, disks: [{ size: 4 TB, ${speed} }] }\n`;
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: wishOf(load) + hardware },
  ];
}

const writing = (files: readonly InputFile[]) =>
  resultOf(simulate(files, { writes: true, untilMs: 2 * 3_600_000 }));
const conditionOf = ({ conditions }: AnswerOutcome, name: string) =>
  conditions.find(({ what }) => what === name);

const rising = 'primary: auto_increment';
const measured = 'formulas: { hot_region_rows: 5000/1 s }';
const inserts = (share: number) => `formulas: { hot_region_rows: 5000/1 s, insert_share: ${share} }`;
const loads = {
  'a hot table': { qps: 8000, key: rising, rest: measured },
  'a hot table that grows': { qps: 8000, key: rising, workload: 'growth: 69 GB/day', rest: measured },
  'writes of unknown kind': { qps: 8000, key: rising, workload: 'growth: 0', rest: measured },
  'few writes of unknown kind': { qps: 4000, key: rising, workload: 'growth: 0', rest: measured },
  'updates of such a table': { qps: 8000, key: rising, workload: 'growth: 1 GB/day', rest: inserts(0) },
  'half of them inserts': { qps: 8000, key: rising, workload: 'growth: 0', rest: inserts(0.5) },
  'inserts beside deletes': { qps: 8000, key: rising, workload: 'growth: 0', rest: inserts(0.9) },
  'a hot table, not measured': { qps: 40_000, key: rising },
  'slow disks': { qps: 5000, row: '20 kB', speed: 'bandwidth: 100 MB/s' },
  'few IOPS': { qps: 5000, row: '20 kB', speed: 'iops: 400' },
  'unknown disks, large rows': { qps: 5000, row: '50 kB', speed: '', rest: 'formulas: { disk_work: 10 }' },
  'unknown disks, few writes': { qps: 200, speed: '' },
  'small TiDB servers': { qps: 40_000, tidbCores: 1 },
  'a slow network': { qps: 10_000, row: '5 kB', rest: 'network: { bandwidth: 100 Mbit/s }' },
  'too many timestamps': { qps: 8000, rest: 'formulas: { tso_limit: 8000/1 s }' },
  'tiny stores': { qps: 200, tikv: 'cpu: 2, memory: 16 GiB' },
} satisfies Record<string, Load>;

// The load, its condition with the status, and what holds the simulated writes back.
const table = [
  ['a hot table', 'hot-region', 'failed', 'hot-region'],
  ['a hot table that grows', 'hot-region', 'failed', 'hot-region'],
  ['writes of unknown kind', 'hot-region', 'unknown', null],
  ['few writes of unknown kind', 'hot-region', 'ok', null],
  ['updates of such a table', 'hot-region', 'ok', null],
  ['half of them inserts', 'hot-region', 'ok', null],
  ['inserts beside deletes', 'hot-region', 'failed', 'hot-region'],
  ['a hot table, not measured', 'hot-region', 'unknown', 'hot-region'],
  ['slow disks', 'disk-speed', 'failed', 'disk-bandwidth'],
  ['few IOPS', 'disk-speed', 'failed', 'disk-bandwidth'],
  ['unknown disks, large rows', 'disk-speed', 'unknown', null],
  ['unknown disks, few writes', 'disk-speed', 'ok', null],
  ['small TiDB servers', 'tidb-cpu', 'failed', 'cpu'],
  ['a slow network', 'network', 'failed', 'network'],
  ['too many timestamps', 'pd-load', 'failed', 'timestamps'],
  ['tiny stores', 'least-machines', 'warning', null],
] as const;

describe('the limits under load', () => {
  for (const [name, what, status, limit] of table)
    it(`${name}: ${what} is ${status} in size and in a simulation`, () => {
      const files = filesOf(loads[name]);
      const [sized, { outcome, writes }] = [resultOf(size(files)).outcome, writing(files)];
      assert.equal(conditionOf(sized, what)?.status, status);
      assert.deepEqual(conditionOf(outcome, what), conditionOf(sized, what));
      assert.equal(writes?.limit, limit);
    });

  const designed = (load: Load, machine = `cpu: 16, memory: 64 GiB, ${fast}`) => {
    const text = `${wishOf(load)}catalogue: [{ name: only, disk: 4 TB, ${machine} }]\n`;
    const request = { language: 'en', onlyCheapest: true, isBrief: true } as const;
    const answer = toEnd(designing({ path: 'wish.plan.yaml', text }, request));
    assert.ok(answer.ok);
    return { ...answer.result.result, files: answer.result.files };
  };

  for (const [name, machine, tag] of [
    ['slow disks', 'cpu: 16, memory: 64 GiB, bandwidth: 300 MB/s', ''],
    ['a slow network', undefined, ' @all'],
  ] as const)
    it(`${name}: design buys nodes until all writes are accepted${tag}`, () => {
      assert.equal(writing(designed(loads[name], machine).files[0] ?? []).writes?.limit, null);
    });

  it('design proposes nothing if no machine removes the limit, and says why', () => {
    const [hot, busy] = [designed(loads['a hot table']), designed(loads['too many timestamps'])];
    assert.deepEqual([hot.designs, busy.designs], [[], []]);
    assert.match(hot.summary, /events.*AUTO_RANDOM/);
    assert.match(busy.summary, /\b200\s%.*timestamps/);
  });

  it('design names the speed that unknown disks need, and warns of tiny machines @all', () => {
    const large = designed(loads['unknown disks, large rows'], 'cpu: 16, memory: 64 GiB');
    assert.equal(conditionOf(large.outcome, 'disk-speed')?.status, 'unknown');
    assert.match(stated(large, 'disk-speed'), /[\d.]+ GB\/s.* [\d,]+ IOPS/);
    const tiny = designed(loads['tiny stores'], 'cpu: 2, memory: 16 GiB');
    assert.equal(conditionOf(tiny.outcome, 'least-machines')?.status, 'warning');
  });

  it('names the remedy for the type of key, and asks for the kind of writes if that decides', () => {
    const headline = (key: string) =>
      resultOf(size(filesOf({ ...loads['a hot table'], key }))).outcome.headline;
    assert.match(headline(rising), /events.*AUTO_RANDOM/);
    assert.match(headline('clustered: false'), /events.*SHARD_ROW_ID_BITS/);
    const open = conditionOf(resultOf(size(filesOf(loads['writes of unknown kind']))).outcome, 'hot-region');
    assert.match(open?.reason ?? '', /events.* 8,000 .* 5,000\b.* [\d.]+\s%/);
    assert.deepEqual(open?.rests, ['formulas.insert_share']);
  });

  it('reports a GC life time that fills the disks, and a profile that is not simulated', () => {
    const text =
      'topology: topology.yaml\nwrites: plan\nuntil: 10d\nevents:\n  - { at: 0s, do: set, config: { tidb_gc_life_time: 168h } }\n';
    const files = filesOf({ qps: 8000, row: '5 kB', rest: 'profile: textbook' });
    const result = resultOf(
      simulate([...files, { path: 'gc.scenario.yaml', text }], { scenario: 'gc.scenario.yaml' }),
    );
    assert.match(stated(result, 'old-versions'), / (9|1\d)\.\d+ TB.*tidb_gc_life_time.* 7 days/);
    assert.match(stated(result, 'profile'), /`textbook`/);
  });
});
