/**
 * Decides what a Region needs from PD. A Region is `well` if nothing is missing, `helped` if PD creates an operator
 * for it, and `blocked` if PD cannot.
 */

/** The reason why PD cannot make the repair that a Region needs. */
import type { TargetVerdict } from '../../engines/placement/checker/strategy';
import { takeFirst } from '../../engines/placement/choice';
import {
  explainRegion,
  hasToGo,
  patrolRegion,
  type RuleTargets,
} from '../../engines/placement/explain/explain-region';
import { isTemporary } from '../../engines/placement/filter/store-state';
import { fitRegion } from '../../engines/placement/fit/fit-region';
import { isRegionSatisfied, type RegionFit } from '../../engines/placement/fit/region-fit';
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import type { Region } from '../../engines/placement/model/region';
import type { Rule } from '../../engines/placement/model/rule';
import type { FailureCode, RefusalCode } from '../../engines/placement/trace';
import { ruleName } from './messages/constraints';

export type Reason =
  | RefusalCode
  | Exclude<FailureCode, 'no-store-to-add' | 'no-store-to-replace'>
  | 'halted'
  | 'no-pd'
  | 'replica-limit-zero'
  | 'every-store-has-one'
  | 'fitting-have-one'
  | 'not-down-long-enough'
  | 'unexplained';

export interface Blocked {
  readonly what: 'blocked';
  readonly reason: Reason;
  readonly isTemporary: boolean;
  readonly rule: Rule | undefined;
  /** The stores that would take the peer except for this one reason, the best location first. */
  readonly stores: readonly TargetVerdict[];
}

export type RegionNeed = { readonly what: 'well' } | { readonly what: 'helped' } | Blocked;

/** The facts about the cluster that `ClusterView` does not hold. */
export interface Circumstances {
  /** True if `schedule.halt-scheduling` is on, so that PD creates no operator for any Region. */
  readonly isHalted: boolean;
  /** True if PD has lost the majority of its members, so that it creates no operator. */
  readonly isPdLost?: boolean;
  /** True if some Regions have no quorum now, so that PD cannot replace all peers of an unreachable store. */
  readonly lacksQuorums?: boolean;
  /** Returns Regions as PD's rules and balancing would place them, for questions that a partial dump cannot answer. */
  readonly placed?: () => readonly Region[];
  /** The ids of the stores whose failure is only supposed. They are not reported as obstacles. */
  readonly supposed: ReadonlySet<number>;
}

export function regionNeedOf(
  view: ClusterView,
  region: Region,
  { isHalted, isPdLost }: Circumstances,
): RegionNeed {
  const { operators, waiting } = patrolRegion(view, region, takeFirst);
  if (operators.length > 0 && isPdLost !== true) return isHalted ? blocked('halted') : { what: 'helped' };
  if (region.leader === null) return blocked('no-leader');
  if (operators.length > 0) return blocked('no-pd');
  const fit = view.config.replication.enablePlacementRules ? fitRegion(view, region) : undefined;
  if (isWell(view, region, fit)) {
    const isSilent = region.peers.some(({ id }) => region.downPeers.some(({ peerId }) => peerId === id));
    return isSilent ? { ...blocked('not-down-long-enough'), isTemporary: true } : { what: 'well' };
  }
  if (isPdLost === true) return blocked('no-pd');
  return waiting === 'replica-limit' ? blocked('replica-limit-zero') : whatBlocks(view, region);
}

/** Returns a `Blocked` for a reason that concerns no particular store. */
export function blocked(reason: Reason): Blocked {
  return { what: 'blocked', reason, isTemporary: false, rule: undefined, stores: [] };
}

/** Returns true if the Region satisfies its rules and all its peers are on stores that stay. */
function isWell(view: ClusterView, region: Region, fit: RegionFit | undefined): boolean {
  if (region.peers.some(({ storeId }) => hasToGo(view, region, storeId))) return false;
  if (fit !== undefined) return isRegionSatisfied(fit);
  return region.peers.length === view.config.replication.maxReplicas;
}

/**
 * Returns the reason of the first rule that failed, since PD tries rules in order. A rule with a peer that must be
 * replaced takes precedence.
 */
function whatBlocks(view: ClusterView, region: Region): Blocked {
  const { fit, waiting, trace, targets } = explainRegion(view, region);
  const fitOf = (scope: string | undefined) =>
    fit?.ruleFits.find(({ rule }) => scope === `rule-checker/${ruleName(rule)}`);
  const failures = trace.filter((entry) => entry.what === 'failed');
  const failed =
    failures.find(({ scope }) => fitOf(scope)?.peers.some(({ storeId }) => hasToGo(view, region, storeId))) ??
    failures[0];
  const wanting = fitOf(failed?.scope);
  const failure = failed?.what === 'failed' ? failed.code : undefined;
  if (failure !== undefined && !isLackOfStores(failure)) return { ...blocked(failure), rule: wanting?.rule };
  const asked = targets.find(({ rule }) => rule === wanting?.rule);
  // With placement rules on, PD searched for a store only if a rule failed.
  if (asked === undefined || (fit !== undefined && failure === undefined)) return blocked('unexplained');
  return { ...placeRefused(asked, waiting === 'temporary'), rule: asked.rule };
}

function isLackOfStores(code: FailureCode): code is 'no-store-to-add' | 'no-store-to-replace' {
  return code === 'no-store-to-add' || code === 'no-store-to-replace';
}

/** Returns the reason why the stores that come closest to taking the peer are refused. */
function placeRefused({ rule, stores }: RuleTargets, isPassing: boolean): Blocked {
  const has = (code: RefusalCode) => (verdict: TargetVerdict) =>
    verdict.refusals.some((one) => one.code === code);
  const free = stores.filter((verdict) => !has('has-peer')(verdict));
  const isAny = (rule?.labelConstraints.length ?? 0) === 0;
  if (free.length === 0 && isAny) return blocked('every-store-has-one');
  const fitting = free.filter((verdict) => !has('label-constraint')(verdict));
  if (fitting.length === 0) {
    const room = stores.filter((verdict) => !has('label-constraint')(verdict)).length;
    return blocked(room < (rule?.count ?? 0) ? 'label-constraint' : 'fitting-have-one');
  }
  const passing = fitting.filter(
    ({ refusals }) => refusals.length > 0 && refusals.every(({ code }) => isTemporary(code)),
  );
  const staying = fitting.filter(({ refusals }) => !refusals.some(({ code }) => isGone(code)));
  const lasting = (staying.length > 0 ? staying : fitting).filter(({ refusals }) => refusals.length > 0);
  const asked = isPassing && passing.length > 0 ? passing : lasting;
  const fewest = Math.min(...asked.map(({ refusals }) => refusals.length));
  const nearest = asked
    .filter(({ refusals }) => refusals.length === fewest)
    .sort((a, b) => b.distinctScore - a.distinctScore || a.storeId - b.storeId);
  // More space on a store does not help if `isolation-level` also forbids the store, or if the store is gone.
  const causeOf = (verdict: TargetVerdict) =>
    has('isolation')(verdict)
      ? 'isolation'
      : (verdict.refusals.find(({ code }) => isGone(code)) ?? verdict.refusals[0])?.code;
  const reason = nearest[0] && causeOf(nearest[0]);
  if (reason === undefined) return blocked('unexplained');
  const same = nearest.filter((verdict) => causeOf(verdict) === reason);
  return { ...blocked(reason), isTemporary: isTemporary(reason), stores: same };
}

/** Returns true if the store is down or leaving. That is reported as the reason only if no other store is a candidate. */
function isGone(code: RefusalCode): boolean {
  return code === 'down' || code === 'removing' || code === 'removed';
}
