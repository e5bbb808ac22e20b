/**
 * Collects the inputs of the formulas for hot data: the part of the data that is read often, and should fit into
 * TiKV's block caches.
 */

import { sum } from '../../base/collections/sum';
import { exactly, type Interval, type Quantity } from '../../base/units/quantity';
import type { GivenValue } from '../../engines/formula/sheet';
import {
  replicaReadVariable,
  sourceOfVariable,
  statedReplicaRead,
} from '../../input/config/counted-variables';
import type { Description } from '../description/describe';
import { spreadCopies, spreadLeaders } from '../mean-shares/spread';
import { sources } from '../sizing/assumptions';
import { givenValue } from '../sizing/given';
import { times } from '../sizing/intervals';
import { copiesServingReads } from '../sizing/memory/hot-reads';
import { idleNeeds } from '../sizing/memory/process-needs';
import { placedFleetOf } from './assumed-domains';
import { processesOf } from './fleet';

/**
 * Returns the inputs, or none if the plan has no `workload.hotData` and there is no `fallback` for it. An unknown input is omitted, so the formulas that need it
 * have no value.
 */
export function hotDataInputs(described: Description, fallback?: Quantity<'share'>): [string, GivenValue][] {
  const { subject, sheet } = described.demand;
  const { hotData, replicaRead } = subject.plan?.workload ?? {};
  const hot = hotData?.value ?? fallback;
  if (hot === undefined) return [];
  const dataBytes = subject.workload.knowsData ? sheet.value('data') : undefined;
  // The plan gives the hot data either as a share of all data or in bytes. The formulas need both.
  const isShare = hot.dimension === 'share';
  const hotBytes = isShare ? dataBytes && times(dataBytes, hot) : atMost(hot, dataBytes?.mid);
  const hotShare = isShare ? atMost(hot, 1) : dataBytes && atMost(times(hot, exactly(1 / dataBytes.mid)), 1);
  const copies = copiesServingReads(subject);
  const cacheSizes = readCacheSizes(described, copies === 1);
  const knownCacheSizes = cacheSizes.filter((cache) => cache !== undefined);
  const unplannedSource = statedReplicaRead(subject.cluster)
    ? sourceOfVariable(replicaReadVariable)
    : sources.assumption;
  const inputs = [
    ['hot_data', hotBytes, sources.plan],
    ['hot_data_share', hotShare, sources.plan],
    ['read_copies', copies, replicaRead ? sources.plan : unplannedSource],
    ['read_stores', cacheSizes.length || undefined, sources.topology],
    [
      'read_caches',
      knownCacheSizes.length < cacheSizes.length ? undefined : sum(knownCacheSizes) || undefined,
      sources.topology,
    ],
  ] as const;
  return inputs.flatMap(([name, amount, source]) =>
    amount === undefined ? [] : [[name, givenValue(amount, source)]],
  );
}

function atMost({ low, mid, high }: Interval, max = Number.POSITIVE_INFINITY): Interval {
  return { low: Math.min(low, max), mid: Math.min(mid, max), high: Math.min(high, max) };
}

/**
 * Returns the size of the block cache of each TiKV that serves reads, in bytes. With `onlyLeaders`, a store is left out
 * if the placement rules allow no leaders on it.
 */
function readCacheSizes(described: Description, onlyLeaders: boolean): (number | undefined)[] {
  const { groups, rules } = placedFleetOf(described);
  const stores = groups.flatMap((group) => processesOf(group, 'tikv').map((process) => ({ group, process })));
  const copiesByStore = spreadCopies(stores, rules, { byDisk: false, isCrowded: false });
  const readShares = onlyLeaders
    ? spreadLeaders(stores, copiesByStore, rules)
    : copiesByStore.map((copiesByRule) => sum([...copiesByRule.values()]));
  const { cluster: clusterInFiles, plan } = described.demand.subject;
  const cacheBytesById = new Map(
    [...idleNeeds(clusterInFiles, plan)].map(([{ id }, { cacheBytes }]) => [id, cacheBytes]),
  );
  // Each entry of `stores` stands for one process on every machine of a group of equal machines.
  return stores
    .filter((_, storeIndex) => (readShares[storeIndex] ?? 0) > 0)
    .flatMap(({ group, process: { index } }) =>
      group.machines.map((nodes) => cacheBytesById.get(nodes[index]?.id ?? '')),
    );
}
