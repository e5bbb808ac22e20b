import { usableBytes } from '../../answers/size/usable';
import { tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { dataAmount, dataUnitOf, printInDataUnit } from '../../model/sizing/data-unit';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';
import { clusterSizingOf, dataFitsToday, relatedPlannedData } from './sized';

export const lowSpace: Rule = {
  code: 'resources/low-space',
  severity: 'warning',
  title: tr('The planned data fills the disks beyond PD’s low-space-ratio'),
  check: function* (cluster, context) {
    const sizing = clusterSizingOf(cluster, context);
    // If a dump gives the used space, the rule `state/low-space` reports each full store instead.
    const isUsageFromDump = sizing?.subject.measured.usedBytes?.isCounted === true;
    if (sizing === undefined || isUsageFromDump || dataFitsToday(sizing)) return;
    const { description, sheet, subject, maxDiskFill } = sizing;
    const unit = dataUnitOf({ subject, sheet });
    const print = (bytes: number) => printInDataUnit(bytes, unit);
    const data = sheet.value('data');
    const maxData = usableBytes(description, sheet, maxDiskFill);
    if (data === undefined || maxData === undefined) return;
    yield {
      at: sectionKey(cluster, 'tikv'),
      // A size on disk is compressed already, so its limit has no range.
      template:
        unit.kind === 'sizeOnDisk'
          ? tr(
              'The {data} do not fit: these stores hold {fits} before PD counts them as {share} full and places nothing more. Add stores or disks.',
            )
          : tr(
              'The planned {data} do not fit: these stores hold {fits} ({low}–{high} depending on compression) before PD counts them as {share} full and places nothing more. Add stores or disks.',
            ),
      args: {
        data: dataAmount(data.mid, unit),
        fits: print(maxData.mid),
        low: print(maxData.low),
        high: print(maxData.high),
        share: printShare(cluster.replication.lowSpaceRatio.value),
      },
      related: [relatedPlannedData(sizing)],
    };
  },
};
