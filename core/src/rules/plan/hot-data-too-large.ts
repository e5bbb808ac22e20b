import { dataRelated, sizedOf } from '../resources/sized';
import type { Rule } from '../rule';
import { threeZones } from './example';

const planned = (hot: string) => `workload: { data: 200 GB, hotData: ${hot} }\n`;

export const hotDataTooLarge: Rule = {
  code: 'plan/hot-data-too-large',
  severity: 'warning',
  title: { en: 'More hot data than data', 'zh-cn': '热数据量超过总数据量' },
  why: {
    en: '`workload.hotData` is the part of the data that is read often. Like `workload.data`, it counts one copy before compression. If it is \
larger than the data, one of the two is wrong, and all data is taken as hot.',
    'zh-cn':
      '`workload.hotData` 是数据中经常被读取的部分，与 `workload.data` 一样按单副本、压缩前计算。若它大于总数据量，则两者必有一处有误，此时按全部数据均为热数据计算。',
  },
  sources: ['Regionwise: docs/reference/plan.md'],
  example: {
    path: 'topology.plan.yaml',
    bad: planned('2 TB'),
    good: planned('20 GB'),
    beside: { 'topology.yaml': threeZones },
  },
  check: function* (cluster, context) {
    const hot = context.plan?.workload.hotData;
    if (hot?.at === undefined || hot.value.dimension !== 'bytes') return;
    const sized = sizedOf(cluster, context);
    const data = sized?.sheet.value('data');
    if (sized === undefined || data === undefined || hot.value.mid <= data.high) return;
    yield {
      at: hot.at,
      template: {
        en: 'The hot data ({hot}) is more than all data ({data}). Give the size of one copy, or a share such as `10 %`.',
        'zh-cn': '热数据量（{hot}）超过了总数据量（{data}）。请填写单副本的大小，或 `10 %` 这样的比例。',
      },
      args: { hot: sized.print(hot.value.mid), data: sized.print(data.mid) },
      related: dataRelated(sized),
    };
  },
};
