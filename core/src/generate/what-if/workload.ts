/** Data, QPS and growth. */

import { message } from '../../base/messages/message';
import { printBytes, printNumber } from '../../base/units/print';
import type { Changed, Knob } from './knob';

export function workloadKnobs({ plan }: Changed): Knob[] {
  const knob = (
    key: 'data' | 'qps' | 'growth',
    en: string,
    zh: string,
    steps: number[],
    print: (value: number) => string,
  ): Knob => ({
    key,
    label: { en, 'zh-cn': zh },
    present: plan?.workload[key]?.value.mid,
    steps: () => steps,
    print: (value) => message({ en: print(value), 'zh-cn': print(value) }),
    write: (value) => ({ ok: true, result: { entries: [{ path: ['workload', key], yaml: print(value) }] } }),
  });
  return [
    knob(
      'data',
      'Data',
      '数据量',
      [1, 2, 4, 6, 10, 20, 40].map((size) => size * 1e12),
      printBytes,
    ),
    knob('qps', 'QPS', 'QPS', [1e3, 5e3, 1e4, 4e4, 1e5], String),
    knob('growth', 'Growth', '增长', [0, 0.1, 0.3, 0.5, 1], (share) => `${printNumber(share * 100)} %/year`),
  ];
}
