/**
 * By how much two stores may differ before PD moves something from one to the other.
 * Source: tikv/pd pkg/schedule/schedulers/utils.go, adjustTolerantRatio, shouldBalance.
 */
import type { Config, LeaderPolicy } from '../model/config';
import type { Store } from '../model/store';
import { leaderScore } from './leader';
import { regionScore } from './region';

export type Resource = 'leader' | 'region';

/** A leader counts by `policy`, and a Region by its size. */
export interface Balance {
  readonly resource: Resource;
  readonly policy: LeaderPolicy;
}

const leaderTolerance = 5;
const sizePerRegion = 0.005;
/** PD looks at the influence of Region moves this much enlarged, since sizes are estimates. */
const influenceAmplification = 5;

/** The ratio that is configured, or what PD takes for 0. */
export function tolerantRatio(config: Config, balance: Balance, maxRegionCount: number): number {
  const configured = config.schedule.tolerantSizeRatio;
  if (configured !== 0) return configured;
  if (balance.resource === 'leader' && balance.policy === 'count') return leaderTolerance;
  return Math.max(1, maxRegionCount * sizePerRegion);
}

/** A number of leaders, or MiB. Truncated, as PD's integers are. */
export function tolerantResource(balance: Balance, ratio: number, averageRegionSizeMib: number): number {
  const byCount = balance.resource === 'leader' && balance.policy === 'count';
  return Math.trunc(byCount ? ratio : averageRegionSizeMib * ratio);
}

export interface BalanceQuestion extends Balance {
  readonly source: Store;
  readonly target: Store;
  /** What running operators will add to each, by the resource's measure. */
  readonly sourceInfluence: number;
  readonly targetInfluence: number;
  readonly averageRegionSizeMib: number;
  /** The most Regions that a store of the cluster has. */
  readonly maxRegionCount: number;
}

export interface BalanceAnswer {
  readonly ratio: number;
  readonly tolerance: number;
  readonly sourceScore: number;
  readonly targetScore: number;
  readonly shouldBalance: boolean;
}

/** Whether moving one from the source to the target brings the two nearer, tolerance and operators in mind. */
export function shouldBalance(config: Config, question: BalanceQuestion): BalanceAnswer {
  const { source, target, sourceInfluence, targetInfluence } = question;
  const ratio = tolerantRatio(config, question, question.maxRegionCount);
  const tolerance = tolerantResource(question, ratio, question.averageRegionSizeMib);
  const sourceScore = scoreOnceMoved(config, question, source, -1, sourceInfluence, tolerance);
  const targetScore = scoreOnceMoved(config, question, target, 1, targetInfluence, tolerance);
  return { ratio, tolerance, sourceScore, targetScore, shouldBalance: sourceScore > targetScore };
}

/** What a store scores once one has left it (-1) or come to it (1): what runs and the tolerance speak against the move. */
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

/** The score by which a resource is balanced. */
export function resourceScore(config: Config, balance: Balance, store: Store, delta: number): number {
  return balance.resource === 'leader'
    ? leaderScore(store, balance.policy, delta)
    : regionScore(store, config, delta);
}
