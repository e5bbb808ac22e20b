/**
 * Explains why one of PD's balancing schedulers is idle. Such a scheduler moves Regions or leaders from the store
 * with the highest score (the source) to the store with the lowest (the target).
 */

import { type Message, message, tr, trAs } from '../../base/messages/message';
import { joined } from '../../base/messages/punctuation';
import { printNumber } from '../../base/units/print';
import type { RegionFilter } from '../../engines/placement/filter/region-filter';
import { regionRefusal } from '../../engines/placement/filter/region-filter';
import { specialUseFilter } from '../../engines/placement/filter/simple';
import { selectStores } from '../../engines/placement/filter/store-filter';
import { storeStateFilter } from '../../engines/placement/filter/store-state';
import type { Store } from '../../engines/placement/model/store';
import type { RegionIndex } from '../../engines/placement/schedulers/region-index';
import { allKeys } from '../../engines/placement/schedulers/scheduling';
import { type Balance, resourceScore, shouldBalance } from '../../engines/placement/score/tolerance';
import type { RefusalCode } from '../../engines/placement/trace';
import type { Explainer } from './explainer';
import { refusalMessage } from './messages/refusals';
import { mayLead, meanRegionMib } from './store-state';

const messages = {
  noPair: tr('fewer than two stores can be a source or a target, so there is nothing to balance'),
  tolerated: tr(
    '{source} scores highest ({sourceScore}), {target} lowest ({targetScore}): with the tolerance of {tolerance} {unit} on both sides a move gains nothing',
  ),
  noSizes: tr('the contents of the stores are unknown, so they cannot be compared'),
  noStoreDump: tr(
    'the list of stores was not given: the Regions are assumed to be where the output of `pd-ctl region` shows them',
  ),
  equalScores: tr('all stores that can be a source or a target have the same score ({sourceScore})'),
  bySize: tr('{text}. The counts differ ({least} to {most} Regions), but PD balances by size'),
  stuck: tr(
    '{source} scores higher ({sourceScore}) than {target} ({targetScore}), but none of its {what} ({count}) may be moved: {why}',
  ),
  heldByLocations: tr(
    '{source} scores higher ({sourceScore}) than {target} ({targetScore}), but its Regions have to stay: elsewhere their replicas would be closer together by the location labels ({labels})',
  ),
  noTargetByLocations: tr(
    'elsewhere their replicas would be closer together by the location labels ({labels}), or a move gains nothing',
  ),
  noTarget: tr('no other store both fulfils their rules and is worth the move'),
  uneven: tr(
    '{source} scores higher ({sourceScore}) than {target} ({targetScore}), beyond the tolerance: PD balances them',
  ),
  regionsOf: tr('Regions'),
  leadersOf: tr('leaders'),
  leaders: trAs('after a number', 'leaders'),
};

export interface BalanceSpec {
  /** What the scheduler balances: leaders or Regions, by count or by size. */
  readonly balance: Balance;
  /** The filters that keep a Region from being moved, in PD's order. */
  readonly regionFilters: readonly RegionFilter[];
}

export interface BalanceExplanation {
  readonly isIdle: boolean;
  readonly sentence: Message;
}

/** If the stores' Region counts differ by more than this fraction, the answer explains why PD accepts that. */
const notableSkew = 0.2;

/**
 * Explains a scheduler's state from the stores' scores. `regionsOrCanMove` depends on the available data:
 * - With a dump of the Regions, it is their index, and the answer says why the source's Regions cannot move.
 * - Without one, it is a function that returns true if the scheduler could move any Region of a generated sample.
 */
export function explainBalance(
  explainer: Explainer,
  { balance, regionFilters }: BalanceSpec,
  regionsOrCanMove: RegionIndex | (() => boolean),
): BalanceExplanation {
  const { view, storeById } = explainer.described;
  const moveKind = balance.resource === 'leader' ? { transferLeader: true } : { moveRegion: true };
  const filters = [storeStateFilter(moveKind), specialUseFilter()];
  // Leave TiFlash's stores out of the comparison, because copies never move between TiKV and TiFlash.
  const tikvStores = view.stores.filter(
    ({ id, nodeState }) => nodeState !== 'Removed' && storeById.get(id)?.node.role !== 'tiflash',
  );
  if (tikvStores.length > 1 && tikvStores.every(({ regionCount }) => regionCount === 0))
    return { isIdle: true, sentence: message(messages.noSizes) };
  if (tikvStores.length > 1 && !explainer.described.dumps.includes('store'))
    return { isIdle: true, sentence: message(messages.noStoreDump) };
  const score = (store: Store) => resourceScore(view.config, balance, store, 0);
  // The last argument of `selectStores` is only a label for PD's trace.
  const sources = [...selectStores(view, tikvStores, filters, 'source', 'why')].sort(
    (a, b) => score(b) - score(a),
  );
  const source = sources[0];
  const mayTake = balance.resource === 'leader' ? canLeadMore(explainer) : () => true;
  const targets = selectStores(view, tikvStores, filters, 'target', 'why').filter(
    (store) => store !== source && mayTake(store),
  );
  const target = [...targets].sort((a, b) => score(a) - score(b))[0];
  if (source === undefined || target === undefined)
    return { isIdle: true, sentence: message(messages.noPair) };

  const decision = shouldBalance(view.config, {
    ...balance,
    source,
    target,
    sourceInfluence: 0,
    targetInfluence: 0,
    averageRegionSizeMib: Math.trunc(meanRegionMib(tikvStores)),
    maxRegionCount: Math.max(0, ...tikvStores.map(({ regionCount }) => regionCount)),
  });
  const args = {
    source: explainer.nameOf(source.id),
    target: explainer.nameOf(target.id),
    sourceScore: printNumber(score(source)),
    targetScore: printNumber(score(target)),
    tolerance: printNumber(decision.tolerance),
    unit: balance.resource === 'leader' && balance.policy === 'count' ? message(messages.leaders) : 'MiB',
  };
  const isEqual = score(source) === score(target);
  if (isEqual || !decision.shouldBalance) {
    const sentence = message(isEqual ? messages.equalScores : messages.tolerated, args);
    return { isIdle: true, sentence: withCounts(sentence, tikvStores, balance) };
  }
  const { levels } = explainer.described;
  if (typeof regionsOrCanMove === 'function') {
    const isHeldByLocations = balance.resource === 'region' && levels.length > 0 && !regionsOrCanMove();
    const sentence = message(isHeldByLocations ? messages.heldByLocations : messages.uneven, {
      ...args,
      labels: joined(levels, 'comma'),
    });
    return { isIdle: isHeldByLocations, sentence };
  }
  const refusalArgs = stuckMessageArgs(explainer, regionsOrCanMove, source, { balance, regionFilters });
  return { isIdle: true, sentence: message(messages.stuck, { ...args, ...refusalArgs }) };
}

/** Returns a test for stores that can take a leader: the store has a follower, and a rule lets it lead. */
function canLeadMore({ described: { rules } }: Explainer): (store: Store) => boolean {
  return (store) => store.regionCount > store.leaderCount && mayLead(rules, store);
}

/** Adds a remark if the stores' Region counts differ notably, because that looks unbalanced to the user. */
function withCounts(sentence: Message, stores: readonly Store[], { resource }: Balance): Message {
  const counts = stores.map(({ regionCount }) => regionCount);
  const [minCount, maxCount] = [Math.min(...counts), Math.max(...counts)];
  const isNotable = resource === 'region' && maxCount > 0 && (maxCount - minCount) / maxCount > notableSkew;
  return isNotable ? message(messages.bySize, { text: sentence, least: minCount, most: maxCount }) : sentence;
}

/**
 * Returns the arguments for `messages.stuck`: how many Regions or leaders a store has, and the most common reason why
 * they cannot be moved.
 */
function stuckMessageArgs(
  explainer: Explainer,
  index: RegionIndex,
  { id }: Store,
  { balance, regionFilters }: BalanceSpec,
) {
  const { view, levels } = explainer.described;
  const balancesLeaders = balance.resource === 'leader';
  const kinds = balancesLeaders ? (['leader'] as const) : (['leader', 'follower', 'learner'] as const);
  const regions = kinds.flatMap((kind) => index.on(id, kind, allKeys));
  const counts = new Map<RefusalCode, number>();
  for (const region of regions) {
    const code = regionRefusal(view, region, regionFilters);
    if (code !== undefined) counts.set(code, (counts.get(code) ?? 0) + 1);
  }
  const hasLocationLabels = !balancesLeaders && levels.length > 0;
  const noTargetMessage = message(hasLocationLabels ? messages.noTargetByLocations : messages.noTarget, {
    labels: joined(levels, 'comma'),
  });
  const [mostCommon] = [...counts].sort(([, a], [, b]) => b - a);
  return {
    count: regions.length,
    what: message(balancesLeaders ? messages.leadersOf : messages.regionsOf),
    why: mostCommon === undefined ? noTargetMessage : refusalMessage(mostCommon[0], {}),
  };
}
