/** The table on the first screen of `size` fits 100 columns without a wrapped cell, and loses no figure. */

import { strict as assert } from 'node:assert';
import { sizeLazily } from '#core/commands/library/size';
import { width } from '#core/model/results/width';
import { sizeSummary } from '#core/present/summaries/size';
import { resultOf } from './answers';
import { print } from './one-screen';

const hosts = (role: number, count: number) =>
  Array.from({ length: count }, (_, at) => `  - host: 10.0.${role}.${at + 1}\n`).join('');

const topology = `pd_servers:\n${hosts(1, 3)}tidb_servers:\n${hosts(2, 3)}tikv_servers:\n${hosts(3, 6)}monitoring_servers:\n${hosts(4, 1)}`;

function tableOf(growth: string, hasPrices: boolean, language: 'en' | 'zh-cn'): string[] {
  const plan = `
workload: { sizeOnDisk: 3400 GiB, qps: 10000, growth: ${growth} }
hardware:
  tikv: { cpu: 16, memory: 64 GiB, disk: 1000 GiB }
  tidb: { cpu: 16, memory: 48 GiB }
  pd: { cpu: 8, memory: 16 GiB }
observed: { otherFiles: 0 }
${hasPrices ? 'prices: { list: aws }' : ''}`;
  const files = [
    { path: 'a.yaml', text: topology },
    { path: 'a.plan.yaml', text: plan },
  ];
  const result = resultOf(sizeLazily(files, { language, today: '2027-01-05' }));
  const screen = print(sizeSummary(result, { language }), language);
  return screen.split('\n\n')[1]?.split('\n') ?? [];
}

describe('the table of size in a terminal', () => {
  for (const [growth, hasPrices, words, tier = ''] of [
    ['0 %', false, /64 GiB, caches \d+ % of the data.*48 GiB, fits \d+ queries of 1 GiB/s],
    [
      '60 %',
      false,
      /Need by January 2028.*memory caches \d+ % of the data\. .*fits \d+ queries of 1 GiB\.$/s,
      ' @all',
    ],
    ['0 %', true, /USD a month.*memory caches \d+ % of the data\. .*fits \d+ queries of 1 GiB\.$/s, ' @all'],
    ['60 %', true, /USD a month.*“Need” is the count for January 2028\. .*caches.*fits/s],
  ] as const)
    it(`wraps no cell with a growth of ${growth}${hasPrices ? ' and prices' : ''}${tier}`, () => {
      const [english = [], chinese = []] = (['en', 'zh-cn'] as const).map((language) =>
        tableOf(growth, hasPrices, language),
      );
      assert.match(english.join('\n'), words);
      assert.match(english.join('\n'), /57 % of 1,000 GiB, limit \d+ %/);
      // The second line of a cell has no role before it.
      const isBad = (line: string) => width(line) > 100 || line.startsWith('   ');
      assert.deepEqual([...english, ...chinese].filter(isBad), []);
    });
});
