/** Reports a planned QPS that is well below the measured one. Sizing scales the measured CPU down to it. */

import { ordersOf } from '../../answers/size/verdict/accepted-orders';
import { measuredShortageOf } from '../../answers/size/verdict/measured-shortage';
import { unhashed } from '../../base/findings/fingerprint';
import { tr } from '../../base/messages/message';
import { mapAt } from '../../base/text/tree/walk';
import { describeCluster } from '../../model/description/describe';
import { higherQpsOf } from '../../model/sizing/measured/higher-qps';
import { settingFix } from '../messages';
import type { Rule } from '../rule';

const messages = {
  lower: tr('{both} The answers are for the lower figure.'),
  short: tr('{both} {shortage}.'),
};

export const qpsBelowMeasured: Rule = {
  code: 'plan/qps-below-measured',
  severity: 'warning',
  title: tr('The planned QPS is below the measured QPS'),
  usesSample: true,
  check: function* (cluster, { plan }) {
    const [higher, at] = [higherQpsOf(plan), plan?.workload.qps?.at];
    if (higher === undefined || at === undefined || cluster.fragment) return;
    const described = describeCluster(cluster, plan);
    // The horizon is 0 months, because findings are only about today.
    const [shortage] = measuredShortageOf(described, ordersOf(described, 0), 0)?.trouble?.headlines ?? [];
    const [workload, measured] = [mapAt(plan?.root, 'workload'), plan?.observed.qps?.value.mid];
    yield {
      at,
      severity: shortage ? 'warning' : 'information',
      template: shortage ? messages.short : messages.lower,
      args: { both: unhashed(higher.note), ...(shortage && { shortage: unhashed(shortage) }) },
      fixes: workload && measured ? settingFix(workload, ['qps'], measured) : [],
    };
  },
};
