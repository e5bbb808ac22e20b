/** Measures the resident memory of each role. */

import { printBytes } from '../../../base/units/print';
import { type MemoryRole, memoryRoles } from '../../formats/plan/plan';
import { coresMetric } from './machines';
import { messages } from './messages';
import { lastValue, type QuerySteps } from './query';
import { daySeconds, type Survey } from './survey';

/** A metric that only one role has, to identify its instances. All roles report their memory under the same name. */
const ownMetrics: Readonly<Record<Exclude<MemoryRole, 'tiflash'>, string>> = {
  ...coresMetric,
  pd: 'etcd_server_has_leader',
  ticdc: 'ticdc_server_go_max_procs',
  tiproxy: 'tiproxy_server_maxprocs',
};

const resident = 'process_resident_memory_bytes';

/** Measures `observed.tikvMemory` and the similar keys: the peak memory of any process of the role in the last day. */
export function* measureMemory(survey: Survey): QuerySteps<void> {
  const peaksOf = (metric: string) => `max_over_time(${survey.select(metric)}[${daySeconds}s])`;
  for (const role of memoryRoles) {
    const peaks =
      role === 'tiflash'
        ? peaksOf(`tiflash_proxy_${resident}`)
        : `${peaksOf(resident)} and on (instance) ${survey.select(ownMetrics[role])}`;
    const bytes = lastValue((yield { query: `max(${peaks})`, time: survey.now })[0]);
    if (bytes) survey.add(`observed.${role}Memory`, printBytes(bytes, 'binary'), messages.mostOfDay);
  }
}
