/**
 * Explains why a Region's peers are where they are, what PD would do next, and why a store is not chosen. PD's
 * "patrol" is its periodic scan, in which the checkers create the operators that repair a Region.
 */

import { emptyRuleCheckerMemory, type RuleCheck, storesOfRuleFit, strategyFor } from '../checker/rule-check';
import { evaluateTargets, type Strategy, type TargetEvaluation, withoutStore } from '../checker/strategy';
import { type Choose, everyOutcome, takeFirst } from '../choice';
import { checkRegion, type RegionCheckResult } from '../controller/check-region';
import { fitRegion } from '../fit/fit-region';
import type { RegionFit } from '../fit/region-fit';
import { type ClusterView, regionStores, tracedView } from '../model/cluster-view';
import type { Operator } from '../model/operator';
import { isDown, peerOnStore, type Region } from '../model/region';
import type { PdRule } from '../model/rule';
import type { Store } from '../model/store';
import { downTimeMs, isUp } from '../store/state';
import type { TraceEntry } from '../trace';

export interface RegionExplanation {
  /** The assignment of the peers to the placement rules. Undefined if placement rules are off. */
  readonly fit: RegionFit | undefined;
  /** The equally valid operators, of which PD creates one. Empty if PD leaves the Region unchanged. */
  readonly operators: readonly Operator[];
  /** Why PD cannot repair the Region now, if it cannot. */
  readonly waiting: RegionCheckResult['waiting'];
  /** The steps that the checkers took. */
  readonly trace: readonly TraceEntry[];
  /**
   * The evaluation of every store as the target of a new copy. There is one entry for each rule, or a single entry if
   * rules are off.
   */
  readonly targets: readonly RuleTargets[];
}

export interface RuleTargets {
  readonly rule: PdRule | undefined;
  /**
   * The id of the store whose peer must be replaced, if there is one. The stores are then evaluated as targets for
   * its replacement.
   */
  readonly replaces: number | undefined;
  readonly stores: readonly TargetEvaluation[];
}

/** Returns what PD's patrol would do with the Region now, assuming no running operators and no adjacent Regions. */
export function patrolRegion(view: ClusterView, region: Region, choose: Choose): RegionCheckResult {
  return checkRegion({
    view,
    region,
    choose,
    adjacent: { previous: undefined, next: undefined },
    running: () => 0,
    memory: { merge: { recentlySplit: new Set(), runningMs: 0 } },
  });
}

/** Returns what PD's patrol would do with the Region, together with the reasons. */
export function explainRegion(view: ClusterView, region: Region): RegionExplanation {
  const trace: TraceEntry[] = [];
  const viewWithTrace = tracedView(view, (entry) => trace.push(entry));
  const { waiting } = patrolRegion(viewWithTrace, region, takeFirst);
  const fit = view.config.replication.enablePlacementRules ? fitRegion(view, region) : undefined;
  return {
    fit,
    operators: withoutDuplicates(
      everyOutcome((choose) => patrolRegion(view, region, choose).operators).flat(),
    ),
    waiting,
    trace,
    targets: fit === undefined ? [targetsWithoutRules(view, region)] : targetsByRule(view, region, fit),
  };
}

function withoutDuplicates(operators: readonly Operator[]): readonly Operator[] {
  return [...new Map(operators.map((operator) => [JSON.stringify(operator), operator])).values()];
}

function targetsByRule(view: ClusterView, region: Region, fit: RegionFit): readonly RuleTargets[] {
  const check: RuleCheck = {
    view,
    region,
    fit,
    choose: takeFirst,
    memory: emptyRuleCheckerMemory,
    isWitnessEnabled: false,
    sideResults: {},
  };
  return fit.ruleFits.map((ruleFit) => {
    const { rule, peers } = ruleFit;
    const evaluate = peers.length < rule.count ? targetsForMissingPeer : targetsForReplacement;
    return { rule, ...evaluate(strategyFor(check, rule, 'explain', false), storesOfRuleFit(check, ruleFit)) };
  });
}

/** Evaluates all stores as targets for a missing peer. `stores` hold the current peers. */
function targetsForMissingPeer(strategy: Strategy, stores: readonly Store[]): Omit<RuleTargets, 'rule'> {
  return { replaces: undefined, stores: evaluateTargets(strategy, stores) };
}

/**
 * Finds the first peer that must be replaced, and evaluates all stores as targets for its replacement. `stores` hold
 * the current peers.
 */
function targetsForReplacement(strategy: Strategy, stores: readonly Store[]): Omit<RuleTargets, 'rule'> {
  const { view, region } = strategy;
  const replacedId = stores.find(({ id }) => mustReplacePeer(view, region, id))?.id;
  // A target's location is compared with those of the peers that stay. If none stays, it is compared with that of the
  // replaced peer.
  const comparedStores =
    replacedId === undefined || stores.length < 2 ? stores : withoutStore(stores, replacedId);
  return { replaces: replacedId, stores: evaluateTargets(strategy, comparedStores) };
}

/** Returns true if PD replaces the peer on a store, because the store has been down long enough or is being removed. */
export function mustReplacePeer(view: ClusterView, region: Region, storeId: number): boolean {
  const store = view.store(storeId);
  const peer = peerOnStore(region, storeId);
  if (store === undefined || peer === undefined) return false;
  const isLost = isDown(region, peer) && downTimeMs(store, view.nowMs) >= view.config.schedule.maxStoreDownMs;
  return isLost || !isUp(store);
}

function targetsWithoutRules(view: ClusterView, region: Region): RuleTargets {
  const strategy: Strategy = {
    view,
    region,
    scope: 'explain',
    choose: takeFirst,
    wanted: view.config.replication,
    fastFailover: false,
  };
  return { rule: undefined, ...targetsForReplacement(strategy, regionStores(view, region)) };
}
