/**
 * Builds a sample of Regions for clusters that no formula describes exactly. The placement engine places and balances
 * the sample, which is then counted like the Regions of a dump.
 */

import type { Config } from '../../../engines/placement/model/config';
import { regionScoreKeyOf } from '../../../engines/placement/settle/load';
import { noStore } from '../../../engines/placement/settle/rows';
import type { Sample } from '../../../engines/placement/settle/sample';
import { peerRoles } from '../../../input/cluster/running';
import {
  type ClassToSample,
  type EmptyStores,
  sampledBytes,
  samplingOf,
} from '../../../simulator/pd/layout/sampled';
import { CopysetBuilder } from './copyset-builder';
import { Copysets } from './copysets';

/** The inputs of a sample. The stores hold none of the data yet, and are identified by their index. */
export interface RegionSampleSpec extends Omit<EmptyStores, 'disks'> {
  readonly config: Config;
  readonly classes: readonly Omit<ClassToSample, 'count'>[];
  /** The stores that are already down, in addition to any failure that is judged. */
  readonly down: ReadonlySet<number>;
}

export interface RegionSample {
  /** Counts how many of the sample's Regions a given failure affects. */
  readonly copysets: Copysets;
  /** The number of Regions in the sample. */
  readonly count: number;
  /** The mean number of voters per Region on each store. */
  readonly voterShares: readonly number[];
  /** The smallest number of voters that a Region has. */
  readonly fewestVoters: number;
  /** The fraction of Regions whose copies could be further apart, but that PD does not move. */
  readonly stuckShare: number;
}

/** The minimum size of a sample. It takes thousands of Regions to estimate a fraction near 0.5 to within 0.01. */
const minRegions = 8192;
/** Between the minimum and this maximum, the size of a sample grows with the number of stores. */
const maxRegions = 24_576;
const regionsPerStore = 32;
/** Even a small class of data gets this fraction of those Regions, because it has its own figures. */
const minClassShare = 0.5;
/** The maximum number of stores for a sample. With more, each store has too few Regions for a meaningful result. */
export const sampledStoresMax = 2000;

/** The number of Regions that are counted between two yields. */
const regionsPerYield = 2048;

/** A cache of recent samples, keyed by all their inputs. A cluster is judged repeatedly while it is edited. */
const sampleCache = new Map<string, readonly RegionSample[]>();
/** The maximum number of Regions in the cache, which amounts to some tens of MiB. */
const maxCachedRegions = 8 * minRegions;

/** Returns the sample of each class of data, from the cache if possible. Yields every few milliseconds. */
export function* buildingRegionSamples(spec: RegionSampleSpec): Generator<void, readonly RegionSample[]> {
  const key = cacheKeyOf(spec);
  const cachedSample = sampleCache.get(key);
  if (cachedSample !== undefined) return cachedSample;
  const sample = yield* makeSample(spec);
  sampleCache.set(key, sample);
  // Drop the oldest samples until the cache is within its limit.
  let cachedRegions = regionCountOf([...sampleCache.values()].flat());
  for (const [oldest, samples] of sampleCache) {
    if (cachedRegions <= maxCachedRegions || oldest === key) break;
    sampleCache.delete(oldest);
    cachedRegions -= regionCountOf(samples);
  }
  return sample;
}

function cacheKeyOf({
  config,
  stores,
  classes,
  dataBytes,
  peers,
  hasUniformRules,
  keepsApart,
  down,
}: RegionSampleSpec): string {
  const storeKeys = stores.map((store) => [store.labels, regionScoreKeyOf(store), store.leaderWeight]);
  return JSON.stringify([
    config.schedule,
    config.labelProperty,
    storeKeys,
    classes,
    sampledBytes({ stores, dataBytes, peers }),
    peers,
    hasUniformRules,
    keepsApart,
    [...down],
  ]);
}

function regionCountOf(samples: readonly RegionSample[]): number {
  return samples.reduce((sum, { count }) => sum + count, 0);
}

function* makeSample(spec: RegionSampleSpec): Generator<void, RegionSample[]> {
  const { config, stores, down } = spec;
  const regions = Math.min(maxRegions, Math.max(minRegions, stores.length * regionsPerStore));
  const classes = spec.classes.map(({ rules, share }) => ({
    rules,
    share,
    count: Math.round(regions * Math.max(share, minClassShare)),
  }));
  const samples: RegionSample[] = [];
  for (const sample of yield* samplingOf(config, spec, classes, { ignoresLeaders: true })) {
    const counted = yield* countingSample(sample, config.schedule.enableWitness, down);
    samples.push({ ...counted, count: sample.rows.count, stuckShare: sample.stuckShare });
  }
  return samples;
}

/**
 * Counts the voters of a sample, and builds its `copysets`. In `rows`, a row is a Region, and a slot is one of its
 * peers. `rows.ruleOf` has the placement rule of each slot.
 */
function* countingSample(
  { rows }: Sample,
  allowsWitness: boolean,
  down: ReadonlySet<number>,
): Generator<void, Omit<RegionSample, 'count' | 'stuckShare'>> {
  const roles = rows.ruleOf.map(({ rule }) => {
    const ordinaryRole = rule.role === 'learner' ? 'learner' : 'voter';
    return peerRoles.indexOf(rule.isWitness && allowsWitness ? 'witness' : ordinaryRole);
  });
  const isVoter = rows.ruleOf.map(({ rule }) => rule.role !== 'learner');
  const wantedVoters = isVoter.filter(Boolean).length;
  const builder = new CopysetBuilder();
  const votersByStore = new Array<number>(rows.storeCount).fill(0);
  let fewestVoters = wantedVoters;
  for (let row = 0; row < rows.count; row++) {
    let regionVoters = 0;
    for (let slot = 0; slot < rows.width; slot++) {
      const storeIndex = rows.at(row, slot);
      if (storeIndex === noStore) continue;
      builder.addPeer(storeIndex, roles[slot] ?? 0);
      if (isVoter[slot] !== true) continue;
      regionVoters++;
      votersByStore[storeIndex] = (votersByStore[storeIndex] ?? 0) + 1;
    }
    fewestVoters = Math.min(fewestVoters, regionVoters);
    builder.finishRegion();
    if (row % regionsPerYield === regionsPerYield - 1) yield;
  }
  return {
    copysets: new Copysets(builder.columns(wantedVoters), rows.storeCount, down),
    voterShares: votersByStore.map((voters) => voters / Math.max(1, rows.count)),
    fewestVoters,
  };
}

/**
 * Returns the margin of error (two standard deviations) of `share`. That is the fraction of Regions that a failure
 * hits, averaged over `failureCount` equivalent failures.
 */
export function marginOfError({ count }: RegionSample, share: number, failureCount: number): number {
  if (share <= 0 || share >= 1) return 0;
  // Only 1 / share failures can hit disjoint sets of Regions, so at most that many count as independent.
  const independent = Math.max(1, Math.min(failureCount, 1 / share));
  return 2 * Math.sqrt((share * (1 - share)) / (count * independent));
}
