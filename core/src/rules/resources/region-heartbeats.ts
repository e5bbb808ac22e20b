import { tr } from '../../base/messages/message';
import { printNumber } from '../../base/units/print';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';
import { dataRelated, sizedOf } from './sized';

/** The Region count above which users report slow leaders and late operators. PD handles half a million with ease. */
export const regionsMax = 1_000_000;

export const regionHeartbeats: Rule = {
  code: 'resources/region-heartbeats',
  severity: 'information',
  title: tr('More than a million Regions for one PD leader'),
  check: function* (cluster, context) {
    const sized = sizedOf(cluster, context);
    const regions = sized?.sheet.value('regions_count')?.mid;
    const heartbeats = sized?.sheet.value('region_heartbeats')?.mid;
    if (sized === undefined || regions === undefined || regions <= regionsMax) return;
    yield {
      at: sectionKey(cluster, 'pd'),
      template: tr(
        '{regions} Regions send {rate} heartbeats per second to one PD leader: with more than a million, PD falls behind at times. Make Regions larger.',
      ),
      args: {
        regions: printNumber(Math.round(regions)),
        rate: printNumber(Math.round(heartbeats ?? regions / 60)),
      },
      related: [dataRelated(sized)],
    };
  },
};
