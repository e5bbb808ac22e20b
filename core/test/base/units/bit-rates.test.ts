import { strict as assert } from 'node:assert';
import { parseQuantity } from '#core/base/units/parse-quantity';
import type { QuantityContext } from '#core/base/units/spelling';

/** Returns the bytes a second, or else the suggestions. */
function read(text: string, context?: QuantityContext) {
  const parsed = parseQuantity(text, 'byteRate', context);
  return parsed.ok ? parsed.value.mid : parsed.problem.suggestions;
}

type Row = readonly [expected: number | readonly string[], ...texts: string[]];

// biome-ignore format: One row a line is easier to check.
const ofNetworks: readonly Row[] = [
  [1e8 / 8, '100 MBit/s', '100 mbit/s', '100MBIT', '100 Mbits/sec', '100 Mb', '100 megabits per second', '100Mbitps', '百兆', '100兆比特每秒', '100兆bps'],
  [1e9 / 8, '1Gb/sec', '1 Gb/S', '1 Gb per second', '1Gb/秒', '1GE', '1 GigE', 'GbE', '1 Gigabit', '千兆', '千兆专线', '1G带宽', '1,000 Mbps', '１Ｇｂｐｓ'],
  [1e10 / 8, '万兆', '万兆网卡', '1万兆', '10GBE', '10G Ethernet'],
  [2.5e9 / 8, '2.5千兆'],
  [512e3 / 8, '512 kbps', '512Kb/s', '512000 bps'],
  [1e8, '100 MB/s', '100MBps', '100 MB/sec', '100 MByte/s', '100兆字节/秒'],
  [['1 Gbit/s', '1 GB/s'], '1GBPS', '1 GB', '1 gb/s', '1G/s', '1 gig', '1 GiB', '1 Gbs'],
  [['100 Mbit/s', '100 MB/s'], '100MBPS', '100MB', '100 mb/sec', '100 meg', '100兆/秒'],
];

const rows: readonly (readonly [QuantityContext | undefined, readonly Row[]])[] = [
  ['link', [...ofNetworks, [['100 Mbit/s', '100 MB/s'], '100M', '100兆', '100兆专线']]],
  ['network', [...ofNetworks, [1e8 / 8, '100M', '100兆'], [['25 Gbit/s', '25 Mbit/s'], '25']]],
  // The rate of a disk is in bytes, unless it says otherwise.
  [
    undefined,
    [
      [5e8, '500 MB/s', '500 mb/s', '500MBps', '500M/s', '4 GBit/s'],
      [['500 MB/s', '500 Mbit/s', '500 MiB/s'], '500MBPS'],
      [[], '千兆'],
    ],
  ],
];

for (const [context, some] of rows)
  describe(`the rate of a ${context ?? 'disk'}`, () => {
    for (const [expected, ...texts] of some)
      for (const text of texts)
        it(`${text} gives ${expected}`, () => assert.deepEqual(read(text, context), expected));
  });

describe('a round trip', () => {
  for (const text of ['30 msec', '30MSEC', '30 milliseconds', '30毫秒', '30000 usec', '30000微秒'])
    it(`${text} is 30 ms`, () => {
      const parsed = parseQuantity(text, 'duration', 'link');
      assert.equal(parsed.ok && parsed.value.mid, 30);
    });
});
