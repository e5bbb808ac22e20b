/** Uses PD's own filters to find what keeps PD from creating the missing copies. */

import { sum } from '../../base/collections/sum';
import type { Wording } from '../../base/messages/message';
import { mustReplacePeer } from '../../engines/placement/explain/explain-region';
import { fitRegion } from '../../engines/placement/fit/fit-region';
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import type { Region } from '../../engines/placement/model/region';
import { isForTiflash } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import type { World } from '../../simulator/pd/world';
import { Explainer } from './explainer';
import { reasonMessage } from './messages/reasons';
import { type BlockedNeed, type BlockReason, regionNeedOf } from './region-need';

export interface MissingCopyObstacle {
  readonly reason: string;
  /** The number of affected Regions, scaled to the whole cluster. */
  readonly regions: number;
  readonly sentence: Wording;
  /** The details of the reason, from the first Region that has it. Full disks are those of all examined Regions. */
  readonly blockedNeed: BlockedNeed;
  /** True if the missing copies belong to TiFlash. */
  readonly isOfTiflash: boolean;
}

/** Maps internal reasons to their names in results. These names are public and must not change. */
const releasedReasonNames: Readonly<Partial<Record<BlockReason, string>>> = {
  isolation: 'isolation-level',
  removing: 'too-few-stores',
  down: 'too-few-stores',
  'every-store-has-one': 'too-few-stores',
  'fitting-have-one': 'too-few-stores',
};

/**
 * Returns the obstacles for `lacking`, the Regions that have a quorum and miss a copy. At most `maxExamined` evenly
 * spaced Regions are examined. TiKV's obstacles come before TiFlash's, each with the most frequent first.
 */
export function missingCopyObstacles(
  described: Description,
  world: World,
  lacking: readonly Region[],
  maxExamined = 60,
): readonly MissingCopyObstacle[] {
  const view = world.now;
  const examinedCount = Math.min(maxExamined, lacking.length);
  const circumstances = {
    isHalted: view.config.schedule.haltScheduling,
    hypotheticallyFailedIds: new Set<number>(),
  };
  const obstacleByKey = new Map<
    string,
    Pick<MissingCopyObstacle, 'reason' | 'blockedNeed' | 'isOfTiflash'> & { count: number }
  >();
  for (let index = 0; index < examinedCount; index++) {
    const region = lacking[Math.floor(((index + 0.5) * lacking.length) / examinedCount)];
    if (region === undefined) continue;
    const want = regionNeedOf(view, region, circumstances);
    if (want.what !== 'blocked') continue;
    const reason = releasedReasonNames[want.reason] ?? want.reason;
    const isOfTiflash = want.rule === undefined ? lacksOnlyTiflash(view, region) : isForTiflash(want.rule);
    const key = `${reason} ${isOfTiflash}`;
    const known = obstacleByKey.get(key);
    if (known === undefined) obstacleByKey.set(key, { reason, blockedNeed: want, isOfTiflash, count: 1 });
    else
      obstacleByKey.set(key, {
        ...known,
        blockedNeed: withFullStoresOf(known.blockedNeed, want),
        count: known.count + 1,
      });
  }
  const explainer = new Explainer({ ...described, view });
  const blockedCount = [...obstacleByKey.values()].reduce((sum, { count }) => sum + count, 0);
  return [...obstacleByKey.values()]
    .sort((a, b) => Number(a.isOfTiflash) - Number(b.isOfTiflash) || b.count - a.count)
    .map(({ reason, blockedNeed, isOfTiflash, count }) => ({
      reason,
      isOfTiflash,
      // A Region has its own weight within the sample, and `world.weight` scales the sample to the cluster.
      regions: Math.round(
        (count / blockedCount) * sum(lacking.map(({ id }) => world.weightOf(id))) * world.weight,
      ),
      sentence: reasonMessage(blockedNeed, explainer),
      blockedNeed,
    }));
}

/** Adds the full stores that block another Region. One Region names only those that have no replica of it yet. */
function withFullStoresOf(need: BlockedNeed, other: BlockedNeed): BlockedNeed {
  if (need.reason !== 'low-space') return need;
  const byId = new Map([...need.stores, ...other.stores].map((target) => [target.storeId, target]));
  return { ...need, stores: [...byId.values()].sort((a, b) => a.storeId - b.storeId) };
}

/**
 * Returns true if only TiFlash copies are missing. It is used if the obstacle names no placement rule, as with halted
 * scheduling. If the Region has lost copies, it looks at the rules of those copies. Otherwise it looks at the rules
 * that have too few peers.
 */
function lacksOnlyTiflash(view: ClusterView, region: Region): boolean {
  if (!view.config.replication.enablePlacementRules) return false;
  const { ruleFits } = fitRegion(view, region);
  const fitsWithLostPeer = ruleFits.filter(({ peers }) =>
    peers.some(({ storeId }) => mustReplacePeer(view, region, storeId)),
  );
  const incompleteFits =
    fitsWithLostPeer.length > 0
      ? fitsWithLostPeer
      : ruleFits.filter(({ rule, peers }) => peers.length < rule.count);
  return incompleteFits.length > 0 && incompleteFits.every(({ rule }) => isForTiflash(rule));
}
