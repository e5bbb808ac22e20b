import { usableBytes } from '../../answers/size/usable';
import { tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';
import { dataRelated, fits, sizedOf } from './sized';

export const lowSpace: Rule = {
  code: 'resources/low-space',
  severity: 'warning',
  title: tr('The planned data fill the disks beyond PD’s line'),
  check: function* (cluster, context) {
    const sized = sizedOf(cluster, context);
    // If a dump has the used space, `state/low-space` reports each full store instead.
    if (sized === undefined || sized.subject.measured.usedBytes?.isCounted === true || fits(sized)) return;
    const { described, sheet, print, fillMax } = sized;
    const data = sheet.value('data');
    const most = usableBytes(described, sheet, fillMax);
    if (data === undefined || most === undefined) return;
    yield {
      at: sectionKey(cluster, 'tikv'),
      template: tr(
        'The planned {data} do not fit: these stores hold {fits} of data ({low}–{high} by how well they compress) before PD counts them as {share} full and places nothing more. Add stores or disks.',
      ),
      args: {
        data: print(data.mid),
        fits: print(most.mid),
        low: print(most.low),
        high: print(most.high),
        share: printShare(cluster.replication.lowSpaceRatio.value),
      },
      related: [dataRelated(sized)],
    };
  },
};
