/** Sizes a machine for Prometheus, Grafana and Alertmanager that is not in any topology yet. */

import { sum } from '../../base/collections/sum';
import { allInputs, formulasByProfile } from '../../engines/formula/catalogue';
import { derivedSource } from '../../engines/formula/formula';
import { Sheet } from '../../engines/formula/sheet';
import type { Plan } from '../../input/formats/plan/plan';
import { givenValue, planOverrides } from '../sizing/given';
import { systemNeeds } from '../sizing/memory/process-needs';

/** TiUP's default retention of metrics. */
const retentionSeconds = 30 * 86_400;

/**
 * Returns the bytes needed to monitor `processes` other processes, of which `stores` are TiKV or TiFlash. Uses the
 * middle estimates.
 */
export function monitoringNeeds(
  processes: number,
  stores: number,
  plan: Plan,
): { memoryBytes: number; diskBytes: number } {
  // One formula for each of the three monitoring programs. These programs are monitored too.
  const memoryFormulas = ['prometheus_caches', 'grafana_caches', 'alertmanager_caches'];
  const inputs = new Map([
    ['monitored_processes', givenValue(processes, derivedSource)],
    ['monitored_stores', givenValue(stores, derivedSource)],
    ['monitored_instances', givenValue(processes + memoryFormulas.length, derivedSource)],
    ['metrics_retention', givenValue(retentionSeconds, derivedSource)],
  ]);
  const sheet = new Sheet(formulasByProfile.physical, allInputs, inputs, planOverrides(plan));
  const bytesOf = (formula: string) => sheet.value(formula)?.mid ?? 0;
  const isWholeMachine = true;
  return {
    memoryBytes:
      sum(memoryFormulas.map(bytesOf)) +
      // The needs of the operating system and its page cache are based on the memory of Prometheus alone, because
      // only Prometheus stores data.
      systemNeeds(bytesOf('prometheus_caches'), isWholeMachine, plan).bytes.mid,
    diskBytes: bytesOf('prometheus_samples') + bytesOf('profiling_data'),
  };
}
