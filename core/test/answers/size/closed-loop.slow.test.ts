/** What `size` orders is written into the files, and the other commands are asked about the result. */

import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import type { Order } from '#core/answers/size/order';
import { ordersOf } from '#core/answers/size/verdict/accepted-orders';
import { safetyQuestion } from '#core/answers/survive/question';
import { answeringSafety } from '#core/answers/survive/survive';
import { groupBy } from '#core/base/collections/maps';
import { rendered } from '#core/base/messages/rendered';
import { toEnd } from '#core/base/steps';
import { applyEdits } from '#core/base/text/edit/edit';
import { addNodes } from '#core/edits/add-nodes';
import { check, type InputFile, simulate } from '#core/index';
import { placedFleetOf } from '#core/model/capacity/assumed-domains';
import { judgeCapacity, needsNodes } from '#core/model/capacity/judge';
import { type Description, describeCluster } from '#core/model/description/describe';
import type { Safety } from '#core/model/results/safety';
import { openWorkspace } from '#core/workspace/workspace';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { filesOf, leadersInFirstZone, type Shape, tiers } from '../../model/capacity/clusters';

const zones = (min: number, max: number) =>
  fc.array(fc.integer({ min, max }), { minLength: 3, maxLength: 3 });

const shapes = fc
  .tuple(
    fc.record({
      tikv: zones(1, 3),
      tidb: zones(0, 3).filter((counts) => counts.some((count) => count > 0)),
      racks: fc.constantFrom(1, 2),
      storesPerMachine: fc.constantFrom(1, 1, 2),
      isShared: fc.boolean(),
      first: fc.constantFrom('cpu: 10', 'cpu: 6', 'disk: 3 TB'),
    }),
    fc.oneof(
      fc.record({ isIsolated: fc.boolean() }),
      fc.record({
        tikv: fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 4, maxLength: 4 }),
        isIsolated: fc.boolean(),
      }),
      fc.record({ cold: zones(1, 2), sql: fc.constant(tiers) }),
      fc.record({ tikv: zones(2, 3), rules: fc.constant([{ count: 5 }]) }),
      fc.constant({ rules: leadersInFirstZone }),
    ),
  )
  .map(([machines, placement]) => ({ ...machines, ...placement }));

const workloads = fc.record({
  hotGb: fc.integer({ min: 100, max: 4000 }),
  coldGb: fc.integer({ min: 100, max: 4000 }),
  qps: fc.integer({ min: 1000, max: 80_000 }),
  level: fc.constantFrom('zone', 'host'),
});

function resultOf<Result>(answer: { ok: true; result: Result } | { ok: false; problem: string }): Result {
  return answer.ok ? answer.result : assert.fail(answer.problem);
}

function descriptionOf(files: readonly InputFile[]): Description {
  const {
    clusters: [cluster],
    plans,
  } = openWorkspace(files);
  assert.ok(cluster);
  return describeCluster(cluster, plans.get(cluster));
}

/** What `size` orders, without its figures. */
function missing(files: readonly InputFile[]): Order[] {
  return ordersOf(descriptionOf(files)).filter(({ short }) => short !== null);
}

/** The answer of `survive --require`, without the table of all other failures. */
function safetyOf(files: readonly InputFile[], level: string): Safety {
  const described = descriptionOf(files);
  const asked = safetyQuestion(described, { require: level });
  assert.ok(asked.ok);
  return rendered(toEnd(answeringSafety(described, asked.result)), 'en');
}

function withNodes(files: readonly InputFile[], needs: readonly Order[]): InputFile[] {
  const edits = addNodes(descriptionOf(files), needs);
  assert.ok(edits);
  return files.map(({ path, text }) => ({
    path,
    text: applyEdits(
      text,
      edits.filter(({ at }) => at.block.path === path),
    ),
  }));
}

/** With one new machine fewer in each zone that gets some. */
function oneFewer(need: Order): Order {
  const add = [...groupBy(need.add, ({ labels }) => labels.zone).values()].flatMap(([first, ...rest]) => [
    { ...first, count: first.count - first.count / first.machines, machines: first.machines - 1 },
    ...rest,
  ]);
  return { ...need, add: add.filter(({ count }) => count > 0) };
}

function capacityFindings(files: readonly InputFile[]): string[] {
  return resultOf(check(files))
    .files.flatMap(({ findings }) => findings)
    .filter(({ code }) => /objective|low-space|no-room|too-few-stores|more-than-stores/.test(code))
    .map(({ code, message }) => `${code}: ${message}`);
}

interface Workload {
  readonly hotGb: number;
  readonly coldGb: number;
  readonly qps: number;
  readonly level: string;
}

function assertOrderIsEnough(shape: Shape, { hotGb, coldGb, qps, level }: Workload): void {
  const tables = `[{ name: hot, rows: ${hotGb}e6, row: 1 kB }, { name: cold, rows: ${coldGb}e6, row: 1 kB }]`;
  const before = filesOf(
    shape,
    `workload: { qps: ${qps}, reads: 80 %, tables: ${tables} }\nobjectives: { survive: ${level} }\nobserved: { regions: 1000 }`,
  );
  const needs = missing(before);
  const files = withNodes(before, needs);

  assert.deepEqual(missing(files), []);
  assert.deepEqual(capacityFindings(files), []);
  const safety = safetyOf(files, level);
  assert.equal(safety.answer, 'safe', safety.sentence);
  const { stores, load } = resultOf(
    simulate(files, { fail: level === 'zone' ? 'zone=z1' : 'machine=10.0.1.1' }),
  );
  assert.deepEqual(
    stores.filter(({ after, capacityBytes }) => after.usedBytes > 0.85 * capacityBytes),
    [],
  );
  assert.deepEqual(
    load.filter(({ peak }) => peak > 1),
    [],
  );

  for (const short of needs.filter(({ component, add }) => component !== 'pd' && add.length > 0)) {
    const smaller = withNodes(
      before,
      needs.map((need) => (need === short ? oneFewer(need) : need)),
    );
    const described = descriptionOf(smaller);
    const { shortfalls, tooFew } = judgeCapacity(placedFleetOf(described), described.demand, {
      month: 0,
      end: 'mid',
    });
    // `check` also tries the repair on a sample of Regions, which can fill a disk where the formulas find room.
    assert.ok(
      shortfalls.some(needsNodes) || tooFew.length > 0 || capacityFindings(smaller).length > 0,
      `fewer ${short.component} are enough`,
    );
  }
}

const rare: Readonly<Record<string, readonly [Shape, Workload]>> = {
  'the repair puts two replicas on one machine': [
    { tikv: [2, 3, 2], storesPerMachine: 2, cold: [1, 1, 1], sql: tiers },
    { hotGb: 3016, coldGb: 2562, qps: 1000, level: 'host' },
  ],
  'the Raft logs decide whether the repair fills a disk': [
    { tikv: [2, 2, 2], storesPerMachine: 2, cold: [1, 1, 1], sql: tiers },
    { hotGb: 1609, coldGb: 3433, qps: 42_623, level: 'host' },
  ],
  'spare stores of one tier would make the other too large': [
    { tikv: [2, 2, 3], racks: 2, cold: [1, 2, 2], sql: tiers },
    { hotGb: 110, coldGb: 3327, qps: 7917, level: 'zone' },
  ],
  'a lost store needs more room than its lost machine': [
    { tikv: [3, 2, 1], storesPerMachine: 2, rules: leadersInFirstZone },
    { hotGb: 786, coldGb: 2067, qps: 1000, level: 'zone' },
  ],
  'only a sample shows that a smaller order fills a disk @all': [
    { tikv: [2, 2, 2], tidb: [2, 2, 2], racks: 2, first: 'disk: 3 TB', rules: [{ count: 5 }] },
    { hotGb: 3995, coldGb: 850, qps: 79_050, level: 'zone' },
  ],
  'copies stay missing for want of stores, and the disks are nearly full': [
    {
      tikv: [2, 2, 3],
      tidb: [2, 1, 2],
      racks: 2,
      isShared: true,
      first: 'disk: 3 TB',
      rules: [{ count: 5 }],
    },
    { hotGb: 365, coldGb: 1067, qps: 13_167, level: 'zone' },
  ],
};

describe('a cluster with the nodes that size orders', () => {
  for (const [name, [shape, workload]] of Object.entries(rare))
    it(`is enough where ${name}`, () => assertOrderIsEnough(shape, workload));

  it('is enough for every command, and a smaller one is not', () => {
    fc.assert(fc.property(shapes, workloads, assertOrderIsEnough), {
      ...costlyRuns(30, 2),
      endOnFailure: true,
      examples: [[{ tikv: [2, 2, 2] }, { hotGb: 2000, coldGb: 1000, qps: 40_000, level: 'zone' }]],
    });
  }).timeout(0);
});
