import { strict as assert } from 'node:assert';
import { formatIn, verbatim } from '#core/base/messages/message';

describe('a value in a Chinese message', () => {
  for (const [template, value, expected] of [
    ['TiDB 的{value}不足', 'CPU', 'TiDB 的 CPU 不足'],
    ['TiDB 的 {value} 不足', 'CPU', 'TiDB 的 CPU 不足'],
    ['TiDB 的 {value} 不足', '内存', 'TiDB 的内存不足'],
    ['可用到{value}。', '2031 年', '可用到 2031 年。'],
    ['1 个 {value:term} 故障', 'zone', '1 个可用区故障'],
    ['1 个 {value:term} 故障', 'host', '1 台主机故障'],
    ['1 个{value:term}故障', 'room', '1 个 room 故障'],
    ['运行 `label {value} {value}x`', '北京', '运行 `label 北京 北京x`'],
    ['缺少 {value} 标签', '北京1 机房 东', '缺少北京1 机房 东标签'],
  ] as const)
    it(`makes “${expected}” of “${template}”`, () =>
      assert.equal(formatIn('zh-cn')(verbatim(template), { value }), expected));
});
