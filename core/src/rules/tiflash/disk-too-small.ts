import { tr } from '../../base/messages/message';
import { exampleTopology, upTo } from '../example';
import { dataRelated, sizedOf, usageToday } from '../resources/sized';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

const topology = (nodes: number) => exampleTopology({ tiflash: upTo(nodes).map((n) => `10.0.4.${n}`) });

export const diskTooSmall: Rule = {
  code: 'tiflash/disk-too-small',
  severity: 'warning',
  title: tr('TiFlash’s disks do not hold its replicas'),
  why: tr(
    'TiFlash keeps every replicated table once for each replica. PD stops placing at `low-space-ratio`, 80 % by default: replication then stays below 1.0, and queries on those tables do not reach TiFlash.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/hardware-and-software-requirements',
    'https://docs.pingcap.com/tidb/stable/troubleshoot-tiflash',
  ],
  liveCheck: 'pd-ctl store',
  example: {
    bad: topology(2),
    good: topology(9),
    beside: {
      'topology.plan.yaml': `workload:
  tables: [{ name: orders, rows: 20e9, row: 300 B, tiflash: 2 }]
hardware:
  tikv: { disk: 4 TB }
  tiflash: { disk: 1 TB }
`,
    },
  },
  check: function* (cluster, context) {
    const nodes = context.ofRole('tiflash').filter(({ tiflashMode }) => tiflashMode === 'coupled');
    const sized = nodes.length === 0 ? undefined : sizedOf(cluster, context);
    const needed = sized?.sheet.value('tiflash_storage')?.mid;
    if (sized === undefined || needed === undefined) return;
    const usage = usageToday(sized, 'tiflash', 'disk-space');
    const ratio = cluster.replication.lowSpaceRatio.value;
    if (usage === undefined || usage.isAssumed || usage.use <= ratio) return;
    const room = (needed * ratio) / usage.use;
    yield {
      at: sectionKey(cluster, 'tiflash'),
      template: tr(
        'The planned TiFlash replicas take {needed}; {count} nodes have room for {room} before PD stops placing. Add nodes or disks.',
      ),
      args: { needed: sized.print(needed), count: nodes.length, room: sized.print(room) },
      related: dataRelated(sized),
    };
  },
};
