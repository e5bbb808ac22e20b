/** The checkers of one Region: every outcome that PD could come to, and the fit that it started from. */
import type { CheckerResult } from '#core/engines/placement/checker/check-result';
import { checkJointState } from '#core/engines/placement/checker/joint-state-checker';
import { checkLearners } from '#core/engines/placement/checker/learner-checker';
import { checkMerge } from '#core/engines/placement/checker/merge-checker';
import { checkReplicas } from '#core/engines/placement/checker/replica-checker';
import { checkRules } from '#core/engines/placement/checker/rule-checker';
import { checkSplit } from '#core/engines/placement/checker/split-checker';
import { type Choose, everyOutcome } from '#core/engines/placement/choice';
import type { ClusterView } from '#core/engines/placement/model/cluster-view';
import type { Operator } from '#core/engines/placement/model/operator';
import type { Region } from '#core/engines/placement/model/region';
import type { Json, JsonObject, PdCase, RegionJson } from '../case';
import { compareOutcomes, different, type Judge, type Verdict } from '../judge';
import { loadRegion, loadView } from '../load';
import { operatorJson } from '../operator-json';
import { compareFit } from './fits';

type CheckerFunction = (
  view: ClusterView,
  region: Region,
  choose: Choose,
  testCase: PdCase,
) => CheckerResult | readonly Operator[];

function judged(check: CheckerFunction): Judge {
  return (testCase) => {
    const { region, expect, expectAnyOf } = testCase;
    if (region === undefined) return different('region', 'one', null);
    const view = loadView(testCase);
    const loaded = loadRegion(region);
    const outcomes = everyOutcome((choose) => {
      const result = check(view, loaded, choose, testCase);
      const operators = 'operator' in result ? [result.operator] : result;
      return Array.isArray(operators) ? operators.map(operatorJson) : [];
    });
    const observed = (expectAnyOf ?? [expect]) as readonly JsonObject[];
    return (
      compareOutcomes(
        testCase,
        observed.map(({ ops }) => ops ?? []),
        outcomes,
      ) ?? compareFits(testCase, observed)
    );
  };
}

function compareFits(testCase: PdCase, observed: readonly JsonObject[]): Verdict {
  for (const { fit } of observed) {
    const verdict = compareFit(testCase, fit as Json);
    if (verdict !== undefined) return verdict;
  }
  return undefined;
}

export const replicaChecker = judged(checkReplicas);
export const learnerChecker = judged(checkLearners);
export const jointStateChecker = judged(checkJointState);

export const ruleChecker = judged((view, region, choose, testCase) => {
  const counter = testCase.offlineLeaderCounter as Readonly<Record<string, number>> | undefined;
  const offlineLeaders = new Map(
    Object.entries(counter ?? {}).map(([store, count]) => [Number(store), count]),
  );
  return checkRules({
    view,
    region,
    choose,
    memory: { offlineLeaders },
  });
});

export const splitChecker = judged(checkSplit);

interface MergeCase extends PdCase {
  readonly prev?: RegionJson | null;
  readonly next?: RegionJson | null;
  readonly recentlySplit?: readonly number[] | null;
  readonly sinceStartSec?: number;
}

export const mergeChecker = judged((view, region, _, testCase) => {
  const { prev, next, recentlySplit, sinceStartSec } = testCase as MergeCase;
  const neighbour = (json: RegionJson | null | undefined) => (json ? loadRegion(json) : undefined);
  return checkMerge(
    view,
    region,
    { previous: neighbour(prev), next: neighbour(next) },
    { recentlySplit: new Set(recentlySplit ?? []), runningMs: (sinceStartSec ?? 0) * 1000 },
  );
});
