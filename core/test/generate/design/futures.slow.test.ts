import { strict as assert } from 'node:assert';
import { holdingShareOf } from '#core/answers/size/futures';
import { toEnd } from '#core/base/steps';
import { costingObjectives } from '#core/generate/design/design';
import { designNewCluster } from '#core/generate/design/new-cluster';
import { designOutcome } from '#core/generate/design/outcome';
import { readWish } from '#core/generate/design/wish';
import { simulatingWorst } from '#core/generate/design/worst-failure';
import { describeWritten } from '#core/generate/new/cluster-files';
import { design, type InputFile } from '#core/index';
import { futuresOf } from '#core/model/sizing/forecast/futures';
import { size } from '../../lazy-size/library';
import { catalogue, designed, screenOf } from './wishes';

const plan = (text: string): InputFile => ({ path: 'shop.plan.yaml', text });
const zone = 'objectives: { survive: zone }\n';
const growing = `workload: { data: 3 TB, qps: 10k, growth: 40 %/year, costPerQuery: heavy }\n${zone}${catalogue}`;

/** The cheapest design, not simulated. */
function cheapest(text: string) {
  const wish = readWish(plan(text), { language: 'en' });
  assert.ok(wish.ok);
  const { found } = toEnd(designNewCluster({ ...wish.result, isTrial: true }, [3]));
  assert.ok(found);
  return found;
}

describe('the futures of design', () => {
  for (const workload of [
    'data: 3 TB, qps: 10k',
    'data: { low: 2 TB, mid: 3 TB, high: 5 TB }, growth: { low: 20 %/year, mid: 40 %/year, high: 80 %/year }',
  ]) {
    it(`spread as the ranges of size do: ${workload}`, () => {
      const { demand } = cheapest(`workload: { ${workload} }\n${catalogue}`).described;
      const futures = futuresOf(demand, 128);
      for (const [at, work] of demand.works.entries()) {
        if (!['cpu', 'disk-space'].includes(work.resource)) continue;
        const high = work.amount({ month: 12, end: 'high' }, 3);
        const above = futures.filter(
          ({ works }) => (works[at]?.amount({ month: 12, end: 'mid' }, 3) ?? 0) > high,
        );
        // The high end is the 90th percentile: about 13 of 128.
        assert.ok(
          above.length >= 5 && above.length <= 22,
          `${work.component} ${work.resource}: ${above.length}`,
        );
      }
    });
  }

  it('exceed the design more often if the plan is less certain', () => {
    const [sure = 0, unsure = 0] = ['4 TB', '{ low: 2 TB, mid: 4 TB, high: 8 TB }'].map(
      (data) => 1 - holdingShareOf(cheapest(`workload: { data: ${data} }\n${catalogue}`).described, 12),
    );
    assert.ok(unsure > sure, `${sure} ${unsure}`);
  });

  it('a design that does not survive its simulated failure gets a cross', () => {
    const wish = readWish(plan(growing), { language: 'en' });
    assert.ok(wish.ok);
    const found = cheapest(growing);
    // With two copies, the loss of a zone takes the quorum of two thirds of the Regions.
    const files = found.files.map((file) => ({
      ...file,
      text: file.text.replace('max-replicas: 3', 'max-replicas: 2'),
    }));
    const { problem } = toEnd(simulatingWorst(describeWritten(files), wish.result));
    assert.equal(designOutcome(wish.result, found, problem).status, 'failed');
  });

  describe('side by side', () => {
    let result: Extract<ReturnType<typeof design>, { ok: true }>['result'];
    before(() => {
      const answer = design([plan(growing)]);
      assert.ok(answer.ok);
      result = answer.result;
    });

    it('the recommended design costs more than the cheapest, and is enough more often', () => {
      const [first, second] = result.designs;
      assert.deepEqual(
        result.designs.map(({ name }) => name),
        ['cheapest', 'recommended', 'safer', 'fewer-stores'],
      );
      assert.ok(first && second && second.costPerMonth > first.costPerMonth && second.holds > first.holds);
    });

    it('each design was simulated, and has its own files', () => {
      assert.ok(result.designs.every(({ simulated }) => simulated !== null));
      assert.equal(new Set(result.files.map((files) => JSON.stringify(files))).size, 4);
    });

    for (const written of [undefined, 'cheapest', 'safer'] as const)
      it(`a brief answer has the same verdict and first screen, if ${written ?? 'no design'} is written${written ? ' @all' : ''}`, () => {
        const [all, few] = [false, true].map((isBrief) => {
          const { result: one } = designed(growing, { onlyCheapest: false, isBrief, written });
          const { lines, table, outcome } = screenOf(one, 'first', written && 'out');
          // Only the whole answer adds what a measurement saves to a guess.
          const texts = lines.map(({ id, topic, text }) => (id === 'costly-guess' ? topic : text));
          return { texts, table, outcome, recommended: one.outcome, assumptions: one.assumptions };
        });
        assert.deepEqual(few, all);
      });

    it('a design runs out in the month for which size first orders', () => {
      const sized = size(result.files[1] ?? [], { horizon: 60 });
      assert.ok(sized.ok);
      const months = sized.result.needs.flatMap(({ short }) => short?.month ?? []);
      assert.equal(result.designs[1]?.runsOut?.month, Math.min(...months));
    });

    it('the cost of an objective is the difference to the cheapest design without it', () => {
      const without = cheapest(growing.replace(zone, '')).design.costPerMonth;
      const [cost] = result.objectiveCosts;
      assert.equal(cost?.costPerMonth, (result.designs[0]?.costPerMonth ?? 0) - without);
      assert.match(cost.text, /zone: \+\d+ TiKV, \+\d+ %$/);
      assert.deepEqual(toEnd(costingObjectives(plan(growing), { language: 'en' })), {
        ok: true,
        result: [cost],
      });
    });

    it('no dearer design is offered if only the cheapest meets the budget @all', () => {
      const budget = `budget: ${result.designs[0]?.costPerMonth} USD/month, survive`;
      const answer = design([plan(growing.replace('survive', budget))]);
      assert.ok(answer.ok);
      // A design that gives up the room for a repair may cost less.
      const notCheaper = answer.result.designs.filter(
        ({ costPerMonth }) => costPerMonth >= (result.designs[0]?.costPerMonth ?? 0),
      );
      assert.deepEqual(
        notCheaper.map(({ name }) => name),
        ['cheapest'],
      );
    });
  });
});
