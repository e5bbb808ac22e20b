import { tr } from '../../base/messages/message';
import { dataRelated, sizedOf } from '../resources/sized';
import type { Rule } from '../rule';

export const hotDataTooLarge: Rule = {
  code: 'plan/hot-data-too-large',
  severity: 'warning',
  title: tr('More hot data than data'),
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
      related: [dataRelated(sized)],
    };
  },
};
