/**
 * Computes the "tolerance": how much two stores may differ before PD balances them. The "influence" on a store is the
 * amount that running operators will still add to it. Source: tikv/pd pkg/schedule/schedulers/utils.go,
 * adjustTolerantRatio, shouldBalance.
 */
import type { Config, LeaderPolicy } from '../model/config';
import type { Store } from '../model/store';
import { leaderScore } from './leader';
import { regionScore } from './region';

export type BalancedResource = 'leader' | 'region';

/** What is balanced. Leaders are measured as `policy` says, and Regions by size. */
export interface Balance {
  readonly resource: BalancedResource;
  readonly policy: LeaderPolicy;
}

const leaderCountRatio = 5;
const ratioPerRegion = 0.005;
/** The factor by which PD amplifies the influence when it balances Regions, because their sizes are estimates. */
const influenceAmplification = 5;

/**
 * Returns the tolerance as a number of leaders or of average Regions. It is the setting `tolerant-size-ratio`, or a
 * computed value if that is 0. `maxRegionCount` is the highest number of Regions on any store.
 */
export function tolerantRatio(config: Config, balance: Balance, maxRegionCount: number): number {
  const configured = config.schedule.tolerantSizeRatio;
  if (configured !== 0) return configured;
  if (balance.resource === 'leader' && balance.policy === 'count') return leaderCountRatio;
  return Math.max(1, maxRegionCount * ratioPerRegion);
}

/** Returns the tolerance as a number of leaders or in MiB, truncated to an integer as in PD. */
export function tolerantResource(balance: Balance, ratio: number, averageRegionSizeMib: number): number {
  const byCount = balance.resource === 'leader' && balance.policy === 'count';
  return Math.trunc(byCount ? ratio : averageRegionSizeMib * ratio);
}

export interface BalanceQuestion extends Balance {
  readonly source: Store;
  readonly target: Store;
  /** The amounts that running operators will add to the source and the target, in the resource's unit. */
  readonly sourceInfluence: number;
  readonly targetInfluence: number;
  readonly averageRegionSizeMib: number;
  /** The highest number of Regions on any store. */
  readonly maxRegionCount: number;
}

export interface BalanceAnswer {
  readonly ratio: number;
  readonly tolerance: number;
  readonly sourceScore: number;
  readonly targetScore: number;
  readonly shouldBalance: boolean;
}

/** Decides whether a move from the source to the target improves the balance, given the tolerance and running operators. */
export function shouldBalance(config: Config, question: BalanceQuestion): BalanceAnswer {
  const { source, target, sourceInfluence, targetInfluence } = question;
  const ratio = tolerantRatio(config, question, question.maxRegionCount);
  const tolerance = tolerantResource(question, ratio, question.averageRegionSizeMib);
  const sourceScore = scoreOnceMoved(config, question, source, -1, sourceInfluence, tolerance);
  const targetScore = scoreOnceMoved(config, question, target, 1, targetInfluence, tolerance);
  return { ratio, tolerance, sourceScore, targetScore, shouldBalance: sourceScore > targetScore };
}

/**
 * Returns a store's score after a move. `sign` is -1 for the source and 1 for the target. The influence and the
 * tolerance are subtracted from the source and added to the target, so both make a move less likely.
 */
export function scoreOnceMoved(
  config: Config,
  balance: Balance,
  store: Store,
  sign: 1 | -1,
  influence: number,
  tolerance: number,
): number {
  const amplification = balance.resource === 'region' ? influenceAmplification : 1;
  return resourceScore(config, balance, store, sign * (Math.abs(influence) * amplification + tolerance));
}

/** Returns the leader score or the region score, depending on the balanced resource. */
export function resourceScore(config: Config, balance: Balance, store: Store, delta: number): number {
  return balance.resource === 'leader'
    ? leaderScore(store, balance.policy, delta)
    : regionScore(store, config, delta);
}
