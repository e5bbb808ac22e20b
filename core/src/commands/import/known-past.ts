/** Collects what the folder of an update knows of its cluster, so that a history can be checked against it. */

import { asMap, textAt } from '../../base/text/tree/walk';
import { addDays } from '../../base/units/day';
import { parseQuantity } from '../../base/units/parse-quantity';
import { measuredAt } from '../../generate/import/measured-values';
import { type Cluster, isStore } from '../../input/cluster/cluster';
import { isStandIn } from '../../input/cluster/stand-ins';
import { storeAddressOf } from '../../input/formats/pd/match';
import { dataPerByteOf, shownPerStatedByte } from '../../input/formats/plan/other-sizes';
import type { WorkloadEvent } from '../../input/formats/plan/workload-event';
import type { PlannedStep } from '../../input/import/history/history';
import { type KnownPast, type KnownStore, tikvOf } from '../../input/import/history/known';
import { outOfService } from '../../model/description/absent-nodes';
import { describeCluster } from '../../model/description/describe';
import { diskBytesReader } from '../../model/sizing/disk-parts';
import { statedSpaceOf } from '../../model/sizing/forecast/used-space';
import { atEachEnd } from '../../model/sizing/intervals';
import type { OpenedFolder } from './folder';

/** Returns all but the kept days. `planText` shows which amount an import wrote. */
export function knownPastOf({ cluster, plan, proposal }: OpenedFolder, planText: string): KnownPast {
  const described = cluster && describeCluster(cluster, plan);
  const subject = proposal && described?.demand.subject;
  const stores = subject ? storesOf(subject.cluster) : [];
  const absent = new Set(
    described ? outOfService(described).flatMap((node) => (node.role === 'tikv' ? node.id : [])) : [],
  );
  const { length: count } = tikvOf(stores);
  const factor = shownPerStatedByte('sizeOnDisk', subject?.replicas ?? 3);
  const imported = parseQuantity(measuredAt(planText, 'workload.sizeOnDisk')?.value ?? '', 'bytes');
  // Without a topology, a mean over the stores gives no total.
  const typed =
    described && (subject || !plan?.observed.storeUsed) ? statedSpaceOf(described.demand) : undefined;
  const bytes = imported.ok ? atEachEnd(() => imported.value.mid * factor) : typed;
  return {
    stores,
    counts: subject && [subject.measuredOn.tikv.count, count, count - absent.size].filter((one) => one > 0),
    replicas: subject?.replicas,
    asOf: (plan?.workload.data ?? plan?.observed.storeUsed) && plan?.asOf?.value,
    amount: bytes && { bytes, isImported: imported.ok },
    planned: plan?.workload.events?.flatMap((event) => stepsOf(event, factor)),
  };
}

function storesOf(cluster: Cluster): KnownStore[] {
  const diskBytesOf = diskBytesReader(cluster);
  return cluster.instances
    .filter(
      (instance) =>
        isStore(instance) && !isStandIn(instance.host?.value) && !cluster.running?.absent.has(instance),
    )
    .map((instance) => {
      const statusPort = Number(textAt(asMap(instance.node), 'status_port'));
      const labels = [...(instance.plannedDomains ?? []), ...instance.labels];
      return {
        component: instance.role,
        // Prometheus reaches a TiKV at its host, whatever address it advertises.
        address: instance.role === 'tikv' ? instance.id : storeAddressOf(instance),
        ports: statusPort ? { status_port: statusPort } : {},
        labels: Object.fromEntries(labels.map(({ key, value }) => [key, value])),
        diskBytes: diskBytesOf(instance),
      };
    });
}

/** Returns the steps at the start and after the end of an event. `factor` turns three replicas into the cluster's. */
function stepsOf({ from, until, amount }: WorkloadEvent, factor: number): PlannedStep[] {
  const bytes = amount
    ? (factor * amount.bytes * dataPerByteOf(amount.kind)) / dataPerByteOf('sizeOnDisk')
    : 0;
  return [{ date: from, bytes }, ...(until ? [{ date: addDays(until, 1), bytes: -bytes }] : [])];
}
