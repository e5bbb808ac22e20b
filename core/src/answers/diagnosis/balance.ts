/** Explains why a balancing scheduler is idle, using the scores that the scheduler compares. */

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
  noPair: tr('fewer than two stores may give and take: nothing to balance'),
  tolerated: tr(
    '{source} scores highest ({sourceScore}), {target} lowest ({targetScore}): with the tolerance of {tolerance} {unit} on both sides a move gains nothing',
  ),
  noSizes: tr('the contents of the stores are unknown, so they cannot be compared'),
  settled: tr(
    'no dump of stores was given: the Regions are assumed to be where the dump of Regions has them',
  ),
  alike: tr('all stores that give and take score alike ({sourceScore})'),
  bySize: tr('{text}. The counts differ ({least} to {most} Regions), but PD balances by size'),
  stuck: tr(
    '{source} scores higher ({sourceScore}) than {target} ({targetScore}), but none of its {what} ({count}) may be moved: {why}',
  ),
  apart: tr(
    '{source} scores higher ({sourceScore}) than {target} ({targetScore}), but its Regions have to stay: elsewhere their copies would be closer together by the location labels ({labels})',
  ),
  noPlaceApart: tr(
    'elsewhere their copies would be closer together by the location labels ({labels}), or a move gains nothing',
  ),
  noPlace: tr('no other place keeps their rules fulfilled and is worth it'),
  uneven: tr(
    '{source} scores higher ({sourceScore}) than {target} ({targetScore}), beyond the tolerance: PD balances them',
  ),
  regionsOf: tr('Regions'),
  leadersOf: tr('leaders'),
  leaders: trAs('after a number', 'leaders'),
};

export interface BalanceSpec {
  readonly balance: Balance;
  /** The filters that keep a Region from being moved, in PD's order. */
  readonly regionFilters: readonly RegionFilter[];
}

export interface BalanceExplanation {
  readonly isIdle: boolean;
  readonly sentence: Message;
}

/** The relative difference between Region counts above which the answer explains the difference. */
const notableSkew = 0.2;

/**
 * Explains a scheduler's state from the stores' scores. If `regions` is an index, the answer also says what blocks
 * the Regions of the fullest store. Otherwise `regions` returns whether any Region placed by PD's rules could move.
 */
export function explainBalance(
  explainer: Explainer,
  { balance, regionFilters }: BalanceSpec,
  regions: RegionIndex | (() => boolean),
): BalanceExplanation {
  const { view, storeById } = explainer.cluster;
  const use = balance.resource === 'leader' ? { transferLeader: true } : { moveRegion: true };
  const filters = [storeStateFilter(use), specialUseFilter()];
  // Copies never move between TiKV and TiFlash, so their scores are not compared.
  const holding = view.stores.filter(
    ({ id, nodeState }) => nodeState !== 'Removed' && storeById.get(id)?.node.role !== 'tiflash',
  );
  if (holding.length > 1 && holding.every(({ regionCount }) => regionCount === 0))
    return { isIdle: true, sentence: message(messages.noSizes) };
  if (holding.length > 1 && !explainer.cluster.dumps.includes('store'))
    return { isIdle: true, sentence: message(messages.settled) };
  const score = (store: Store) => resourceScore(view.config, balance, store, 0);
  const sources = [...selectStores(view, holding, filters, 'source', 'why')].sort(
    (a, b) => score(b) - score(a),
  );
  const source = sources[0];
  const mayTake = balance.resource === 'leader' ? canLeadMore(explainer) : () => true;
  const targets = selectStores(view, holding, filters, 'target', 'why').filter(
    (store) => store !== source && mayTake(store),
  );
  const target = [...targets].sort((a, b) => score(a) - score(b))[0];
  if (source === undefined || target === undefined)
    return { isIdle: true, sentence: message(messages.noPair) };

  const answer = shouldBalance(view.config, {
    ...balance,
    source,
    target,
    sourceInfluence: 0,
    targetInfluence: 0,
    averageRegionSizeMib: Math.trunc(meanRegionMib(holding)),
    maxRegionCount: Math.max(0, ...holding.map(({ regionCount }) => regionCount)),
  });
  const args = {
    source: explainer.nameOf(source.id),
    target: explainer.nameOf(target.id),
    sourceScore: printNumber(score(source)),
    targetScore: printNumber(score(target)),
    tolerance: printNumber(answer.tolerance),
    unit: balance.resource === 'leader' && balance.policy === 'count' ? message(messages.leaders) : 'MiB',
  };
  const isEqual = score(source) === score(target);
  if (isEqual || !answer.shouldBalance) {
    const sentence = message(isEqual ? messages.alike : messages.tolerated, args);
    return { isIdle: true, sentence: withCounts(sentence, holding, balance) };
  }
  const { levels } = explainer.cluster;
  if (typeof regions === 'function') {
    const isHeld = balance.resource === 'region' && levels.length > 0 && !regions();
    const sentence = message(isHeld ? messages.apart : messages.uneven, {
      ...args,
      labels: joined(levels, 'comma'),
    });
    return { isIdle: isHeld, sentence };
  }
  const held = commonRefusal(explainer, regions, source, { balance, regionFilters });
  return { isIdle: true, sentence: message(messages.stuck, { ...args, ...held }) };
}

/** Returns a test for stores that can take a leader: the store has a follower, and a rule lets it lead. */
function canLeadMore({ cluster: { rules } }: Explainer): (store: Store) => boolean {
  return (store) => store.regionCount > store.leaderCount && mayLead(rules, store);
}

function withCounts(sentence: Message, stores: readonly Store[], { resource }: Balance): Message {
  const counts = stores.map(({ regionCount }) => regionCount);
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  const isNotable = resource === 'region' && most > 0 && (most - least) / most > notableSkew;
  return isNotable ? message(messages.bySize, { text: sentence, least, most }) : sentence;
}

/** Returns the most common reason why a store's Regions, or its leaders, cannot be moved. */
function commonRefusal(
  explainer: Explainer,
  index: RegionIndex,
  { id }: Store,
  { balance, regionFilters }: BalanceSpec,
) {
  const { view, levels } = explainer.cluster;
  const leads = balance.resource === 'leader';
  const kinds = leads ? (['leader'] as const) : (['leader', 'follower', 'learner'] as const);
  const regions = kinds.flatMap((kind) => index.on(id, kind, allKeys));
  const counts = new Map<RefusalCode, number>();
  for (const region of regions) {
    const code = regionRefusal(view, region, regionFilters);
    if (code !== undefined) counts.set(code, (counts.get(code) ?? 0) + 1);
  }
  const isApart = !leads && levels.length > 0;
  const noPlace = message(isApart ? messages.noPlaceApart : messages.noPlace, {
    labels: joined(levels, 'comma'),
  });
  const [most] = [...counts].sort(([, a], [, b]) => b - a);
  return {
    count: regions.length,
    what: message(leads ? messages.leadersOf : messages.regionsOf),
    why: most === undefined ? noPlace : refusalMessage(most[0], {}),
  };
}
