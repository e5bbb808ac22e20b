import { guessedFullDisks } from '../../answers/conditions/guesses';
import { usableBytes } from '../../answers/size/usable';
import { tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { printLowSpace } from '../../model/disks/account/limits';
import { tooFullDisk } from '../../model/disks/fills';
import { dataAmount, dataUnitOf, printInDataUnit } from '../../model/sizing/data-unit';
import { statedFillOf } from '../../model/sizing/measured/stated-fill';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';
import { clusterSizingOf, relatedPlannedData } from './sized';

const messages = {
  stated: tr(
    'TiKV’s disks are {fill} full: beyond {share} PD puts no more replicas there. Add stores or disks.',
  ),
  refusing: tr(
    'TiKV’s disks are {fill} full, so it refuses writes: it keeps the rest in reserve (storage.reserve-space). Add stores or larger disks.',
  ),
};

export const lowSpace: Rule = {
  code: 'resources/low-space',
  severity: 'warning',
  title: tr('The planned data fills the disks beyond PD’s low-space-ratio'),
  judgesLoad: true,
  check: function* (cluster, context) {
    const sizing = clusterSizingOf(cluster, context);
    const disk = sizing && tooFullDisk(sizing.described, 'tikv');
    // If a dump gives the used space, the rule `state/low-space` reports each full store instead.
    if (sizing === undefined || disk === undefined || disk.standing === 'measured') return;
    const { described, sheet, subject, maxDiskFill } = sizing;
    const share = printLowSpace(disk.limits);
    const guess = guessedFullDisks(described);
    const place = { at: sectionKey(cluster, 'tikv'), related: [relatedPlannedData(sizing)], guess };
    const isRefusing = disk.state === 'refusing';
    if (isRefusing || statedFillOf(subject)) {
      const template = isRefusing ? messages.refusing : messages.stated;
      yield { ...place, template, args: { fill: printShare(disk.fill), share } };
      return;
    }
    const unit = dataUnitOf({ subject, sheet });
    const print = (bytes: number) => printInDataUnit(bytes, unit);
    const data = sheet.value('data');
    const maxData = usableBytes(described, sheet, maxDiskFill);
    if (data === undefined || maxData === undefined) return;
    yield {
      ...place,
      // A size on disk is compressed already, so its limit has no range.
      template:
        unit.kind === 'sizeOnDisk'
          ? tr(
              'The {data} do not fit: these stores hold {fits}. PD stops filling them at {share}. Add stores or disks.',
            )
          : tr(
              'The planned {data} do not fit: these stores hold {fits} ({low}–{high} depending on compression). PD stops filling them at {share}. Add stores or disks.',
            ),
      args: {
        data: dataAmount(data.mid * described.demand.growing.data(0, 'mid'), unit),
        fits: print(maxData.mid),
        low: print(maxData.low),
        high: print(maxData.high),
        share,
      },
    };
  },
};
