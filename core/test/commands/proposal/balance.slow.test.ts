import { strict as assert } from 'node:assert';
import { sum } from '#core/base/collections/sum';
import { toEnd } from '#core/base/steps';
import { briefOf } from '#core/commands/compare/brief';
import { comparingVersions } from '#core/commands/compare/compare';
import { otherVersion } from '#core/commands/compare/versions';
import type { InputFile } from '#core/workspace/files';
import { edited, filesOf, opened, sample, threeZones, usualPlan } from '../../generate/reshape/clusters';

const options = { language: 'en' } as const;

function compared(files: readonly InputFile[], wanted: readonly InputFile[]) {
  const versions = [otherVersion(files, wanted, 'B', options)];
  const comparison = toEnd(
    comparingVersions('A', { ok: true, result: opened(files) }, versions, options, 'figures'),
  );
  const [today, option] = comparison.result.options;
  const brief = briefOf(comparison, 1, options);
  assert.ok(today && option && brief);
  return { today, option, lines: brief.balance };
}

const priced = (prices: string, isShared = false) =>
  filesOf({ ...threeZones, isShared, plan: `${usualPlan}prices: { ${prices} }\n` });

describe('what an option buys, minus what it gives up', () => {
  const edits = [
    'layout two-cities',
    'add 3 tikv',
    'remove machine=10.0.1.2',
    'replace tikv count=3 disk=4TB',
    'move machine=10.0.3.1 zone=z1',
    'stores-per-machine 2',
    'set hardware.default.cpu=16',
    'set prices.tikv=3 USD/h',
    'tiflash-s3 bucket=lake endpoint=http://minio:9000',
  ];
  const manifest = [
    ...sample('kubernetes'),
    { path: 'tidb-cluster.plan.yaml', text: 'prices: { list: aws }\n' },
  ];
  const rows = [
    ...['list: aws', 'node: 0.337 USD/h, tikv: 1.013 USD/h'].flatMap((prices) =>
      [false, true].flatMap((isShared) =>
        edits.map(
          (edit) =>
            [`${prices}${isShared ? ', shared machines' : ''}`, priced(prices, isShared), edit] as const,
        ),
      ),
    ),
    ['a manifest', manifest, 'add 3 tikv'] as const,
  ];
  for (const [name, files, edit] of rows)
    it(`is the difference in cost: ${edit} (${name})`, () => {
      const { today, option, lines } = compared(files, edited(files, edit));
      assert.ok(today.costPerMonth && option.costPerMonth);
      const countOf = (wanted: string) =>
        sum(lines.map(({ kind, count = 0 }) => (kind === wanted ? count : 0)));
      assert.deepEqual(
        [sum(lines.map(({ costPerMonth }) => costPerMonth ?? Number.NaN)), countOf('buy'), countOf('giveUp')],
        [Math.round(option.costPerMonth) - Math.round(today.costPerMonth), option.added, option.removed],
      );
    });

  // A month has 730 hours.
  for (const [prices, ...expected] of [
    ['node: 1 USD/h', 'buy 3 2190 0', 'giveUp 6 -4380 0'],
    ['node: 1 USD/h, tikv: 9000 USD', 'buy 3 0 27000', 'giveUp 6 0 0'],
    ['', 'buy 3 null 0', 'giveUp 6 null 0'],
  ] as const)
    it(`lists three machines for six with the prices { ${prices} }`, () => {
      const files = priced(prices);
      const { lines } = compared(files, edited(files, 'replace tikv count=3 disk=4TB'));
      assert.deepEqual(
        lines.map((line) => `${line.kind} ${line.count} ${line.costPerMonth} ${line.costOnce}`),
        expected,
      );
    });
});
