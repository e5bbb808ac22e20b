/** Measures the resident memory of each role. Each `yield` sends a query to Prometheus and receives its series. */

import { daySeconds } from '../../../base/units/factors';
import { printBytes } from '../../../base/units/print';
import { type MemoryRole, memoryRoles } from '../../formats/plan/plan';
import { coresMetric } from './machines';
import { messages } from './messages';
import { lastValue, type QuerySteps } from './query';
import type { Survey } from './survey';

/**
 * For each role, a metric that no other role exports. These roles all report their memory under one metric name, so a
 * second metric must tell their instances apart. TiFlash needs no entry, because its memory metric has a unique name.
 */
const identifyingMetrics: Readonly<Record<Exclude<MemoryRole, 'tiflash'>, string>> = {
  ...coresMetric,
  pd: 'etcd_server_has_leader',
  ticdc: 'ticdc_server_go_max_procs',
  tiproxy: 'tiproxy_server_maxprocs',
};

const residentMemoryMetric = 'process_resident_memory_bytes';

/** Measures `observed.tikvMemory` and the similar keys: the peak memory of any process of the role in the last day. */
export function* measureMemory(survey: Survey): QuerySteps<void> {
  const dailyPeakQuery = (metric: string) => `max_over_time(${survey.select(metric)}[${daySeconds}s])`;
  for (const role of memoryRoles) {
    const peaks =
      role === 'tiflash'
        ? dailyPeakQuery(`tiflash_proxy_${residentMemoryMetric}`)
        : `${dailyPeakQuery(residentMemoryMetric)} and on (instance) ${survey.select(identifyingMetrics[role])}`;
    const bytes = lastValue((yield { query: `max(${peaks})`, time: survey.now })[0]);
    if (bytes) survey.add(`observed.${role}Memory`, printBytes(bytes, 'binary'), messages.dailyMaximum);
  }
}
