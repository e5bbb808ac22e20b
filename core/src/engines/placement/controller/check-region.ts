/**
 * Checks one Region as PD does on its patrol, the periodic scan of all Regions: it runs the checkers in order until
 * one returns an operator. Source: tikv/pd pkg/schedule/checker/checker_controller.go.
 */
import type { CheckerResult, WaitReason } from '../checker/check-result';
import { checkJointState } from '../checker/joint-state-checker';
import { checkLearners } from '../checker/learner-checker';
import { type AdjacentRegions, checkMerge, type MergeCheckerState } from '../checker/merge-checker';
import { checkReplicas } from '../checker/replica-checker';
import { emptyRuleCheckerMemory, type RuleCheckerMemory } from '../checker/rule-check';
import { checkRules } from '../checker/rule-checker';
import { checkSplit } from '../checker/split-checker';
import type { Choose } from '../choice';
import { isSchedulingDenied } from '../labeler/region-labels';
import type { ClusterView } from '../model/cluster-view';
import type { Operator, OperatorKind } from '../model/operator';
import type { Region } from '../model/region';

export interface RegionCheck {
  readonly view: ClusterView;
  readonly region: Region;
  readonly adjacent: AdjacentRegions;
  /** Picks one of several equally good stores. */
  readonly choose: Choose;
  /** Returns the number of running operators of a kind, for the schedule limits. */
  readonly running: (kind: OperatorKind) => number;
  /** The state that the merge checker and the rule checker keep between Regions. */
  readonly memory: { readonly merge: MergeCheckerState; readonly rules?: RuleCheckerMemory };
}

export interface RegionCheckResult {
  /** Two operators for a merge, otherwise at most one. */
  readonly operators: readonly Operator[];
  /** Why the Region could not be repaired now, if it could not. */
  readonly waiting?: WaitReason | 'replica-limit';
  /** The id of the store that receives the leader, if the operator replaces the leader's peer. */
  readonly offlineLeaderTo?: number;
}

export function checkRegion(check: RegionCheck): RegionCheckResult {
  const { view, region } = check;
  const jointOrSplitOperator = checkJointState(view, region).operator ?? checkSplit(view, region).operator;
  if (jointOrSplitOperator !== undefined) return { operators: [jointOrSplitOperator] };
  const repair = repairOf(check);
  if (repair.operators.length > 0 || isSchedulingDenied(view.labels, region)) return repair;
  const { mergeScheduleLimit } = view.config.schedule;
  if (check.running('merge') >= mergeScheduleLimit) return repair;
  return { ...repair, operators: checkMerge(view, region, check.adjacent, check.memory.merge) };
}

function repairOf({ view, region, choose, running, memory }: RegionCheck): RegionCheckResult {
  const isAtReplicaLimit = running('replica') >= view.config.schedule.replicaScheduleLimit;
  if (view.config.replication.enablePlacementRules) {
    if (isAtReplicaLimit) return { operators: [], waiting: 'replica-limit' };
    return resultOf(checkRules({ view, region, choose, memory: memory.rules ?? emptyRuleCheckerMemory }));
  }
  const promoted = checkLearners(view, region).operator;
  if (promoted !== undefined) return { operators: [promoted] };
  if (isAtReplicaLimit) return { operators: [], waiting: 'replica-limit' };
  return resultOf(checkReplicas(view, region, choose));
}

/**
 * Converts a checker's result. Copies field by field for speed: in V8, `...rest` here would cost as much as computing
 * the Region's fit.
 */
function resultOf({ operator, waiting, offlineLeaderTo }: CheckerResult): RegionCheckResult {
  const operators = operator === undefined ? [] : [operator];
  if (waiting === undefined && offlineLeaderTo === undefined) return { operators };
  return {
    operators,
    ...(waiting && { waiting }),
    ...(offlineLeaderTo !== undefined && { offlineLeaderTo }),
  };
}
