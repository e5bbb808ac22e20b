/**
 * Implements PD's balance-leader scheduler, which moves leaders from stores with a high leader score to stores with a
 * low one. It alternates between two moves: a leader out of the fullest store, and a leader into the emptiest store.
 * The scores include the "influence": the changes still to come from unfinished operators. Source: tikv/pd
 * pkg/schedule/schedulers/balance_leader.go.
 */
import { mapped } from '../../../base/collections/mapped';
import { regionDownFilter, regionPendingFilter, regionRefusal } from '../filter/region-filter';
import { leaderSafeguard } from '../filter/rule-fit';
import { specialUseFilter } from '../filter/simple';
import { passesFilters, selectStores } from '../filter/store-filter';
import { storeStateFilter } from '../filter/store-state';
import type { Operator } from '../model/operator';
import type { Region } from '../model/region';
import type { Store } from '../model/store';
import { createTransferLeader } from '../operator/build';
import type { Balance } from '../score/tolerance';
import { MoveEvaluator, scoreWithInfluence, selectEligibleStores } from './balance';
import { CandidateStores } from './candidate-stores';
import { followerStores, groupsByScore, type SchedulerRound, searchRegionsOn } from './scheduling';

const schedulerName = 'balance-leader-scheduler';
const storeFilters = [storeStateFilter({ transferLeader: true }), specialUseFilter()];
const regionFilters = [regionPendingFilter, regionDownFilter];

/** The default number of operators in one round. */
export const balanceLeaderBatch = 4;

/** Returns up to `batch` operators, each for a different Region. */
export function balanceLeader(input: SchedulerRound, batch: number): readonly Operator[] {
  const { view } = input;
  // Copy the influence, because the round adds its own operators to it and must not change the caller's object.
  const scheduling = { ...input, influence: input.influence.copy() };
  const balance: Balance = { resource: 'leader', policy: view.config.schedule.leaderSchedulePolicy };
  const score = (store: Store) => scoreWithInfluence(scheduling, balance, store);
  const eligibleStores = selectEligibleStores(view, storeFilters, schedulerName);
  // Older PD versions do not filter the source when they move a leader into a store, so any store can be a source.
  const evaluatedStores = view.profile.balanceLeaderChecksSourceOnTransferIn
    ? eligibleStores
    : { ...eligibleStores, sources: view.stores };
  const evaluator = new MoveEvaluator(scheduling, balance, evaluatedStores);
  if (!evaluator.canImprove()) return [];
  const sources = new CandidateStores(eligibleStores.sources, 'descending', score);
  const targets = new CandidateStores([...eligibleStores.targets], 'ascending', score);
  const round: Round = {
    scheduling,
    balance,
    usedRegionIds: new Set<number>(),
    lists: [sources, targets],
    evaluator,
  };
  const operators: Operator[] = [];
  const tryCurrentStore = (
    list: CandidateStores,
    findTransfer: (round: Round, store: Store) => Operator | undefined,
  ) => {
    const store = list.current;
    if (store === undefined || operators.length >= batch) return;
    const operator = findTransfer(round, store);
    if (operator === undefined) return list.next();
    operators.push(operator);
    recordOperator(round, operator);
  };
  while (operators.length < batch && (sources.current !== undefined || targets.current !== undefined)) {
    tryCurrentStore(sources, transferOut);
    tryCurrentStore(targets, transferIn);
  }
  return operators;
}

interface Round {
  readonly scheduling: SchedulerRound;
  readonly balance: Balance;
  /** The Regions that already have an operator in this round. */
  readonly usedRegionIds: Set<number>;
  /** The source stores, fullest first, and the target stores, emptiest first. */
  readonly lists: readonly [CandidateStores, CandidateStores];
  readonly evaluator: MoveEvaluator;
}

/** Adds an operator's influence to the round, and sorts the affected stores again. */
function recordOperator({ scheduling, usedRegionIds, lists, evaluator }: Round, operator: Operator): void {
  const region = scheduling.regions.region(operator.regionId);
  const affectedStoreIds: number[] = [];
  for (const step of operator.steps)
    if (step.type === 'TransferLeader') affectedStoreIds.push(step.fromStore, step.toStore);
  const stores = mapped(affectedStoreIds, (id) => scheduling.view.store(id)).filter(
    (store) => store !== undefined,
  );
  const positions = mapped(lists, (list) => list.positionsOf(stores));
  // `add` returns the ids of the stores whose influence has changed, and `forget` drops their cached scores.
  if (region !== undefined) evaluator.forget(scheduling.influence.add(operator, region));
  usedRegionIds.add(operator.regionId);
  for (const [index, list] of lists.entries()) list.sortAgain(stores, positions[index] ?? []);
}

/** Transfers a leader from `source` to the follower's store with the lowest score, if that improves the balance. */
function transferOut(round: Round, source: Store): Operator | undefined {
  const { scheduling, balance, evaluator } = round;
  const likelyTarget = round.lists[1].current;
  if (!evaluator.canImproveFrom(source, likelyTarget)) return undefined;
  const { view } = scheduling;
  return searchRegionsOn(scheduling, source.id, 'leader', (region) => {
    // Check the scores first: they reject most Regions and cost far less than the filters.
    const improvingTargets = followerStores(view, region).filter((target) =>
      evaluator.improves(source, target),
    );
    if (improvingTargets.length === 0 || !isMovable(round, region)) return [];
    const filters = [...storeFilters, ...leaderSafeguard(view, region, source, false)];
    const targets = selectStores(view, improvingTargets, filters, 'target', schedulerName);
    for (const equalTargets of groupsByScore(
      targets,
      (store) => scoreWithInfluence(scheduling, balance, store),
      'ascending',
    )) {
      const operators = equalTargets.flatMap((target) => transfer(round, region, target));
      if (operators.length > 0) return operators;
    }
    return [];
  });
}

/** Makes one of the followers on `target` the leader of its Region, if that improves the balance. */
function transferIn(round: Round, target: Store): Operator | undefined {
  const { scheduling, evaluator } = round;
  const likelySource = round.lists[0].current;
  if (!evaluator.canImproveTo(target, likelySource)) return undefined;
  const { view } = scheduling;
  return searchRegionsOn(scheduling, target.id, 'follower', (region) => {
    const source = region.leader === null ? undefined : view.store(region.leader.storeId);
    if (source === undefined || !evaluator.improves(source, target) || !isMovable(round, region)) return [];
    const checksSource = view.profile.balanceLeaderChecksSourceOnTransferIn;
    if (checksSource && !passesFilters(view, storeFilters, 'source', source, schedulerName)) return [];
    const filters = [...storeFilters, ...leaderSafeguard(view, region, source, false)];
    return passesFilters(view, filters, 'target', target, schedulerName)
      ? transfer(round, region, target)
      : [];
  });
}

function isMovable({ scheduling: { view }, usedRegionIds }: Round, region: Region): boolean {
  return (
    !usedRegionIds.has(region.id) &&
    !view.isHot(region) &&
    regionRefusal(view, region, regionFilters) === undefined
  );
}

function transfer({ scheduling: { view } }: Round, region: Region, target: Store): readonly Operator[] {
  const result = createTransferLeader(
    { view, region, description: schedulerName, kinds: ['leader'] },
    target.id,
  );
  return result.ok ? [result.operator] : [];
}
