import { tr } from '../../base/messages/message';
import { asScalar, asSequence } from '../../base/text/tree/walk';
import { related } from '../messages';
import type { Rule } from '../rule';
import { findSetting } from '../settings';
import { disaggregatedNodes } from './disaggregation';
import { disaggregated } from './example';

const tidb = (engines: string) =>
  disaggregated({
    tidb: `  tidb:\n    disaggregated-tiflash: true\n    isolation-read.engines: [${engines}]\n`,
  });

export const noComputeHours: Rule = {
  code: 'tiflash/no-compute-hours',
  severity: 'warning',
  title: tr('Hours in which nobody answers queries'),
  why: tr(
    'Compute Nodes hold no data, so they may be stopped at night. TiDB then reads from TiKV, unless `isolation-read.engines` forbids it: where it names no `tikv`, every query on a table fails until a Compute Node is started.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/use-tidb-to-read-tiflash',
    'https://docs.pingcap.com/tidb/stable/tiflash-disaggregated-and-s3',
  ],
  example: {
    bad: tidb('tiflash, tidb'),
    good: tidb('tikv, tiflash, tidb'),
    beside: {
      'topology.plan.yaml': `schedule:
  computeNodes:
    - { hours: 0-6, replicas: 0 }
    - { hours: 6-24, replicas: 4 }
`,
    },
  },
  check: function* (cluster, context) {
    const idle = context.plan?.computeNodes.find(({ replicas }) => replicas === 0);
    if (idle === undefined || disaggregatedNodes(cluster, context).length === 0) return;
    for (const { pair, value } of findSetting(cluster, context, 'tidb', 'isolation-read.engines')) {
      const engines = asSequence(value)?.items.map((item) => asScalar(item)?.text ?? '') ?? [];
      if (engines.length === 0 || engines.includes('tikv')) continue;
      yield {
        at: pair.key,
        template: tr(
          'From {from} to {to} o’clock the plan has no Compute Node, and this setting allows TiDB no other place to read from: every query on a table fails. Keep one, or add tikv.',
        ),
        args: { from: idle.from, to: idle.to },
        related: [related(idle.at, tr('The hours.'))],
      };
    }
  },
};
