/** The laws of the screens, on the samples. Each answer of a sample is computed once. Add a further law here. */
import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { sizeLazily } from '#core/commands/library/size';
import type { SizeResult } from '#core/index';
import { sizeSummary } from '#core/present/summaries/size';
import { eachValueOnce } from '../../../../tools/mocha/combinations';
import { someOf } from '../../../../tools/mocha/runs';
import { answersOf, assertAnswersFit, resultOf } from './answers';
import { print } from './one-screen';

function filesOf(sample: string) {
  return readdirSync(`samples/${sample}`, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(?:yaml|json|sql)$/.test(file) && !/scenario|scale-out|staging/.test(file))
    .map((file) => ({
      path: file.replaceAll('\\', '/'),
      text: readFileSync(`samples/${sample}/${file}`, 'utf8'),
    }));
}

function assertFirstScreenIsCheap({ files, language, sizing }: ReturnType<typeof answersOf>): void {
  const { result: whole, previews } = sizing();
  const screenOf = (result: SizeResult) => print(sizeSummary(result, { language }), language);
  assert.ok(Object.values(Object.getOwnPropertyDescriptors(whole)).every((field) => 'value' in field));
  const lazy = resultOf(sizeLazily(files, { language }));
  // Without a workload, what the nodes hold is the answer.
  for (const key of ['figures', 'lasts', ...(whole.holdings ? [] : ['holds'])]) {
    assert.ok(Object.getOwnPropertyDescriptor(lazy, key)?.get, `${key} was computed`);
    Object.defineProperty(lazy, key, { get: () => assert.fail(`${key} was read`) });
  }
  assert.equal(screenOf(lazy), screenOf(whole));
  if (whole.remedies.length > 0)
    assert.deepEqual(
      previews.map(({ outcome, remedies }) => [outcome.status, remedies]),
      [[whole.outcome.status, []]],
    );
}

const samples = readdirSync('samples').filter(
  (name) => !['README.md', 'changes', 'scenarios'].includes(name),
);

const rows = eachValueOnce([...samples, 'scenarios'], ['en', 'zh-cn'] as const);

/** These are a cluster of TiUP, one that grows, and one on Kubernetes without a plan. */
const isExample = (sample: string) => ['three-zones', 'growing', 'kubernetes'].includes(sample);
const others = someOf(
  rows.filter(([sample]) => !isExample(sample)),
  2,
);

for (const [sample, language] of [...rows.filter(([sample]) => isExample(sample)), ...others])
  describe(`the answers for samples/${sample}, in ${language}${isExample(sample) ? '' : ' @all'}`, () => {
    const answers = answersOf(filesOf(sample), language);

    // This sample is there for its scenarios.
    if (sample !== 'scenarios') it('fit 100 columns', () => assertAnswersFit(answers));

    if (answers.files.some(({ path }) => path === 'topology.plan.yaml'))
      it('have a first screen of size that needs only its own figures, and comes before any remedy', () =>
        assertFirstScreenIsCheap(answers));
  });
