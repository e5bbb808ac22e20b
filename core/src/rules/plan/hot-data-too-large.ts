import { tr } from '../../base/messages/message';
import { clusterSizingOf, relatedPlannedData } from '../resources/sized';
import type { Rule } from '../rule';

export const hotDataTooLarge: Rule = {
  code: 'plan/hot-data-too-large',
  severity: 'warning',
  title: tr('More hot data than data'),
  check: function* (cluster, context) {
    // Hot data is the part of the data that is read often. Only a size in bytes can exceed the total; a share cannot.
    const hotData = context.plan?.workload.hotData;
    if (hotData?.at === undefined || hotData.value.dimension !== 'bytes') return;
    const sizing = clusterSizingOf(cluster, context);
    const totalData = sizing?.sheet.value('data');
    if (sizing === undefined || totalData === undefined || hotData.value.mid <= totalData.high) return;
    yield {
      at: hotData.at,
      template: tr(
        'The hot data ({hot}) is more than all data ({data}). Give the size of one replica, or a share such as `10 %`.',
      ),
      args: { hot: sizing.print(hotData.value.mid), data: sizing.print(totalData.mid) },
      related: [relatedPlannedData(sizing)],
    };
  },
};
