/**
 * Moves leaders from stores with many to stores with few. It alternates between moving out of the fullest store and
 * into the emptiest. Source: tikv/pd pkg/schedule/schedulers/balance_leader.go.
 */
import { mapped } from '../../../base/collections/mapped';
import { regionDownFilter, regionPendingFilter, regionRefusal } from '../filter/region-filter';
import { leaderSafeguard } from '../filter/rule-fit';
import { specialUseFilter } from '../filter/simple';
import { passes, selectStores } from '../filter/store-filter';
import { storeStateFilter } from '../filter/store-state';
import type { Operator } from '../model/operator';
import type { Region } from '../model/region';
import type { Store } from '../model/store';
import { createTransferLeader } from '../operator/build';
import type { Balance } from '../score/tolerance';
import { MoveEvaluator, orderScore, selectEnds } from './balance';
import { CandidateStores } from './candidate-stores';
import { followerStores, type Scheduling, searchOn, tiers } from './scheduling';

const name = 'balance-leader-scheduler';
const storeFilters = [storeStateFilter({ transferLeader: true }), specialUseFilter()];
const regionFilters = [regionPendingFilter, regionDownFilter];

/** The default number of operators in one round. */
export const balanceLeaderBatch = 4;

/** Returns up to `batch` operators, each for a different Region. */
export function balanceLeader(asked: Scheduling, batch: number): readonly Operator[] {
  const { view } = asked;
  const scheduling = { ...asked, influence: asked.influence.copy() };
  const balance: Balance = { resource: 'leader', policy: view.config.schedule.leaderSchedulePolicy };
  const score = (store: Store) => orderScore(scheduling, balance, store);
  const ends = selectEnds(view, storeFilters, name);
  // Older versions also take leaders from stores that fail the source filters.
  const movable = view.profile.balanceLeaderChecksSourceOfInward ? ends : { ...ends, sources: view.stores };
  const evaluator = new MoveEvaluator(scheduling, balance, movable);
  if (!evaluator.canImprove()) return [];
  const sources = new CandidateStores(ends.sources, 'descending', score);
  const targets = new CandidateStores([...ends.targets], 'ascending', score);
  const round: Round = { scheduling, balance, used: new Set<number>(), lists: [sources, targets], evaluator };
  const made: Operator[] = [];
  const take = (list: CandidateStores, find: (round: Round, store: Store) => Operator | undefined) => {
    const store = list.current;
    if (store === undefined || made.length >= batch) return;
    const operator = find(round, store);
    if (operator === undefined) return list.next();
    made.push(operator);
    note(round, operator);
  };
  while (made.length < batch && (sources.current !== undefined || targets.current !== undefined)) {
    take(sources, transferOut);
    take(targets, transferIn);
  }
  return made;
}

interface Round {
  readonly scheduling: Scheduling;
  readonly balance: Balance;
  /** The Regions that already have an operator in this round. */
  readonly used: Set<number>;
  /** The source stores and the target stores. */
  readonly lists: readonly [CandidateStores, CandidateStores];
  readonly evaluator: MoveEvaluator;
}

/** Adds an operator's influence to the round, and sorts the affected stores again. */
function note({ scheduling, used, lists, evaluator }: Round, operator: Operator): void {
  const region = scheduling.regions.region(operator.regionId);
  const moved: number[] = [];
  for (const step of operator.steps)
    if (step.type === 'TransferLeader') moved.push(step.fromStore, step.toStore);
  const stores = mapped(moved, (id) => scheduling.view.store(id)).filter((store) => store !== undefined);
  const positions = mapped(lists, (list) => list.positionsOf(stores));
  if (region !== undefined) evaluator.forget(scheduling.influence.add(operator, region));
  used.add(operator.regionId);
  for (const [at, list] of lists.entries()) list.resort(stores, positions[at] ?? []);
}

/** Transfers a leader from `source` to the follower's store with the lowest score, if that improves the balance. */
function transferOut(round: Round, source: Store): Operator | undefined {
  const { scheduling, balance, evaluator } = round;
  if (!evaluator.canImproveFrom(source, round.lists[1].current)) return undefined;
  const { view } = scheduling;
  return searchOn(scheduling, source.id, 'leader', (region) => {
    // Check the scores first: they reject most Regions and cost far less than the filters.
    const worthy = followerStores(view, region).filter((target) => evaluator.improves(source, target));
    if (worthy.length === 0 || !isMovable(round, region)) return [];
    const filters = [...storeFilters, ...leaderSafeguard(view, region, source, false)];
    const targets = selectStores(view, worthy, filters, 'target', name);
    for (const tier of tiers(targets, (store) => orderScore(scheduling, balance, store), 'ascending')) {
      const operators = tier.flatMap((target) => transfer(round, region, target));
      if (operators.length > 0) return operators;
    }
    return [];
  });
}

function transferIn(round: Round, target: Store): Operator | undefined {
  const { scheduling, evaluator } = round;
  if (!evaluator.canImproveTo(target, round.lists[0].current)) return undefined;
  const { view } = scheduling;
  return searchOn(scheduling, target.id, 'follower', (region) => {
    const source = region.leader === null ? undefined : view.store(region.leader.storeId);
    if (source === undefined || !evaluator.improves(source, target) || !isMovable(round, region)) return [];
    const checksSource = view.profile.balanceLeaderChecksSourceOfInward;
    if (checksSource && !passes(view, storeFilters, 'source', source, name)) return [];
    const filters = [...storeFilters, ...leaderSafeguard(view, region, source, false)];
    return passes(view, filters, 'target', target, name) ? transfer(round, region, target) : [];
  });
}

function isMovable({ scheduling: { view }, used }: Round, region: Region): boolean {
  return (
    !used.has(region.id) && !view.isHot(region) && regionRefusal(view, region, regionFilters) === undefined
  );
}

function transfer({ scheduling: { view } }: Round, region: Region, target: Store): readonly Operator[] {
  const result = createTransferLeader({ view, region, description: name, kinds: ['leader'] }, target.id);
  return result.ok ? [result.operator] : [];
}
