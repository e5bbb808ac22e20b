/** The recommended design of a drawn wish is written, and the other commands are asked about its files. */

import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { Preview } from '#core/base/steps';
import { designing } from '#core/generate/design/design';
import { check, type InputFile, simulate, survive } from '#core/index';
import type { Design, DesignResult } from '#core/model/results/design-result';
import { runs } from '../../../../tools/mocha/runs';
import { size } from '../../lazy-size/library';
import { ask } from './wishes';

const levels = ['host', 'zone', 'region'] as const;

const wishes = fc.record({
  terabytes: fc.constantFrom(0.2, 1, 3, 8),
  qps: fc.constantFrom(1000, 8000, 30_000),
  reads: fc.constantFrom(60, 90),
  growth: fc.constantFrom(0, 30, 100),
  level: fc.constantFrom<number>(0, 1),
  platform: fc.constantFrom('tiup', 'kubernetes'),
  catalogue: fc.constantFrom('generic', 'generic', 'aws'),
  hasCompanions: fc.boolean(),
  hasBackups: fc.boolean(),
  more: fc.constantFrom('terabytes', 'qps', 'growth', 'level'),
});

type Wish = typeof wishes extends fc.Arbitrary<infer Drawn> ? Drawn : never;

/** The fewest stores that survive a zone are enough, so none is left for a repair. */
const nearLimit: Wish = {
  terabytes: 1,
  qps: 1000,
  reads: 90,
  growth: 30,
  level: 1,
  platform: 'tiup',
  catalogue: 'aws',
  hasCompanions: false,
  hasBackups: false,
  more: 'terabytes',
};

const step = { terabytes: 1.5, qps: 10_000, growth: 50, level: 1 };

function planOf({
  terabytes,
  qps,
  reads,
  growth,
  level,
  catalogue,
  hasCompanions,
  hasBackups,
}: Wish): string {
  const regions = ['a', 'b', 'c'].map((name) => `{ region: ${name}, zone: ${name}1 }`);
  return `workload:
  data: ${terabytes} TB
  growth: ${growth} %/year
  qps: ${qps}
  reads: ${reads} %
  ${hasCompanions ? 'cdc: all' : ''}
objectives:
  survive: ${levels[level]}
  ${hasBackups ? 'restore: 4 h' : ''}
catalogue: ${catalogue}
${levels[level] === 'region' ? `sites: [${regions}]` : ''}
${hasCompanions ? 'proxy: tiproxy' : ''}
${hasBackups ? 'backups: { snapshots: 3, log: 2 days }' : ''}
`;
}

function leading(result: DesignResult) {
  const at = result.designs.findIndex(({ name }) => name === result.recommended);
  const [cheapest, recommended] = [result.designs[0], result.designs[at]];
  assert.ok(cheapest && recommended, result.summary);
  return { cheapest, recommended, at };
}

/** Ends the search as soon as both designs are known. */
function firstOffers(wish: Wish) {
  const plan = { path: 'shop.plan.yaml', text: planOf(wish) };
  for (const step of designing(plan, { language: 'en', platform: wish.platform }))
    if (step instanceof Preview) return leading(step.result as DesignResult);
  return assert.fail(`no design for ${plan.text}`);
}

function offersFor(wish: Wish) {
  const answer = ask(planOf(wish), { platform: wish.platform });
  assert.ok(answer.ok);
  const { result, files } = answer.result;
  const offers = leading(result);
  const all = result.designs.map((design, at) => [design, files[at] ?? []] as const);
  return { ...offers, files: files[offers.at] ?? [], all };
}

/** `size` and the lens give the files of a design its likelihood and its price. */
function assertSameFigures(design: Design, files: readonly InputFile[]): void {
  const sized = size(files);
  assert.ok(sized.ok);
  const { lasts, needs, bill, costPerMonth } = sized.result;
  assert.equal(lasts, design.holds, design.name);
  if (design.holds >= 0.8)
    assert.deepEqual(
      needs.filter(({ safeCount, present }) => safeCount > present),
      [],
    );
  const isPriced = design.costUnit === 'USD';
  assert.deepEqual([bill, costPerMonth], isPriced ? [design.bill, design.costPerMonth] : [[], null]);
}

function assertHolds(files: readonly InputFile[], level: string, failure: string | undefined): void {
  const checked = check(files);
  assert.ok(checked.ok);
  const findings = checked.result.files.flatMap((file) => file.findings);
  assert.deepEqual(
    findings.filter(({ severity }) => severity === 'error' || severity === 'warning'),
    [],
  );
  const sized = size(files);
  assert.ok(sized.ok);
  assert.deepEqual(sized.result.additions, []);
  // The generic machines have disks of unknown speed.
  assert.match(sized.result.outcome.status, /ok|unknown/, sized.result.outcome.headline);
  const survived = survive(files, { require: level });
  assert.ok(survived.ok);
  assert.equal(survived.result.safety?.answer, 'safe', survived.result.outcome.headline);
  assert.ok(failure);
  const simulated = simulate([...files, yearWith(failure)], { scenario: 'year.scenario.yaml', seed: 1 });
  assert.ok(simulated.ok);
  const { outcome, writes, verdict } = simulated.result;
  assert.ok(verdict.ok, outcome.headline);
  assert.ok(writes && writes.acceptedBytes > 0.99 * writes.offeredBytes, outcome.headline);
}

/** The failure comes when the disks are nearly at their fullest. */
function yearWith(failure: string): InputFile {
  const text = `topology: topology.yaml
writes: plan
events:
  - { at: 360 days, fail: '${failure}', how: power }
  - { at: 361 days, heal: '${failure}' }
until: 365 days
`;
  return { path: 'year.scenario.yaml', text };
}

describe('the recommended design for random requirements', function () {
  this.timeout(0);

  const seed = Number(process.env.SEED ?? 1);
  for (const wish of [nearLimit, ...fc.sample(wishes, { ...runs(10), seed })])
    it(`holds in the other commands, and more costs no less: ${Object.values(wish).join(' ')}${wish !== nearLimit ? ' @all' : ''}`, () => {
      const { cheapest, recommended, files, all } = offersFor(wish);
      for (const [design, own] of all) assertSameFigures(design, own);
      assert.ok(recommended.holdsAtAssumedCost >= 0.8);
      assertHolds(files, recommended.survives, recommended.simulated?.failure);
      const larger = firstOffers({ ...wish, [wish.more]: wish[wish.more] + step[wish.more] });
      const costs = (name: string, less: number, more: number) =>
        assert.ok(more >= less, `the ${name} design costs ${less}, and ${more} with more ${wish.more}`);
      costs('cheapest', cheapest.costPerMonth, larger.cheapest.costPerMonth);
      costs('recommended', recommended.costPerMonth, larger.recommended.costPerMonth);
    });
});
