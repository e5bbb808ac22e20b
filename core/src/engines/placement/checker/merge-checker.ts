/**
 * Decides whether PD merges a small Region, the source, into an adjacent one, the target. Source: tikv/pd
 * pkg/schedule/checker/merge_checker.go.
 */
import { isReplicated } from '../filter/region-filter';
import type { ClusterView } from '../model/cluster-view';
import type { Config } from '../model/config';
import type { Key } from '../model/key';
import type { Operator } from '../model/operator';
import { peerOnStore, type Region } from '../model/region';
import { createMergeRegion } from '../operator/merge-region';
import { tableIdOf } from '../table-key';

export interface AdjacentRegions {
  /** `previous` or `next` is undefined at the edge of the key space, or if PD has no Region for that range. */
  readonly previous: Region | undefined;
  readonly next: Region | undefined;
}

/** The state of PD that merging depends on, besides the Regions. */
export interface MergeCheckerState {
  /** The ids of the Regions that split within the last `split-merge-interval`. */
  readonly recentlySplit: ReadonlySet<number>;
  /** PD's uptime. PD merges nothing during its first `split-merge-interval`, since Regions may just have been loaded. */
  readonly runningMs: number;
}

/** A target may have up to `targetSizeFactor` times the maximum Region size, or up to this size if that is more. */
const minTargetLimitMib = 500;
const targetSizeFactor = 4;
const keysPerMib = 10_000;

/** Returns the operators of the source and of the target, in that order, or an empty list if there is no merge. */
export function checkMerge(
  view: ClusterView,
  region: Region,
  adjacent: AdjacentRegions,
  memory: MergeCheckerState,
): readonly Operator[] {
  const sourceRefusalCode = sourceRefusal(view, region, memory);
  if (sourceRefusalCode !== undefined) return refuse(view, sourceRefusalCode);
  const target = targetOf(view, region, adjacent, memory);
  if (target === undefined) return refuse(view, 'no-target');
  const sizeRefusalCode = sizeRefusal(view.config, region, target);
  if (sizeRefusalCode !== undefined) return refuse(view, sizeRefusalCode);
  const merged = createMergeRegion({ view, region, description: 'merge-region', kinds: ['merge'] }, target);
  return merged.ok ? [merged.source, merged.target] : refuse(view, merged.error.code);
}

/** Traces the reason why there is no merge, and returns no operators. */
function refuse({ trace }: ClusterView, code: string): readonly Operator[] {
  trace?.({ what: 'passed', scope: 'merge-checker', code });
  return [];
}

export function maxMergeKeys({ schedule }: Config): number {
  return schedule.maxMergeRegionKeys === 0
    ? schedule.maxMergeRegionSizeMib * keysPerMib
    : schedule.maxMergeRegionKeys;
}

/** Returns the reason why the Region may not be the source of a merge, or undefined if it may. */
function sourceRefusal(view: ClusterView, region: Region, memory: MergeCheckerState): string | undefined {
  const { schedule } = view.config;
  if (memory.runningMs < schedule.splitMergeIntervalMs) return 'recently-started';
  if (memory.recentlySplit.has(region.id)) return 'recently-split';
  if (region.leader === null) return 'no-leader';
  const isSmall =
    region.approximateSizeMib <= schedule.maxMergeRegionSizeMib &&
    region.approximateKeys <= maxMergeKeys(view.config);
  if (!isSmall) return 'not-small';
  if (!isHealthy(region)) return 'unhealthy';
  if (!isReplicated(view, region)) return 'not-replicated';
  return view.isHot(region) ? 'hot' : undefined;
}

function isHealthy({ pendingPeers, downPeers }: Region): boolean {
  return pendingPeers.length === 0 && downPeers.length === 0;
}

/**
 * Returns the merge target: the smaller of the eligible adjacent Regions, or the next Region on a tie. With one-way
 * merges, only the next Region is considered.
 */
function targetOf(
  view: ClusterView,
  region: Region,
  { previous, next }: AdjacentRegions,
  memory: MergeCheckerState,
): Region | undefined {
  const ifEligible = (adjacent: Region | undefined): Region | undefined =>
    adjacent !== undefined && isEligibleTarget(view, region, adjacent, memory) ? adjacent : undefined;
  const eligibleNext = ifEligible(next);
  const eligiblePrevious = view.config.schedule.enableOneWayMerge ? undefined : ifEligible(previous);
  if (eligiblePrevious === undefined || eligibleNext === undefined) return eligibleNext ?? eligiblePrevious;
  return eligiblePrevious.approximateSizeMib < eligibleNext.approximateSizeMib
    ? eligiblePrevious
    : eligibleNext;
}

function isEligibleTarget(
  view: ClusterView,
  region: Region,
  adjacent: Region,
  memory: MergeCheckerState,
): boolean {
  return (
    !memory.recentlySplit.has(adjacent.id) &&
    !view.isHot(adjacent) &&
    allowsMerge(view, region, adjacent) &&
    adjacent.peers.every(
      ({ storeId }) => canReceiveData(view, storeId) || peerOnStore(region, storeId) !== undefined,
    ) &&
    isHealthy(adjacent) &&
    isReplicated(view, adjacent)
  );
}

/** Returns false for an unknown or draining store, to which a merge must not move data. */
function canReceiveData(view: ClusterView, storeId: number): boolean {
  const store = view.store(storeId);
  return store !== undefined && store.nodeState !== 'Removing';
}

/**
 * Returns true if two Regions may merge. All of these must hold:
 * - They are adjacent.
 * - No placement rule or Region label starts or ends inside the joined range.
 * - Neither has the label `merge_option=deny`.
 * - They are in the same table, if PD's settings require it.
 */
export function allowsMerge(view: ClusterView, region: Region, adjacent: Region): boolean {
  const range = joinedRange(region, adjacent);
  if (range === undefined) return false;
  const [startKey, endKey] = range;
  const { replication, schedule, keyType } = view.config;
  if (replication.enablePlacementRules && view.rules.splitKeys(startKey, endKey).length > 0) return false;
  if (view.labels.splitKeys(startKey, endKey).length > 0) return false;
  const denies = (candidate: Region) => view.labels.labelOf(candidate, 'merge_option') === 'deny';
  if (denies(region) || denies(adjacent)) return false;
  if (keyType === 'raw' || keyType === 'txn') return true;
  if (keyType === 'table' && schedule.enableCrossTableMerge) return true;
  return tableIdOf(region.startKey) === tableIdOf(adjacent.startKey);
}

function joinedRange(a: Region, b: Region): readonly [Key, Key] | undefined {
  if (a.endKey === b.startKey && a.endKey !== '') return [a.startKey, b.endKey];
  if (b.endKey === a.startKey && b.endKey !== '') return [b.startKey, a.endKey];
  return undefined;
}

/** Returns the reason to refuse a merge if the target is too large or TiKV would split the result again at once. */
function sizeRefusal(config: Config, region: Region, target: Region): string | undefined {
  const { regionLimits, schedule } = config;
  const maxTargetMib = Math.max(minTargetLimitMib, regionLimits.maxSizeMib * targetSizeFactor);
  if (target.approximateSizeMib > maxTargetMib) return 'target-too-large';
  const sizeMib = region.approximateSizeMib + target.approximateSizeMib;
  const { maxSizeMib, splitSizeMib, maxKeys, splitKeys } = regionLimits;
  if (splitsAgain(sizeMib, maxSizeMib, splitSizeMib, schedule.maxMergeRegionSizeMib))
    return 'merged-too-large';
  const keys = region.approximateKeys + target.approximateKeys;
  return splitsAgain(keys, maxKeys, splitKeys, maxMergeKeys(config)) ? 'merged-too-many-keys' : undefined;
}

/**
 * Returns true if the merged Region would split and leave a remainder small enough to be merged again. The arguments
 * are either all in MiB or all in keys.
 */
function splitsAgain(mergedSize: number, maxSize: number, splitSize: number, maxMergeSize: number): boolean {
  if (mergedSize < maxSize || splitSize <= 0) return false;
  const remainder = mergedSize % splitSize;
  return remainder !== 0 && remainder <= maxMergeSize;
}
