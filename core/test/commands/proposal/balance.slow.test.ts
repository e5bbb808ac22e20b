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
  const manifest = [
    ...sample('kubernetes'),
    { path: 'tidb-cluster.plan.yaml', text: 'prices: { list: aws }\n' },
  ];
  const [listed, hourly] = ['list: aws', 'node: 0.337 USD/h, tikv: 1.013 USD/h'];
  const clusters = {
    'list prices': priced(listed),
    'list prices, shared machines': priced(listed, true),
    'hourly prices': priced(hourly),
    'hourly prices, shared machines': priced(hourly, true),
    'a manifest': manifest,
  };
  const rows: readonly (readonly [edit: string, cluster: keyof typeof clusters, tag?: string])[] = [
    ['replace tikv count=3 disk=4TB', 'list prices, shared machines'],
    ['set hardware.default.cpu=16', 'list prices', ' @all'],
    ['set prices.tikv=3 USD/h', 'hourly prices'],
    ['add 3 tikv', 'a manifest'],
    ['remove machine=10.0.1.2', 'hourly prices, shared machines', ' @all'],
    ['stores-per-machine 2', 'list prices, shared machines', ' @all'],
    ['tiflash-s3 bucket=lake endpoint=http://minio:9000', 'list prices', ' @all'],
  ];
  for (const [edit, name, tag = ''] of rows)
    it(`is the difference in cost: ${edit} (${name})${tag}`, () => {
      const files = clusters[name];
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
