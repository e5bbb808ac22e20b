/** Computes the minimum number of nodes of each component. */

import { remembered } from '../../base/collections/remembered';
import { isWithinZone } from '../../input/cluster/level-names';
import { needsNoSpare } from '../../input/formats/plan/trial-cluster';
import { standingsOf } from '../description/facts';
import { maxStatedReplicas } from '../description/tiflash/replicas';
import { asksForClosest, replicaReadOf } from '../network/replica-reads';
import type { Component } from '../results/size-result';
import { carriesLoad } from '../sizing/companions';
import { hasTiFlashTables, isDisaggregated, listsOnlyStores, type Subject } from '../sizing/subject';
import { hasTiflashQueries } from '../sizing/tiflash/queries';

/**
 * Returns the minimum number of nodes of each component, however small the load is. If the amount of data is unknown,
 * the minimum is the present number of stores, and at least one for each replica. PD and monitoring are omitted, because no load changes their count.
 */
export const leastNodes = remembered((subject: Subject): ReadonlyMap<Component, number> => {
  // `shapes` has the present number of nodes of each role.
  const { cluster, plan, shapes, workload, replicas } = subject;
  const spare = needsNoSpare(subject) ? 0 : 1;
  const minCounts = new Map<Component, number>([
    [
      'tikv',
      workload.knowsData
        ? 1
        : (spare ? Math.max(shapes.tikv.count, Math.ceil(replicas)) : shapes.tikv.count) ||
          Math.ceil(replicas),
    ],
  ]);
  // Output that lists only the stores says nothing about TiDB.
  if (!subject.isTikvAlone && !listsOnlyStores(subject) && standingsOf(cluster).servers !== 'unknown')
    minCounts.set('tidb', Math.max(1 + spare, minTidbForClosestReads(subject)));
  const minTiflashStores = Math.max(
    1 + spare,
    ...(plan?.workload.tables ?? []).map((table) => table.tiflash?.value ?? 0),
    maxStatedReplicas(cluster, plan),
  );
  if (isDisaggregated(cluster)) {
    minCounts.set('tiflash-write', minTiflashStores);
    const minForQueries = hasTiflashQueries(plan) ? 1 : 0;
    minCounts.set(
      'tiflash-compute',
      Math.max(minForQueries, ...(plan?.computeNodes ?? []).map((period) => period.replicas)),
    );
  } else if (hasTiFlashTables(plan)) minCounts.set('tiflash', minTiflashStores);
  else if (shapes.tiflash.count > 0) minCounts.set('tiflash', shapes.tiflash.count);
  for (const role of ['tiproxy', 'ticdc'] as const) {
    const count = carriesLoad(subject, role) ? 1 + spare : shapes[role].count;
    if (count > 0) minCounts.set(role, count);
  }
  return minCounts;
});

/**
 * Returns the number of TiDB servers that are needed if TiDB reads from the closest replica: one per zone, capped at
 * the present count. A zone without a TiDB server would serve no reads, and the other zones would get its share.
 */
function minTidbForClosestReads({
  plan,
  network,
  shapes,
  survivalDomains: { domains: spread },
}: Subject): number {
  const readsClosestInEveryZone = asksForClosest(replicaReadOf(network)) && plan?.workload.zone === undefined;
  // `spread.level` is the level on which the cluster must survive a failure, such as `zone` or `rack`.
  const spansZones = spread.level !== undefined && !isWithinZone(spread.level);
  return readsClosestInEveryZone && spansZones ? Math.min(shapes.tidb.count, spread.domains.length) : 0;
}
