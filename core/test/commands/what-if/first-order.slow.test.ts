import { strict as assert } from 'node:assert';
import { boughtIn } from '#core/answers/size/prices/purchases';
import { sum } from '#core/base/collections/sum';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import { priceTag } from '#core/commands/compare/price-tag';
import { editsAt } from '#core/generate/reshape/menu/line-choices';
import { firstPurchasesOf } from '#core/model/results/remedy';
import { filesOf, opened, sample, threeZones } from '../../generate/reshape/clusters';
import { whatIfOn } from './tried';

/** Returns the sample, whose disks run short first, with other figures for its workload. */
const growing = (workload: string, used = '55 %') =>
  sample('growing').map(({ path, text }) => ({
    path,
    text: text.replace(/growth: .*\n +qps: .*/, workload.replaceAll(', ', '\n  ')).replace('55 %', used),
  }));

describe('the first order of an option', () => {
  for (const [what, files, tag = ''] of [
    ['disks first, and TiKV later', growing('growth: 80 %/year, qps: 6000')],
    ['TiDB first, and disks later', growing('growth: 40 %/year, qps: 25000', '45 %'), ' @all'],
  ] as const)
    it(`has just the purchases that are due first: ${what}${tag}`, () => {
      const trial = whatIfOn(files);
      const { remedies } = toEnd(trial.remedying(24));
      const mixed = remedies.find(({ kind }) => kind === 'machines');
      assert.ok(mixed && firstPurchasesOf(mixed).length < mixed.purchases.length);
      for (const remedy of remedies) {
        const wanted = { remedy: remedy.kind };
        const listed = toEnd(trial.listing(wanted));
        assert.ok(listed.ok);
        const { ids, upgrades } = boughtIn(listed.result.proposal);
        const due = firstPurchasesOf(remedy).reduce((total, { count }) => total + count, 0);
        assert.equal(ids.size + upgrades.length, due, remedy.title);
        // The quick fix and the chip of the proposal name the new nodes that are written, and no others.
        const order = toEnd(trial.findingFirstOrders()).find(({ kind }) => kind === remedy.kind);
        const named = [...(order?.title ?? '').matchAll(/(?:add|and|,) (\d+) Ti/gi)].map(([, n]) =>
          Number(n),
        );
        assert.equal(sum(named), ids.size, order?.title);
        assert.equal(listed.result.parts.map(({ title }) => render(title, 'en')).join(), order?.title);
      }
    });
});

describe('the first TiFlash', () => {
  it('is named if it runs short before TiKV', () => {
    const listed = toEnd(whatIfOn(filesOf(threeZones)).listing({ edits: ['tiflash data=300GB'] }));
    assert.ok(listed.ok);
    assert.match(toEnd(priceTag(listed.result.proposal, 'en')).join(), /because of TiFlash/);
  });

  it('is asked for after all the data, whose answer is tried with a part that always fits', () => {
    const files = filesOf({ ...threeZones, plan: undefined });
    const today = opened(files);
    const choices = today.cluster.sections.flatMap(({ key }) => editsAt(today, (place) => place === key));
    const [total, data] = choices.find(({ edit }) => edit.startsWith('tiflash '))?.asks?.pairs ?? [];
    assert.deepEqual([total?.key, data?.key], ['total', 'data']);
    for (const values of [`total=10GB data=${data?.trialValue}`, 'total=10TB data=3TB'])
      assert.ok(whatIfOn(files).changes({ edits: [`tiflash ${values}`] }).ok, values);
  });

  it('is refused without a word about a proposal, if it is the only edit', () => {
    const changes = whatIfOn(filesOf(threeZones)).changes({ edits: ['tiflash data=3TB'] });
    assert.match(changes.ok ? '' : render(changes.problem, 'en'), / 500 GB\.$/);
  });
});
