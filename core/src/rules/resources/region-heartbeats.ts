import { tr } from '../../base/messages/message';
import { printNumber } from '../../base/units/print';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';
import { planned, storesIn } from './example';
import { dataRelated, sizedOf } from './sized';

/** PD carries half a million with ease; from a million on users report slow leaders and late operators. */
export const regionsMax = 1_000_000;

export const regionHeartbeats: Rule = {
  code: 'resources/region-heartbeats',
  severity: 'information',
  title: tr('More than a million Regions for one PD leader'),
  why: tr(
    'Every Region reports to PD’s leader once a minute. With millions, heartbeats wait, operators time out, and a new leader loads all Regions before it serves: 10 to 30 s without timestamps. Larger Regions help most; PD’s followers can answer for Regions (`pd_enable_follower_handle_region`), and its scheduling can run as a service of its own.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/massive-regions-best-practices',
    'https://github.com/tikv/pd/issues/5596',
    'https://github.com/pingcap/tidb-map/blob/master/maps/diagnose-case-study/case429.md',
  ],
  liveCheck: 'pd-ctl store',
  example: {
    bad: storesIn(40, '  tikv:\n    coprocessor.region-split-size: 96MiB\n'),
    good: storesIn(40),
    beside: planned('110 TB', '4 TB'),
  },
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
      related: dataRelated(sized),
    };
  },
};
