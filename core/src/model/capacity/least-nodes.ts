/** Computes the minimum number of nodes of each component. */

import { remembered } from '../../base/collections/remembered';
import { isWithinZone } from '../../input/cluster/level-names';
import { mostStatedReplicas } from '../description/tiflash/replicas';
import type { Component } from '../results/size-result';
import { isLoaded } from '../sizing/companions';
import { hasTiFlashTables, isDisaggregated, type Subject } from '../sizing/subject';
import { hasTiflashQueries } from '../sizing/tiflash/queries';

/**
 * Returns the components whose nodes are counted, each with its minimum under any load. If the amount of data is
 * unknown, all present stores are kept. PD and monitoring are omitted, because no load changes their count.
 */
export const leastNodes = remembered((subject: Subject): ReadonlyMap<Component, number> => {
  const { cluster, plan, shapes, workload, replicas } = subject;
  const spare = plan?.objectives.survive?.unit === 'nothing' ? 0 : 1;
  const least = new Map<Component, number>([
    ['tikv', workload.knowsData ? 1 : shapes.tikv.count || Math.ceil(replicas)],
  ]);
  if (!subject.isTikvAlone) least.set('tidb', Math.max(1 + spare, closeReaders(subject)));
  const tiflash = Math.max(
    1 + spare,
    ...(plan?.workload.tables ?? []).map((table) => table.tiflash?.value ?? 0),
    mostStatedReplicas(cluster, plan),
  );
  if (isDisaggregated(cluster)) {
    least.set('tiflash-write', tiflash);
    const forLoad = hasTiflashQueries(plan) ? 1 : 0;
    least.set(
      'tiflash-compute',
      Math.max(forLoad, ...(plan?.computeNodes ?? []).map((hours) => hours.replicas)),
    );
  } else if (hasTiFlashTables(plan)) least.set('tiflash', tiflash);
  else if (shapes.tiflash.count > 0) least.set('tiflash', shapes.tiflash.count);
  for (const role of ['tiproxy', 'ticdc'] as const) {
    const count = isLoaded(subject, role) ? 1 + spare : shapes[role].count;
    if (count > 0) least.set(role, count);
  }
  return least;
});

/**
 * Returns the number of TiDB servers that `closest` replica reads need, which is one in each zone. A zone without a
 * TiDB server would have its reads served by the stores of other zones.
 */
function closeReaders({ plan, shapes, wanted: { domains } }: Subject): number {
  const isClose = plan?.workload.replicaRead?.value.startsWith('closest') && plan.workload.zone === undefined;
  const isZoned = domains.level !== undefined && !isWithinZone(domains.level);
  return isClose && isZoned ? Math.min(shapes.tidb.count, domains.domains.length) : 0;
}
