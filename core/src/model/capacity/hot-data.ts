/** Collects the inputs of the formulas for hot data, from the plan and from the stores that serve reads. */

import { sum } from '../../base/collections/sum';
import { exactly, type Interval } from '../../base/units/quantity';
import type { GivenValue } from '../../engines/formula/sheet';
import type { Description } from '../description/describe';
import { sources } from '../sizing/assumptions';
import { value } from '../sizing/given';
import { times } from '../sizing/intervals';
import { idleNeeds } from '../sizing/memory/process-needs';
import { placedFleetOf } from './assumed-domains';
import { processesOf } from './fleet';
import { spreadCopies, spreadLeaders } from './spread';

/**
 * Returns the inputs, or none without `workload.hotData`. An unknown input is omitted, so the figures that need it
 * are too.
 */
export function hotDataInputs(cluster: Description): [string, GivenValue][] {
  const { subject, sheet } = cluster.demand;
  const { hotData, replicaRead } = subject.plan?.workload ?? {};
  if (hotData === undefined) return [];
  const data = subject.workload.knowsData ? sheet.value('data') : undefined;
  const hot = hotData.value;
  const isShare = hot.dimension === 'share';
  const bytes = isShare ? data && times(data, hot) : atMost(hot, data?.mid);
  const share = isShare ? atMost(hot, 1) : data && atMost(times(hot, exactly(1 / data.mid)), 1);
  const copies = copiesRead(replicaRead?.value, subject.copies);
  const caches = cachesRead(cluster, copies === 1);
  const known = caches.filter((cache) => cache !== undefined);
  const rows = [
    ['hot_data', bytes, sources.plan],
    ['hot_data_share', share, sources.plan],
    ['read_copies', copies, replicaRead === undefined ? sources.assumption : sources.plan],
    ['read_stores', caches.length || undefined, sources.topology],
    ['read_caches', known.length < caches.length ? undefined : sum(known) || undefined, sources.topology],
  ] as const;
  return rows.flatMap(([name, amount, source]) =>
    amount === undefined ? [] : [[name, value(amount, source)]],
  );
}

function atMost({ low, mid, high }: Interval, most = Number.POSITIVE_INFINITY): Interval {
  return { low: Math.min(low, most), mid: Math.min(mid, most), high: Math.min(high, most) };
}

/** Returns how many copies of a Region serve reads. Source: TiDB documentation, follower-read. */
function copiesRead(replicaRead: string | undefined, copies: number): number {
  if (replicaRead === 'follower') return Math.max(1, copies - 1);
  return replicaRead === 'leader-and-follower' || replicaRead?.startsWith('closest') ? copies : 1;
}

/** Returns the block cache of each TiKV that serves reads, in bytes. Placement rules can keep leaders off some stores. */
function cachesRead(cluster: Description, onlyLeaders: boolean): (number | undefined)[] {
  const { groups, rules } = placedFleetOf(cluster);
  const stores = groups.flatMap((group) => processesOf(group, 'tikv').map((process) => ({ group, process })));
  const holdings = spreadCopies(stores, rules, { byDisk: false, isCrowded: false });
  const shares = onlyLeaders
    ? spreadLeaders(stores, holdings, rules)
    : holdings.map((holding) => sum([...holding.values()]));
  const { cluster: files, plan } = cluster.demand.subject;
  const bytesById = new Map([...idleNeeds(files, plan)].map(([{ id }, { cacheBytes }]) => [id, cacheBytes]));
  return stores
    .filter((_, at) => (shares[at] ?? 0) > 0)
    .flatMap(({ group, process: { index } }) =>
      group.machines.map((nodes) => bytesById.get(nodes[index]?.id ?? '')),
    );
}
