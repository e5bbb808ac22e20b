/** Sizes a machine for Prometheus, Grafana and Alertmanager that is not in any topology yet. */

import { sum } from '../../base/collections/sum';
import { allInputs, formulasOf } from '../../engines/formula/catalogue';
import { derived } from '../../engines/formula/formula';
import { Sheet } from '../../engines/formula/sheet';
import type { Plan } from '../../input/formats/plan/plan';
import { planOverrides, value } from '../sizing/given';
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
  const programs = ['prometheus_caches', 'grafana_caches', 'alertmanager_caches'];
  const given = new Map([
    ['monitored_processes', value(processes, derived)],
    ['monitored_stores', value(stores, derived)],
    ['monitored_instances', value(processes + programs.length, derived)],
    ['metrics_retention', value(retentionSeconds, derived)],
  ]);
  const sheet = new Sheet(formulasOf.physical, allInputs, given, planOverrides(plan));
  const bytes = (formula: string) => sheet.value(formula)?.mid ?? 0;
  return {
    memoryBytes: sum(programs.map(bytes)) + systemNeeds(bytes('prometheus_caches'), true, plan).bytes.mid,
    diskBytes: bytes('prometheus_samples') + bytes('profiling_data'),
  };
}
