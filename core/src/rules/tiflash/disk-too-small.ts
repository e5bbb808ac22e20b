import { tr } from '../../base/messages/message';
import { dataRelated, sizedOf, usageToday } from '../resources/sized';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

export const diskTooSmall: Rule = {
  code: 'tiflash/disk-too-small',
  severity: 'warning',
  title: tr('TiFlash’s disks do not hold its replicas'),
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
      related: [dataRelated(sized)],
    };
  },
};
