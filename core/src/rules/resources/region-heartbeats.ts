import { tr } from '../../base/messages/message';
import { printNumber } from '../../base/units/print';
import { manyRegionsAdvice } from '../../model/capacity/many-regions';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';
import { clusterSizingOf, relatedPlannedData } from './sized';

/** The Region count above which users report a slow PD leader and late scheduling. PD handles half a million with ease. */
export const maxRegionsPerPd = 1_000_000;

export const regionHeartbeats: Rule = {
  code: 'resources/region-heartbeats',
  severity: 'information',
  title: tr('More than a million Regions for one PD leader'),
  judgesLoad: true,
  check: function* (cluster, context) {
    const sizing = clusterSizingOf(cluster, context);
    const regions = sizing?.sheet.value('regions_count')?.mid;
    // This is a rate per second. By default, each Region sends one heartbeat a minute.
    const heartbeats = sizing?.sheet.value('region_heartbeats')?.mid;
    if (sizing === undefined || regions === undefined || regions <= maxRegionsPerPd) return;
    yield {
      at: sectionKey(cluster, 'pd'),
      template: tr(
        '{regions} Regions send {rate} heartbeats per second to one PD leader: with more than a million, PD falls behind at times. {advice}',
      ),
      args: {
        regions: printNumber(Math.round(regions)),
        rate: printNumber(Math.round(heartbeats ?? regions / 60)),
        advice: manyRegionsAdvice(sizing.described, tr('Make Regions larger.')),
      },
      related: [relatedPlannedData(sizing)],
    };
  },
};
