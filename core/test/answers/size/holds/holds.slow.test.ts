import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { stringify } from 'yaml';
import type { SizeCommandOptions } from '#core/commands/size';
import type { InputFile } from '#core/workspace/files';
import { costlyRuns } from '../../../../../tools/mocha/runs';
import { size } from '../../../lazy-size/command';
import { bareFiles, bareFilesOf, usualBare } from '../../agreement/bare';

function sized(files: readonly InputFile[], flags: SizeCommandOptions['flags'] = {}) {
  const answer = size(files, { language: 'en', flags });
  assert.ok(answer.ok);
  return answer.result;
}

const units: Readonly<Record<string, number>> = { '%': 0.01, GB: 1e9, TB: 1e12, GiB: 2 ** 30, TiB: 2 ** 40 };

/** Returns the printed result of a sum, divided by what its printed terms give. */
function redone(sum: string): number {
  return [...`× ${sum}`.matchAll(/([×÷=]) ([\d,]+(?:\.\d+)?) (%|\w*)/g)].reduce(
    (ratio, [, sign, digits = '', unit = '']) => {
      const value = Number(digits.replaceAll(',', '')) * (units[unit] ?? 1);
      return sign === '×' ? ratio / value : ratio * value;
    },
    1,
  );
}

describe('size of a bare cluster', () => {
  it('holds what its headroom is once a plan states the assumptions, by sums that can be redone', () => {
    fc.assert(
      fc.property(bareFiles, (files) => {
        const { holds, holdings = [], needs } = sized(files);
        const plan: Record<string, Record<string, object>> = { hardware: {} };
        for (const { key, value } of holds.assumed) {
          const [, section = '', name = '', resource = ''] = /^(\w+)\.(.+)\.(\w+)$/.exec(key) ?? [];
          plan[section] = { ...plan[section], [name]: { ...plan[section]?.[name], [resource]: value } };
        }
        const path = files[0]?.path.replace('.yaml', '.plan.yaml') ?? '';
        const stated = sized([...files, { path, text: stringify(plan) }]);
        assert.deepEqual(stated.holds.assumed, []);
        for (const key of ['data', 'qps'] as const)
          assert.deepEqual({ ...holds[key] }, { ...stated.headroom[key]?.most });
        assert.ok(holdings.length >= 2);
        for (const sum of holdings
          .flatMap(({ arithmetic }) => arithmetic)
          .filter((text) => text.includes('=')))
          assert.ok(Math.abs(redone(sum) - 1) < 0.015, sum);
        assert.ok(needs.every((need) => !('raisedFrom' in need)));
      }),
      { ...costlyRuns(100, 4), examples: [[bareFilesOf(usualBare)]] },
    );
  });

  // 2 TB take 1.14 TB on each of three stores, and 1.5 TiB is the next size.
  for (const [volume, count, headline, tag] of [
    ['100Gi', 3, /^\D+3 TiKV\D+1\.5 TiB now$/, ' @all'],
    ['1Gi', 3, /^\D+3 TiKV\D+1\.5 TiB now$/, ''],
    ['1Gi', 1, /^\D+1\.5 TiB\D+2 TiKV\D+1 TiDB\D+2 PD now$/, ' @all'],
  ] as const)
    it(`leads with larger volumes for ${count} of ${volume}${tag}`, () => {
      const counts = { pd: count, tidb: count, tikv: count, tiflash: 0 };
      const files = bareFilesOf({ ...usualBare, platform: 'kubernetes', volume, counts });
      assert.match(sized(files, { data: '2TB', qps: '5k' }).outcome.headline, headline);
    });
});
