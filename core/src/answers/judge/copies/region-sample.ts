/**
 * Builds a sample of Regions for clusters that no formula describes exactly. The placement engine places and balances
 * the sample, which is then counted like the Regions of a dump.
 */

import type { Config } from '../../../engines/placement/model/config';
import type { Rule } from '../../../engines/placement/model/rule';
import { kindOf } from '../../../engines/placement/settle/load';
import { noStore } from '../../../engines/placement/settle/rows';
import type { Sample } from '../../../engines/placement/settle/sample';
import { peerRoles } from '../../../input/cluster/running';
import { type EmptyStores, samplingOf } from '../../../simulator/pd/layout/sampled';
import { CopysetBuilder } from './copyset-builder';
import { Copysets } from './copysets';

/** The inputs of a sample. The stores are in the model's order and hold none of the data yet. */
export interface RegionSampleSpec extends Omit<EmptyStores, 'disks'> {
  readonly config: Config;
  readonly rules: readonly Rule[];
  /** The stores that count as failed in every failure. */
  readonly down: ReadonlySet<number>;
}

export interface RegionSample {
  readonly copysets: Copysets;
  /** The number of Regions in the sample. */
  readonly count: number;
  /** The mean number of voters per Region on each store. */
  readonly voterShares: readonly number[];
  /** The smallest number of voters that a Region has. */
  readonly fewest: number;
  /** The fraction of Regions that PD leaves in place, although other Regions are better isolated. */
  readonly stuckShare: number;
}

/** The minimum size of a sample. It takes thousands of Regions to estimate a fraction near 0.5 to within 0.01. */
const regionsMin = 8192;
const regionsMax = 24_576;
const regionsPerStore = 32;
/** The maximum number of stores for a sample. With more, each store has too few Regions for a meaningful result. */
export const sampledStoresMax = 2000;

/** The number of Regions that are counted between two yields. */
const slice = 2048;

/** A cache of recent samples, keyed by all their inputs. A cluster is judged repeatedly while it is edited. */
const kept = new Map<string, RegionSample>();
/** The maximum number of Regions in the cache, which amounts to some tens of MiB. */
const keptRegionsMax = 8 * regionsMin;

/** Returns the sample for these stores, yielding every few milliseconds. */
export function* settling(spec: RegionSampleSpec): Generator<void, RegionSample> {
  const key = keyOf(spec);
  const known = kept.get(key);
  if (known !== undefined) return known;
  const made = yield* makeSample(spec);
  kept.set(key, made);
  let regions = [...kept.values()].reduce((sum, { count }) => sum + count, 0);
  for (const [oldest, { count }] of kept) {
    if (regions <= keptRegionsMax) break;
    kept.delete(oldest);
    regions -= count;
  }
  return made;
}

function keyOf({ config, stores, rules, dataBytes, peers, isAllData, down }: RegionSampleSpec): string {
  const placed = stores.map((store) => [store.labels, kindOf(store), store.leaderWeight]);
  return JSON.stringify([
    config.schedule,
    config.labelProperty,
    placed,
    rules,
    dataBytes,
    peers,
    isAllData,
    [...down],
  ]);
}

function* makeSample(spec: RegionSampleSpec): Generator<void, RegionSample> {
  const { config, stores, rules, down } = spec;
  const count = Math.min(regionsMax, Math.max(regionsMin, stores.length * regionsPerStore));
  const sample = yield* samplingOf(config, spec, rules, count);
  const { stuckShare } = sample;
  return { ...(yield* counted(sample, config.schedule.enableWitness, down)), count, stuckShare };
}

function* counted(
  { rows }: Sample,
  allowsWitness: boolean,
  down: ReadonlySet<number>,
): Generator<void, Omit<RegionSample, 'count' | 'stuckShare'>> {
  const roles = rows.ruleOf.map(({ rule }) => {
    const full = rule.role === 'learner' ? 'learner' : 'voter';
    return peerRoles.indexOf(rule.isWitness && allowsWitness ? 'witness' : full);
  });
  const isVoter = rows.ruleOf.map(({ rule }) => rule.role !== 'learner');
  const wanted = isVoter.filter(Boolean).length;
  const gathered = new CopysetBuilder();
  const voters = new Array<number>(rows.stores).fill(0);
  let fewest = wanted;
  for (let row = 0; row < rows.count; row++) {
    let votes = 0;
    for (let slot = 0; slot < rows.width; slot++) {
      const storeIndex = rows.at(row, slot);
      if (storeIndex === noStore) continue;
      gathered.addPeer(storeIndex, roles[slot] ?? 0);
      if (isVoter[slot] !== true) continue;
      votes++;
      voters[storeIndex] = (voters[storeIndex] ?? 0) + 1;
    }
    fewest = Math.min(fewest, votes);
    gathered.add();
    if (row % slice === slice - 1) yield;
  }
  return {
    copysets: new Copysets(gathered.columns(wanted), rows.stores, down),
    voterShares: voters.map((voters) => voters / Math.max(1, rows.count)),
    fewest,
  };
}

/** Returns twice the standard deviation of a fraction that was averaged over `failures` equivalent failures. */
export function spreadOf({ count }: RegionSample, share: number, failures: number): number {
  if (share <= 0 || share >= 1) return 0;
  // Many equivalent failures hit the same Regions, so at most 1 / share of them count as independent.
  const independent = Math.max(1, Math.min(failures, 1 / share));
  return 2 * Math.sqrt((share * (1 - share)) / (count * independent));
}
