/** Reads from PD's configuration which schedulers run. */

import type { MapNode, YamlNode } from '../../../base/text/tree/node';
import { booleanOf } from '../../../base/text/tree/scalar';
import { asMap, asScalar, asSequence, find, itemsAt, mapAt, textAt } from '../../../base/text/tree/walk';
import type { Store } from '../../../engines/placement/model/store';
import {
  defaultSchedulersOf,
  schedulerCatalogue,
  schedulerOf,
} from '../../../engines/placement/schedulers/catalogue';
import {
  captureSlowStore,
  initialEvictSlowStoreState,
} from '../../../engines/placement/schedulers/evict-slow-store';
import type { Cluster } from '../../../input/cluster/cluster';
import { findPath } from '../../../input/formats/keys';

export interface RunningScheduler {
  /** The type as PD's configuration spells it, such as `balance-leader`. */
  readonly type: string;
  /** The ids of the stores that the scheduler acts on. Only for evict-leader, grant-leader and evict-slow-store. */
  readonly storeIds: readonly number[];
}

export interface Schedulers {
  readonly running: readonly RunningScheduler[];
  /** PD's default schedulers that are switched off. */
  readonly stopped: readonly string[];
  /** The schedulers that are paused. */
  readonly paused: readonly string[];
  /** The running schedulers that act on particular stores, but whose stores no dump names. */
  readonly withUnknownStores: readonly string[];
  /** True if no dump lists the schedulers, so PD's defaults are assumed. */
  readonly isAssumed: boolean;
}

/**
 * The schedulers that act on particular stores. They count as running even while they are paused, because the flag
 * that they set on their stores stays in effect.
 */
const perStoreSchedulers = ['evict-leader', 'grant-leader'];

/**
 * Returns the schedulers in `schedule.schedulers-v2`. An entry's `args` list its stores, but are ignored because PD
 * never updates them after the first store. The current stores come from a dump of the scheduler's own configuration
 * or, before v8.3, from `schedule.schedulers-payload`.
 */
export function schedulersOf({ running, version }: Cluster): Schedulers {
  const { config, schedulerStores, schedulerNames, pausedSchedulers } = running?.state ?? {};
  const defaults = defaultSchedulersOf(version.value).map(({ type }) => type);
  const configuredTypes = asSequence(findPath(config, 'schedule.schedulers-v2')?.value)
    ?.items.map(asMap)
    .filter((item) => booleanOf(textAt(item, 'disable')) !== true)
    .map((item) => textAt(item, 'type') ?? '');
  // A new PD leader lists no schedulers until most Regions have reported (prepare_checker.go), so an empty list is unused.
  const listedTypes = schedulerNames?.length
    ? schedulerNames.map((name) => schedulerCatalogue.find((row) => name.startsWith(row.name))?.type ?? name)
    : undefined;
  const enabledTypes = configuredTypes ?? listedTypes;
  const payloads = asMap(findPath(config, 'schedule.schedulers-payload')?.value);
  const nameOf = (type: string) => schedulerOf(type)?.name ?? type;
  // PD removes such a scheduler with its last store. If it is enabled but shows no store, it has not started yet.
  const storesOf = (type: string) =>
    (schedulerStores?.[type]?.length ? schedulerStores[type] : undefined) ??
    storeIdsIn(mapAt(payloads, nameOf(type)));
  // Also include a per-store scheduler that is missing from the configuration, if its own dump has any stores.
  const types = [
    ...new Set([
      ...(enabledTypes ?? defaults),
      ...perStoreSchedulers.filter((type) => schedulerStores?.[type]?.length || listedTypes?.includes(type)),
    ]),
  ];
  const paused = types.filter(
    (type) => !perStoreSchedulers.includes(type) && pausedSchedulers?.includes(nameOf(type)),
  );
  return {
    running: types
      .filter((type) => !paused.includes(type))
      .map((type) => ({ type, storeIds: storesOf(type) ?? [] })),
    stopped: defaults.filter((type) => !types.includes(type)),
    paused,
    withUnknownStores: perStoreSchedulers.filter(
      (type) => types.includes(type) && storesOf(type) === undefined,
    ),
    isAssumed: enabledTypes === undefined,
  };
}

/**
 * Returns the stores in a scheduler's payload: a map by store for evict-leader and grant-leader, and a list for
 * evict-slow-store.
 */
function storeIdsIn(payload: MapNode | undefined): readonly number[] | undefined {
  const ranges = mapAt(payload, 'store-id-ranges');
  if (ranges !== undefined) return ranges.pairs.flatMap(({ key }) => idOf(key));
  return find(payload, 'evict-stores') === undefined
    ? undefined
    : itemsAt(payload, 'evict-stores').flatMap(idOf);
}

function idOf(node: YamlNode | undefined): readonly number[] {
  const id = asScalar(node)?.text ?? '';
  return /^\d+$/.test(id) ? [Number(id)] : [];
}

/**
 * Returns the stores that evict-slow-store keeps free of leaders: the stores in its dump, or else the store that it
 * would choose now. PD's replies may not name the store, and an eviction lasts until its score is back at 1. So a store
 * that has a higher score and copies, but no leader, counts as evicted too.
 */
export function evictedAsSlow(
  stores: readonly Store[],
  nowMs: number,
  schedulers: readonly RunningScheduler[],
): ReadonlySet<number> {
  const scheduler = schedulers.find(({ type }) => type === 'evict-slow-store');
  if (scheduler === undefined) return new Set();
  if (scheduler.storeIds.length > 0) return new Set(scheduler.storeIds);
  const { evicted } = captureSlowStore(initialEvictSlowStoreState, { stores, nowMs }).state;
  const recovering = stores.find(
    ({ slowScore, leaderCount, regionCount }) => slowScore > 1 && leaderCount === 0 && regionCount > 0,
  );
  const id = evicted ?? recovering?.id;
  return new Set(id === undefined ? [] : [id]);
}
