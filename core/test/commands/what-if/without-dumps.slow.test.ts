/** The law of saved output: the copy on which proposals are tried has no dumps, and yet the answers of the original. */

import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { parse, stringify } from 'yaml';
import { sizeAnswer } from '#core/commands/size';
import { withoutDumps } from '#core/generate/what-if/without-dumps';
import { compare } from '#core/index';
import type { InputFile } from '#core/workspace/files';
import { type Proposal, proposalOf } from '#core/workspace/proposal/proposal';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { base, type Racked, racked, rackedFiles, today } from '../../answers/one-figure/racked';
import { size } from '../../lazy-size/library';
import { opened } from './tried';

interface Saved {
  readonly tikv: Racked;
  /** The capacity and the used space of each TiFlash store, in GiB. */
  readonly tiflash: readonly (readonly [disk: number, used: number])[];
  readonly isOnS3?: boolean;
  /** The capacity of TiKV's file systems in GiB, if it is not that of the 3840 GB in the plan file. */
  readonly capacity?: number | undefined;
}

/** Returns racked TiKV with saved stores, and TiFlash whose table is estimated at 3 TiB. */
function savedFiles({ tikv, tiflash, isOnS3, capacity }: Saved): InputFile[] {
  const files = rackedFiles({ ...tikv, isSaved: true });
  const [topology, plan, dump] = files.map(({ text }) => parse(text));
  const server = (host: string, at: number, mode: string) => ({
    host,
    learner_config: { 'server.labels': { zone: `z${(at % 3) + 1}`, rack: `f${at}`, host } },
    ...(isOnS3 && { config: { 'flash.disaggregated_mode': mode } }),
  });
  const stores = tiflash.map((_, at) => server(`10.0.9.${at + 1}`, at, 'tiflash_write'));
  if (capacity !== undefined)
    for (const { status } of dump.stores) {
      status.capacity = `${capacity}GiB`;
      status.available = `${(capacity - Number.parseFloat(status.used_size)).toFixed(1)}GiB`;
    }
  for (const [at, [disk, used]] of tiflash.entries()) {
    const labels = {
      ...stores[at]?.learner_config['server.labels'],
      engine: 'tiflash',
      ...(isOnS3 && { engine_role: 'write' }),
    };
    dump.stores.push({
      store: {
        id: 100 + at,
        address: `${stores[at]?.host}:3930`,
        state_name: 'Up',
        labels: Object.entries(labels).map(([key, value]) => ({ key, value })),
      },
      status: {
        capacity: `${disk}GiB`,
        available: `${disk - used - 20}GiB`,
        used_size: `${used}GiB`,
        region_count: 40 * used,
      },
    });
  }
  if (stores.length > 0) {
    const computeNodes = isOnS3 ? [0, 1].map((at) => server(`10.0.8.${at + 1}`, at, 'tiflash_compute')) : [];
    topology.tiflash_servers = [...stores, ...computeNodes];
    plan.workload.tables = [{ name: 'orders', rows: 4e9, row: '400 B', tiflash: 2 }];
    plan.workload.analytics = [{ cpuTime: '10 min', perHour: 180 }];
    plan.hardware.tiflash = { cpu: 32, memory: '128 GiB' };
  }
  if (isOnS3) {
    topology.server_configs.tidb = { 'disaggregated-tiflash': true };
    topology.server_configs.tiflash = {
      'storage.s3.endpoint': 'https://s3.example.com',
      'storage.s3.bucket': 'b',
    };
  }
  const texts = [
    stringify(topology),
    stringify(plan),
    JSON.stringify({ ...dump, count: dump.stores.length }),
  ];
  return files.map((file, at) => ({ ...file, text: texts[at] ?? '' }));
}

/** Returns each count, use and date of `size`, with the difference that the three digits of a written size explain. */
function figuresOf(proposal: Proposal): Map<string, readonly [value: number, tolerance: number]> {
  const answer = sizeAnswer(proposal, { language: 'en', today });
  assert.ok(answer.ok);
  const { needs, uses } = answer.result;
  return new Map<string, readonly [number, number]>([
    ...needs.map(({ component, count }) => [`count of ${component}`, [count.mid, 0]] as const),
    ...needs.flatMap(({ component, short }) =>
      short ? [[`days of ${component}`, [short.daysLeft, 7 + 0.05 * short.daysLeft]] as const] : [],
    ),
    ...uses.map(({ component, resource, use }) => [`${resource} of ${component}`, [use, 0.02]] as const),
  ]);
}

function assertSameFigures(saved: Saved): void {
  const { workspace, cluster } = opened(savedFiles(saved));
  const original = proposalOf(workspace, cluster);
  const copy = withoutDumps(original);
  assert.ok(copy !== undefined, 'there is no copy');
  const [before, after] = [figuresOf(original), figuresOf(copy)];
  // The copy is evenly filled, as its caveat says, so it lacks the measured fill of a single store.
  if (new Set(saved.tiflash.map(([disk, used]) => used / disk)).size > 1)
    for (const figures of [before, after]) figures.delete('disk-space of tiflash');
  const differences = [...new Set([...before.keys(), ...after.keys()])].flatMap((name) => {
    const [[was, tolerance] = [NaN, 0], [is] = [NaN]] = [before.get(name), after.get(name)];
    return Math.abs(is - was) <= tolerance ? [] : `${name}: ${was} becomes ${is}`;
  });
  assert.deepEqual(differences, []);
}

// biome-ignore format: One row a line is easier to check.
const examples: readonly (readonly [name: string, saved: Saved, tag?: string])[] = [
  ['file systems that are smaller than their disks', { tikv: base, tiflash: [], capacity: 3520 }],
  ['TiFlash with far less than the estimate', { tikv: base, tiflash: [[600, 180], [600, 180]] }],
  ['TiFlash with more than the estimate', { tikv: base, tiflash: [[4000, 2900], [4000, 2900], [4000, 2900]] }, ' @all'],
  ['unequal TiFlash', { tikv: base, tiflash: [[600, 300], [1000, 500], [1200, 600]] }, ' @all'],
  ['unevenly filled TiFlash', { tikv: base, tiflash: [[600, 300], [1200, 420], [2000, 500]] }, ' @all'],
  ['fewer TiFlash than replicas', { tikv: base, tiflash: [[600, 180]] }, ' @all'],
  ['Write Nodes on S3', { tikv: base, tiflash: [[200, 60], [400, 50]], isOnS3: true }, ' @all'],
];

describe('the copy of a cluster without its saved stores', () => {
  for (const [name, saved, tag = ''] of examples) {
    it(`has the same needs, uses and dates with ${name}${tag}`, () => assertSameFigures(saved));

    // The order follows from the needs, so the further variants need no test of it.
    if (tag) continue;
    it(`orders what is needed, with the disk that the plan file has, with ${name}`, () => {
      const answer = size(savedFiles(saved), { today });
      assert.ok(answer.ok);
      const { needs, remedies } = answer.result;
      const { purchases = [] } = remedies.find(({ kind }) => kind === 'nodes') ?? {};
      for (const { component, present, count } of needs) {
        const own = purchases.filter((one) => one.component === component);
        const bought = own.reduce((sum, one) => sum + one.count, 0);
        assert.equal(bought, Math.max(0, count.mid - present), component);
        if (component === 'tikv') assert.match(own[0]?.item ?? '', / 3\.84 TB$/);
      }
    });
  }

  // After the loss of one of nine stores, the others would be 80.1 % full, against a limit of 80 %.
  it('has the same needs with disks that are just over a limit', () => {
    // biome-ignore format: The racks are easier to check on one line.
    const racks = [[2, 1], [2, 2], [2, 2]];
    assertSameFigures({ tikv: { ...base, racks, isolation: false, fill: 0.67, gbPerDay: 4 }, tiflash: [] });
  });

  it('has the same needs, uses and dates for drawn clusters', () => {
    const store = fc
      .tuple(fc.constantFrom(600, 600, 2000), fc.integer({ min: 5, max: 70 }))
      .map(([disk, percent]) => [disk, (disk * percent) / 100] as const);
    const saved = fc.record({
      tikv: racked,
      tiflash: fc.array(store, { maxLength: 4 }),
      isOnS3: fc.constantFrom(false, false, true),
      capacity: fc.constantFrom(undefined, 3400),
    });
    fc.assert(fc.property<[Saved]>(saved, assertSameFigures), {
      ...costlyRuns(40, 2),
      endOnFailure: true,
      examples: [[{ tikv: base, tiflash: [], isOnS3: false, capacity: undefined }]],
    });
  }).timeout(0);

  for (const [edit, keys] of [
    ['add 1 tidb', undefined],
    ['set workload.qps=30000', 'qps'],
  ] as const)
    it(`differs in ${keys ?? 'no key'} of the workload after "${edit}"`, () => {
      const answer = compare(savedFiles({ tikv: base, tiflash: [] }), [], { today, edits: [edit] });
      assert.ok(answer.ok);
      assert.equal(/differ in workload\.(.*?)\./.exec(JSON.stringify(answer.result))?.[1], keys);
    });
});
