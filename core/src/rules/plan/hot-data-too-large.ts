import { tr } from '../../base/messages/message';
import { dataRelated, sizedOf } from '../resources/sized';
import type { Rule } from '../rule';
import { threeZones } from './example';

const planned = (hot: string) => `workload: { data: 200 GB, hotData: ${hot} }\n`;

export const hotDataTooLarge: Rule = {
  code: 'plan/hot-data-too-large',
  severity: 'warning',
  title: tr('More hot data than data'),
  why: tr(
    '`workload.hotData` is the part of the data that is read often. Like `workload.data`, it counts one copy before compression. If it is larger than the data, one of the two is wrong, and all data is taken as hot.',
  ),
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
      template: tr(
        'The hot data ({hot}) is more than all data ({data}). Give the size of one copy, or a share such as `10 %`.',
      ),
      args: { hot: sized.print(hot.value.mid), data: sized.print(data.mid) },
      related: dataRelated(sized),
    };
  },
};
