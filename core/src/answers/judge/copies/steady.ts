/**
 * What the stores settle to where no formula says it exactly: a sample of Regions, placed and balanced by the engine of
 * PD's rules, and counted as those of a dump are.
 */

import type { Config } from '../../../engines/placement/model/config';
import type { Rule } from '../../../engines/placement/model/rule';
import { kindOf } from '../../../engines/placement/settle/load';
import { noStore } from '../../../engines/placement/settle/rows';
import type { Sample } from '../../../engines/placement/settle/sample';
import { peerRoles } from '../../../input/cluster/running';
import { type EmptyStores, samplingOf } from '../../../simulator/pd/layout/sampled';
import { Copysets } from './copysets';
import { Gathered } from './gathered';

/** Stores in the order of the model, as they were with nothing of the data on them. */
export interface SteadySpec extends Omit<EmptyStores, 'disks'> {
  readonly config: Config;
  readonly rules: readonly Rule[];
  /** Stores that fail with whatever else does. */
  readonly down: ReadonlySet<number>;
}

export interface Steady {
  readonly copysets: Copysets;
  /** Regions of the sample. */
  readonly count: number;
  /** Voters of a Region on each store. */
  readonly voterShares: readonly number[];
  /** The fewest voters that a Region has. */
  readonly fewest: number;
  /** Regions that PD leaves where they are, though others are further apart. */
  readonly stuckShare: number;
}

/** One time in so many a share of a half is off by more than a hundredth: it takes some thousand Regions. */
const regionsMin = 8192;
const regionsMax = 24_576;
const regionsPerStore = 32;
/** Beyond so many stores a sample has too few Regions for each to say anything. */
export const sampledStoresMax = 2000;

/** Regions counted between two yields. */
const slice = 2048;

/** The last few, by all that they depend on: a cluster is asked about again and again while it is edited. */
const kept = new Map<string, Steady>();
/** Regions of all that is kept: some tens of MiB. */
const keptRegionsMax = 8 * regionsMin;

/** Returns the sample for these stores, in steps of some milliseconds. */
export function* settling(spec: SteadySpec): Generator<void, Steady> {
  const key = keyOf(spec);
  const known = kept.get(key);
  if (known !== undefined) return known;
  const made = yield* makeSteady(spec);
  kept.set(key, made);
  let regions = [...kept.values()].reduce((sum, { count }) => sum + count, 0);
  for (const [oldest, { count }] of kept) {
    if (regions <= keptRegionsMax) break;
    kept.delete(oldest);
    regions -= count;
  }
  return made;
}

function keyOf({ config, stores, rules, dataBytes, peers, isAllData, down }: SteadySpec): string {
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

function* makeSteady(spec: SteadySpec): Generator<void, Steady> {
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
): Generator<void, Omit<Steady, 'count' | 'stuckShare'>> {
  const roles = rows.ruleOf.map(({ rule }) => {
    const full = rule.role === 'learner' ? 'learner' : 'voter';
    return peerRoles.indexOf(rule.isWitness && allowsWitness ? 'witness' : full);
  });
  const isVoter = rows.ruleOf.map(({ rule }) => rule.role !== 'learner');
  const wanted = isVoter.filter(Boolean).length;
  const gathered = new Gathered();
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

/** Twice the standard deviation of a share that was counted over `failures` alike. */
export function spreadOf({ count }: Steady, share: number, failures: number): number {
  if (share <= 0 || share >= 1) return 0;
  // What many alike failures have in common of one Region counts once.
  const independent = Math.max(1, Math.min(failures, 1 / share));
  return 2 * Math.sqrt((share * (1 - share)) / (count * independent));
}
