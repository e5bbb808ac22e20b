/** Reads the objects of TiDB Operator v1 that monitor a TidbCluster but are not part of it. */

import { remembered } from '../../../base/collections/remembered';
import type { MapNode, ParsedFile } from '../../../base/text/tree/node';
import { booleanOf } from '../../../base/text/tree/scalar';
import { asMap, find, mapAt, scalarAt, textAt } from '../../../base/text/tree/walk';
import type { Cluster, MonitorPods } from '../../cluster/cluster';
import type { PodSet } from '../../cluster/pod-set';
import { kindOf, objectsOf } from './kind';
import { readConstraints } from './pod/constraints';
import { createdPod } from './pod/created-pod';
import { podNames } from './pod/pod-names';
import { podCount, podsOf } from './pods';
import { podResources, quantityAt } from './resources';
import { itemsOf } from './validate/component';

const monitorKinds = ['TidbMonitor', 'TidbNGMonitoring', 'TidbDashboard'];

/** Attaches to the cluster every monitoring object whose `spec.clusters` lists it. */
export function withMonitors(cluster: Cluster, files: readonly ParsedFile[]): Cluster {
  const { kubernetes } = cluster;
  const monitors = monitorsOf(cluster, files);
  return kubernetes && monitors.length > 0
    ? { ...cluster, kubernetes: { ...kubernetes, monitors } }
    : cluster;
}

/**
 * Returns the cluster with the Prometheus Pods of its TidbMonitors in `kubernetes.prometheus`. Leaves `instances`
 * unchanged.
 */
export function withPrometheus(cluster: Cluster, files: readonly ParsedFile[]): Cluster {
  const { kubernetes } = cluster;
  const prometheus = monitorsOf(cluster, files).flatMap(prometheusOf);
  return kubernetes && prometheus.length > 0
    ? { ...cluster, kubernetes: { ...kubernetes, prometheus } }
    : cluster;
}

/** Returns the cluster with the Pods in `kubernetes.prometheus` added to its instances, so that sizing counts them. */
export const withMonitorPods = remembered((cluster: Cluster): Cluster => {
  const prometheusPods = cluster.kubernetes?.prometheus;
  if (prometheusPods === undefined) return cluster;
  return {
    ...cluster,
    instances: [...cluster.instances, ...prometheusPods.flatMap(({ instances }) => instances)],
    sections: [...cluster.sections, ...prometheusPods.map(({ section }) => section)],
  };
});

/** Returns whether a file has a TidbMonitor that gives this cluster Prometheus Pods. */
export function hasPrometheusOf(cluster: Cluster, file: ParsedFile): boolean {
  return monitorsOf(cluster, [file]).some((root) => prometheusOf(root).length > 0);
}

/** Returns the monitoring objects that name the cluster. An unknown namespace on either side matches any namespace. */
function monitorsOf({ kubernetes, name }: Cluster, files: readonly ParsedFile[]): MapNode[] {
  if (kubernetes === undefined) return [];
  return files
    .flatMap(({ documents }) => documents.flatMap(({ root }) => objectsOf(root)))
    .filter((root) => monitorKinds.includes(kindOf(root)))
    .filter((root) =>
      itemsOf(mapAt(root, 'spec'), 'clusters').some(({ map }) => {
        const namespace = textAt(map, 'namespace') ?? textAt(mapAt(root, 'metadata'), 'namespace');
        return textAt(map, 'name') === name && (!namespace || [namespace, ''].includes(kubernetes.namespace));
      }),
    );
}

/** Returns a TidbMonitor's Prometheus Pods. A sharded monitor is skipped, because no file says what each shard scrapes. */
function prometheusOf(root: MapNode): MonitorPods[] {
  const spec = mapAt(root, 'spec');
  const prometheusPair = find(spec, 'prometheus');
  if (kindOf(root) !== 'TidbMonitor' || !spec || !prometheusPair || Number(textAt(spec, 'shards')) > 1)
    return [];
  const name = textAt(mapAt(root, 'metadata'), 'name') ?? '';
  const replicas = scalarAt(spec, 'replicas');
  const prometheusSpec = asMap(prometheusPair.value);
  // Without `persistent`, the metrics are stored on the Kubernetes Node's own disk, whose size is unknown.
  const isPersistent = booleanOf(textAt(spec, 'persistent'), 'kubernetes') === true;
  const diskBytes = isPersistent ? quantityAt(spec, 'storage') : undefined;
  const section = {
    role: 'monitoring',
    name: `TidbMonitor ${name}`,
    key: prometheusPair.key,
    place: prometheusPair,
  } as const;
  // A TidbMonitor has the resources in `prometheus`, and the other keys of its Pods directly in `spec`.
  const { container, cpuCores, memoryBytes } = createdPod({
    operator: 'v1',
    component: 'prometheus',
    pods: prometheusSpec,
  });
  const others = createdPod({ operator: 'v1', component: 'monitor', pods: spec, instance: name });
  const instances = podsOf(podNames(name, 'monitor', replicas === undefined ? 1 : podCount(replicas)), {
    role: 'monitoring',
    section: section.name,
    port: 9090,
    labels: [],
    resources: podResources(container, diskBytes),
    place: prometheusPair,
    head: prometheusPair.key,
    node: prometheusSpec,
  });
  const template = { pods: spec, spec, container };
  const namespace = textAt(mapAt(root, 'metadata'), 'namespace') ?? '';
  const pod = {
    ...others,
    cpuCores: cpuCores + others.cpuCores,
    memoryBytes: memoryBytes + others.memoryBytes,
  };
  const set: PodSet = {
    ...template,
    role: section.role,
    name: section.name,
    instances: instances.map(({ id }) => id),
    countAt: replicas ?? section.key,
    head: section.key,
    constraints: readConstraints(template, { namespace, pod }),
    scheduling: { spread: [], apart: false, mustBeApart: false },
    config: undefined,
    learnerConfig: undefined,
  };
  return [{ section, instances, set }];
}

/**
 * Returns how many days a TidbMonitor's `prometheus` keeps metrics. If the retention is 0 or not set, it is 15 days.
 * Source: TiDB Operator v1.6, pkg/monitor/monitor/util.go.
 */
export function prometheusRetentionDays(prometheus: MapNode | undefined): number {
  return daysOf(textAt(prometheus, 'retentionTime') ?? `${textAt(prometheus, 'reserveDays') ?? 0}d`) || 15;
}

const daysPerUnit: Readonly<Record<string, number>> = { y: 365, w: 7, d: 1, h: 1 / 24, m: 1 / 1440 };

/** Converts a Prometheus duration such as `1w3d` to days. */
export function daysOf(time: string): number {
  return [...time.matchAll(/(\d+)(ms|[a-z])/g)].reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (daysPerUnit[unit] ?? 0),
    0,
  );
}
