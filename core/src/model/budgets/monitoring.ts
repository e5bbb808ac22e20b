/** What a machine for Prometheus, Grafana and Alertmanager must have, before there is a topology with it. */

import { sum } from '../../base/collections/sum';
import { allInputs, formulasOf } from '../../engines/formula/catalogue';
import { derived } from '../../engines/formula/formula';
import { Sheet } from '../../engines/formula/sheet';
import type { Plan } from '../../input/formats/plan/plan';
import { planOverrides, value } from '../sizing/given';
import { systemNeeds } from '../sizing/memory/process-needs';

/** TiUP's default. */
const retentionSeconds = 30 * 86_400;

/** Bytes, by the middle figures of the budgets, for a cluster of so many other processes, of which `stores` are TiKV or TiFlash. */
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
