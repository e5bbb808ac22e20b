/** Explains why a Region's peers are where they are, what PD would do next, and why a store is not chosen. */

import { noMemory, type RuleCheck, storesOf, strategyFor } from '../checker/rule-check';
import { dropped, judgeTargets, type Strategy, type TargetVerdict } from '../checker/strategy';
import { type Choose, everyOutcome, takeFirst } from '../choice';
import { checkRegion, type RegionCheckResult } from '../controller/check-region';
import { fitRegion } from '../fit/fit-region';
import type { RegionFit } from '../fit/region-fit';
import { type ClusterView, regionStores, tracedView } from '../model/cluster-view';
import type { Operator } from '../model/operator';
import { isDown, peerOnStore, type Region } from '../model/region';
import type { Rule } from '../model/rule';
import type { Store } from '../model/store';
import { downTimeMs, isUp } from '../store/state';
import type { TraceEntry } from '../trace';

export interface RegionExplanation {
  /** Undefined if placement rules are off. */
  readonly fit: RegionFit | undefined;
  /** The equally valid operators, of which PD creates one. Empty if PD leaves the Region unchanged. */
  readonly operators: readonly Operator[];
  readonly waiting: RegionCheckResult['waiting'];
  /** The steps that the checkers took. */
  readonly trace: readonly TraceEntry[];
  /** Every store evaluated as a target, for each rule, or for the replication settings if rules are off. */
  readonly targets: readonly RuleTargets[];
}

export interface RuleTargets {
  readonly rule: Rule | undefined;
  /** The store of a peer that must be replaced. If set, the stores are evaluated as targets for its replacement. */
  readonly replaces: number | undefined;
  readonly stores: readonly TargetVerdict[];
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
  const heard = tracedView(view, (entry) => trace.push(entry));
  const { waiting } = patrolRegion(heard, region, takeFirst);
  const fit = view.config.replication.enablePlacementRules ? fitRegion(view, region) : undefined;
  return {
    fit,
    operators: distinct(everyOutcome((choose) => patrolRegion(view, region, choose).operators).flat()),
    waiting,
    trace,
    targets: fit === undefined ? [withoutRule(view, region)] : byRule(view, region, fit),
  };
}

function distinct(operators: readonly Operator[]): readonly Operator[] {
  return [...new Map(operators.map((operator) => [JSON.stringify(operator), operator])).values()];
}

function byRule(view: ClusterView, region: Region, fit: RegionFit): readonly RuleTargets[] {
  const check: RuleCheck = {
    view,
    region,
    fit,
    choose: takeFirst,
    memory: noMemory,
    isWitnessEnabled: false,
    left: {},
  };
  return fit.ruleFits.map((ruleFit) => ({
    rule: ruleFit.rule,
    ...(ruleFit.peers.length < ruleFit.rule.count ? judgedFor : judgedInstead)(
      strategyFor(check, ruleFit.rule, 'explain', false),
      storesOf(check, ruleFit),
    ),
  }));
}

/** Evaluates the stores as targets for a missing peer. */
function judgedFor(strategy: Strategy, stores: readonly Store[]): Omit<RuleTargets, 'rule'> {
  return { replaces: undefined, stores: judgeTargets(strategy, stores) };
}

/** Evaluates the stores as targets for replacing the first peer that must go, apart from the remaining peers. */
function judgedInstead(strategy: Strategy, stores: readonly Store[]): Omit<RuleTargets, 'rule'> {
  const { view, region } = strategy;
  const gone = stores.find(({ id }) => hasToGo(view, region, id))?.id;
  const coStores = gone === undefined || stores.length < 2 ? stores : dropped(stores, gone);
  return { replaces: gone, stores: judgeTargets(strategy, coStores) };
}

/** Returns true if PD replaces the peer on a store, because the store has been down long enough or is leaving. */
export function hasToGo(view: ClusterView, region: Region, storeId: number): boolean {
  const store = view.store(storeId);
  const peer = peerOnStore(region, storeId);
  if (store === undefined || peer === undefined) return false;
  const isLost = isDown(region, peer) && downTimeMs(store, view.nowMs) >= view.config.schedule.maxStoreDownMs;
  return isLost || !isUp(store);
}

function withoutRule(view: ClusterView, region: Region): RuleTargets {
  const strategy: Strategy = {
    view,
    region,
    scope: 'explain',
    choose: takeFirst,
    wanted: view.config.replication,
    fastFailover: false,
  };
  return { rule: undefined, ...judgedInstead(strategy, regionStores(view, region)) };
}
