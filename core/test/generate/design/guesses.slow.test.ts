import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { guessesOf } from '#core/generate/design/guesses/guesses';
import { describeCluster } from '#core/model/description/describe';
import { openWorkspace } from '#core/workspace/workspace';
import { catalogue, designed, screenOf } from './wishes';

const planOf = (workload: string, more = '') =>
  `workload: { ${workload} }\nobjectives: { survive: zone }\n${catalogue}${more}`;

/** Those of the cheapest design. */
function guesses(plan: string) {
  const { result, files } = designed(plan, { isBrief: true });
  const { clusters, plans } = openWorkspace(files);
  const [[own], [design]] = [clusters, result.designs];
  assert.ok(own && design);
  return toEnd(guessesOf({ described: describeCluster(own, plans.get(own)), design }, 12, 'en')).map(
    ({ guess }) => guess,
  );
}

describe('the guesses of a design', () => {
  const rows = [
    ['data: 5 TB', 'formulas: { compression_ratio: 0.4 }', 'workload.growth'],
    ['data: 5 TB, growth: 0', '', 'formulas.compression_ratio'],
    ['data: 100 GB, qps: 100k, reads: 95 %', '', 'workload.costPerQuery'],
    ['data: 100 GB, qps: 60k, reads: 0 %, costPerQuery: simple', '', 'workload.autocommit'],
    ['data: 100 GB, qps: 10k', 'prices: { traffic: 0.02 USD/GB }', 'workload.statements'],
    [
      'data: 100 GB, qps: 10k, statements: { pointGet: 100 % }',
      'prices: { traffic: 0.02 USD/GB }',
      'workload.tables[].row',
    ],
  ] as const;
  for (const [workload, more, key] of rows)
    it(`the largest is ${key} for ${workload} ${more}${more.includes('prices') ? ' @all' : ''}`, () =>
      assert.equal(guesses(planOf(workload, more))[0]?.key, key));

  it('leave out what the plan settles, and what changes nothing', () => {
    assert.deepEqual(
      guesses(planOf('data: 5 TB, growth: 0')).map(({ key }) => key),
      ['formulas.compression_ratio'],
    );
  });

  it('name the count that a design for the other value has', () => {
    const [grown] = designed(planOf('data: 4.68 TB, growth: 30 %/year'), { isBrief: true }).result.designs;
    const stores = grown?.nodes.find(({ component }) => component === 'tikv')?.count;
    const steady = planOf('data: 4.68 TB', 'formulas: { compression_ratio: 0.4 }');
    const today = designed(steady, { isBrief: true }).result.designs[0]?.nodes[0]?.count;
    const [guess] = guesses(steady);
    assert.equal(guess?.key, 'workload.growth');
    assert.match(guess.sentence, new RegExp(`30 %.* ${stores} TiKV .* ${today}\\b`));
  });

  it('stand on the first screen only if they change a purchase, and at most two do', () => {
    const { result } = designed(planOf('data: 500 GB, qps: 5k'), { onlyCheapest: false });
    const [{ assumed }, { sections }] = [screenOf(result), screenOf(result, 'all')];
    const shown = result.guesses.filter(({ sentence }) => assumed.some(({ text }) => text === sentence));
    assert.ok(shown.length >= 1 && shown.length <= 2, `${shown.length} guesses`);
    assert.ok(shown.every(({ costPerMonth, savesPerMonth }) => costPerMonth > 0 || savesPerMonth));
    const folded = sections.find(({ id }) => id === 'guesses')?.items ?? [];
    assert.equal(folded.length, result.guesses.length - shown.length);
  });
});
