import { tr } from '../../base/messages/message';
import { tooFullDisk } from '../../model/disks/fills';
import { clusterSizingOf, relatedPlannedData } from '../resources/sized';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

export const diskTooSmall: Rule = {
  code: 'tiflash/disk-too-small',
  severity: 'warning',
  title: tr('TiFlash’s disks do not hold its replicas'),
  judgesLoad: true,
  check: function* (cluster, context) {
    const nodes = context.ofRole('tiflash').filter(({ tiflashMode }) => tiflashMode === 'coupled');
    const sizing = nodes.length === 0 ? undefined : clusterSizingOf(cluster, context);
    const neededBytes = sizing?.sheet.value('tiflash_storage')?.mid;
    if (sizing === undefined || neededBytes === undefined) return;
    const disk = tooFullDisk(sizing.described, 'tiflash');
    if (disk === undefined) return;
    // Compute how many bytes of replicas would fill the fullest disk exactly to `low-space-ratio`.
    const usableBytes = (neededBytes * disk.limits.lowSpace) / disk.fill;
    yield {
      at: sectionKey(cluster, 'tiflash'),
      template: tr(
        'The planned TiFlash replicas take {needed}; {count} nodes have room for {room} before PD stops placing replicas. Add nodes or disks.',
      ),
      args: { needed: sizing.print(neededBytes), count: nodes.length, room: sizing.print(usableBytes) },
      related: [relatedPlannedData(sizing)],
    };
  },
};
