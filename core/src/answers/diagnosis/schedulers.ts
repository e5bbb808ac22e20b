/** Explains what PD's schedulers would do next, or why they are idle. */

import { message, type Template, tr } from '../../base/messages/message';
import { joined } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { takeFirst } from '../../engines/placement/choice';
import {
  emptyRegionSizeMib,
  regionDownFilter,
  regionEmptyFilter,
  regionPendingFilter,
  regionReplicatedFilter,
  snapshotSenderFilter,
} from '../../engines/placement/filter/region-filter';
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import type { ScheduleConfig } from '../../engines/placement/model/config';
import type { Operator } from '../../engines/placement/model/operator';
import type { Region } from '../../engines/placement/model/region';
import { Influence } from '../../engines/placement/operator/influence';
import { balanceLeader } from '../../engines/placement/schedulers/balance-leader';
import { balanceRegion } from '../../engines/placement/schedulers/balance-region';
import { RegionIndex } from '../../engines/placement/schedulers/region-index';
import {
  allKeys,
  oneTarget,
  type RegionSearch,
  type SchedulerRound,
} from '../../engines/placement/schedulers/scheduling';
import type { RunningScheduler } from '../../model/description/settings/schedulers';
import type { SchedulerWhy } from '../../model/results/why-result';
import { type BalanceSpec, explainBalance } from './balance';
import type { Explainer } from './explainer';
import { touchedStores } from './messages/operators';
import type { Circumstances } from './region-need';
import { meanRegionMib } from './store-state';

const messages = {
  stopped: tr('switched off, so it balances nothing'),
  paused: tr('paused'),
  halted: tr('scheduling is halted (schedule.halt-scheduling)'),
  limitZero: tr('{key} is 0: it makes no operator'),
  next: tr('next: {operator} for Region {region}'),
  evict: tr('takes all leaders off {stores}, and PD sends none there'),
  grant: tr('gives all leaders that it can to {stores}'),
  other: tr('not simulated'),
  unknownStores: tr('the stores that it was given'),
};

/** A scheduler that balances Regions or leaders. */
interface Balancer extends BalanceSpec {
  /** The setting that limits the scheduler's operators. If it is 0, the scheduler makes none. */
  readonly limit: keyof ScheduleConfig;
  /** PD's name of that setting. */
  readonly key: string;
  readonly run: (round: SchedulerRound) => readonly Operator[];
}

function balancers({ described }: Explainer, regionCount: number): Readonly<Record<string, Balancer>> {
  return {
    'balance-region': {
      limit: 'regionScheduleLimit',
      key: 'region-schedule-limit',
      balance: { resource: 'region', policy: 'size' },
      regionFilters: [
        regionDownFilter,
        regionReplicatedFilter,
        snapshotSenderFilter,
        regionEmptyFilter(regionCount),
      ],
      run: balanceRegion,
    },
    'balance-leader': {
      limit: 'leaderScheduleLimit',
      key: 'leader-schedule-limit',
      balance: { resource: 'leader', policy: described.view.config.schedule.leaderSchedulePolicy },
      regionFilters: [regionPendingFilter, regionDownFilter],
      run: (round) => balanceLeader(round, 1),
    },
  };
}

/** The schedulers that are not explained: they need data that no dump has, or act only on slow stores or witnesses. */
const unexplainedTypes: readonly string[] = [
  'hot-region',
  'evict-slow-store',
  'evict-stopping-store',
  'evict-slow-trend',
  'balance-witness',
  'transfer-witness-leader',
  'split-bucket',
];

/**
 * Explains each scheduler. `index` has the Regions of the dump, if there are any. `placed` generates Regions as PD
 * would place them. With `storeId`, only the operators that involve that store are listed as moves.
 */
export function schedulersWhy(
  explainer: Explainer,
  { isHalted, placed }: Pick<Circumstances, 'isHalted' | 'placed'>,
  index: RegionIndex | undefined,
  storeId?: number,
): readonly Unrendered<SchedulerWhy>[] {
  const { running, stopped, paused } = explainer.described.schedulers;
  const balancerByType = balancers(explainer, index?.count ?? 0);
  const stoppedBalancers = stopped.filter((type) => balancerByType[type] !== undefined);
  const idle = (name: string, why: Template) => ({ name, isIdle: true, sentence: message(why), moves: [] });
  return [
    ...stoppedBalancers.map((name) => idle(name, messages.stopped)),
    ...paused.map((name) => idle(name, messages.paused)),
    ...running
      .filter(({ type }) => !unexplainedTypes.includes(type))
      .map((scheduler) => {
        const { type: name } = scheduler;
        const balancer = balancerByType[name];
        if (isHalted) return idle(name, messages.halted);
        return balancer === undefined
          ? otherWhy(explainer, scheduler)
          : balancerWhy(explainer, name, balancer, { index, placed }, storeId);
      }),
  ];
}

/** Explains a scheduler other than `balance-region` and `balance-leader`. */
function otherWhy(
  explainer: Explainer,
  { type: name, storeIds }: RunningScheduler,
): Unrendered<SchedulerWhy> {
  const stores =
    storeIds.length === 0 ? message(messages.unknownStores) : joined(storeIds.map(explainer.nameOf), 'comma');
  const templateByType: Readonly<Record<string, Template>> = {
    'evict-leader': messages.evict,
    'grant-leader': messages.grant,
  };
  return {
    name,
    isIdle: false,
    sentence: message(templateByType[name] ?? messages.other, { stores }),
    moves: [],
  };
}

/** Sets each Region's size to the mean that the stores report. The size is kept above what PD would skip as empty. */
function withMeanSize({ stores }: ClusterView, regions: readonly Region[]): readonly Region[] {
  const mean = meanRegionMib(stores);
  const approximateSizeMib = Math.max(emptyRegionSizeMib + 1, Math.round(mean));
  return regions.map((region) => ({ ...region, approximateSizeMib }));
}

/** The Regions to run a scheduler on: those of the dump, and a function that generates Regions. */
interface RegionSources {
  readonly index: RegionIndex | undefined;
  readonly placed: Circumstances['placed'];
}

function balancerWhy(
  explainer: Explainer,
  name: string,
  balancer: Balancer,
  { index, placed }: RegionSources,
  storeId: number | undefined,
): Unrendered<SchedulerWhy> {
  const { view } = explainer.described;
  if (view.config.schedule[balancer.limit] === 0) {
    return { name, isIdle: true, sentence: message(messages.limitZero, { key: balancer.key }), moves: [] };
  }
  const operators = index === undefined ? [] : balancer.run(roundOf(explainer, index));
  const moves = operators.filter((operator) => storeId === undefined || touchedStores(operator).has(storeId));
  const [first] = operators;
  if (first !== undefined) {
    const operator = explainer.operator(first);
    const sentence = message(messages.next, {
      operator: joined(operator.steps, 'semicolon'),
      region: first.regionId,
    });
    return { name, isIdle: false, sentence, moves: moves.map((move) => explainer.operator(move)) };
  }
  // A partial dump cannot prove that nothing can move, because unlisted Regions may be movable. The scheduler is then
  // tried on generated Regions.
  const isDumpComplete = explainer.described.regions?.isWhole === true;
  const canMove = () =>
    placed === undefined ||
    balancer.run(roundOf(explainer, new RegionIndex(withMeanSize(view, placed())))).length > 0;
  const { isIdle, sentence } = explainBalance(
    explainer,
    balancer,
    isDumpComplete && index !== undefined ? index : canMove,
  );
  return { name, isIdle, sentence, moves: [] };
}

/** Stops searching as soon as a Region produces an operator, because one example is enough. */
const searchFirst: RegionSearch = (regions, choose, attempt) => {
  for (const region of regions) {
    const operators = attempt(region, oneTarget(choose));
    if (operators.length > 0) return choose(operators);
  }
  return undefined;
};

/** Returns the input for one run of a scheduler. It assumes that no operator is in progress, because dumps show none. */
function roundOf({ described }: Explainer, regions: RegionIndex): SchedulerRound {
  return {
    view: described.view,
    regions,
    choose: takeFirst,
    search: searchFirst,
    influence: new Influence(),
    averageRegionSizeMib: regions.averageSizeMib,
    ranges: allKeys,
  };
}
