/**
 * Checks one Region as PD's patrol does: runs the checkers in order until one returns an operator. Source: tikv/pd
 * pkg/schedule/checker/checker_controller.go.
 */
import type { CheckResult, Waiting } from '../checker/check-result';
import { checkJointState } from '../checker/joint-state-checker';
import { checkLearners } from '../checker/learner-checker';
import { type AdjacentRegions, checkMerge, type MergeMemory } from '../checker/merge-checker';
import { checkReplicas } from '../checker/replica-checker';
import { noMemory, type RuleCheckerMemory } from '../checker/rule-check';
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
  readonly choose: Choose;
  /** Returns the number of running operators of a kind, for the schedule limits. */
  readonly running: (kind: OperatorKind) => number;
  readonly memory: { readonly merge: MergeMemory; readonly rules?: RuleCheckerMemory };
}

export interface RegionCheckResult {
  /** Two operators for a merge, otherwise at most one. */
  readonly operators: readonly Operator[];
  /** Why the Region could not be repaired now, if it could not. */
  readonly waiting?: Waiting | 'replica-limit';
  readonly offlineLeaderTo?: number;
}

export function checkRegion(check: RegionCheck): RegionCheckResult {
  const { view, region } = check;
  const first = checkJointState(view, region).operator ?? checkSplit(view, region).operator;
  if (first !== undefined) return { operators: [first] };
  const repair = repairOf(check);
  if (repair.operators.length > 0 || isSchedulingDenied(view.labels, region)) return repair;
  const { mergeScheduleLimit } = view.config.schedule;
  if (check.running('merge') >= mergeScheduleLimit) return repair;
  return { ...repair, operators: checkMerge(view, region, check.adjacent, check.memory.merge) };
}

function repairOf({ view, region, choose, running, memory }: RegionCheck): RegionCheckResult {
  const isFull = running('replica') >= view.config.schedule.replicaScheduleLimit;
  if (view.config.replication.enablePlacementRules) {
    if (isFull) return { operators: [], waiting: 'replica-limit' };
    return resultOf(checkRules({ view, region, choose, memory: memory.rules ?? noMemory }));
  }
  const promoted = checkLearners(view, region).operator;
  if (promoted !== undefined) return { operators: [promoted] };
  if (isFull) return { operators: [], waiting: 'replica-limit' };
  return resultOf(checkReplicas(view, region, choose));
}

/** Converts a checker's result. Copies field by field, because in V8 a rest pattern costs as much as fitting the Region. */
function resultOf({ operator, waiting, offlineLeaderTo }: CheckResult): RegionCheckResult {
  const operators = operator === undefined ? [] : [operator];
  if (waiting === undefined && offlineLeaderTo === undefined) return { operators };
  return {
    operators,
    ...(waiting && { waiting }),
    ...(offlineLeaderTo !== undefined && { offlineLeaderTo }),
  };
}
