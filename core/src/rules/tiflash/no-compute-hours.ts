import { tr } from '../../base/messages/message';
import { asScalar, asSequence } from '../../base/text/tree/walk';
import { related } from '../messages';
import type { Rule } from '../rule';
import { findSetting } from '../settings';
import { disaggregatedNodes } from './disaggregation';

export const noComputeHours: Rule = {
  code: 'tiflash/no-compute-hours',
  severity: 'warning',
  title: tr('Hours without a Compute Node to answer queries'),
  check: function* (cluster, context) {
    // The plan's `computeNodes` is a daily schedule: the number of Compute Nodes (`replicas`) in each period.
    const periodWithoutNodes = context.plan?.computeNodes.find(({ replicas }) => replicas === 0);
    if (periodWithoutNodes === undefined || disaggregatedNodes(cluster, context).length === 0) return;
    for (const { pair, value } of findSetting(cluster, context, 'tidb', 'isolation-read.engines')) {
      const engines = asSequence(value)?.items.map((item) => asScalar(item)?.text ?? '') ?? [];
      if (engines.length === 0 || engines.includes('tikv')) continue;
      yield {
        at: pair.key,
        template: tr(
          'From {from} to {to} o’clock the plan file has no Compute Node, and this setting allows TiDB no other engine to read from: every query on a table fails. Keep one, or add tikv.',
        ),
        args: { from: periodWithoutNodes.from, to: periodWithoutNodes.to },
        related: [related(periodWithoutNodes.at, tr('The hours.'))],
      };
    }
  },
};
