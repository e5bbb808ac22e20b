/** Uses PD's own filters to find what keeps PD from creating the missing copies. */

import { sum } from '../../base/collections/sum';
import type { Wording } from '../../base/messages/message';
import { hasToGo } from '../../engines/placement/explain/explain-region';
import { fitRegion } from '../../engines/placement/fit/fit-region';
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import type { Region } from '../../engines/placement/model/region';
import { isForTiflash } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import type { World } from '../../simulator/pd/world';
import { Explainer } from './explainer';
import { reasonMessage } from './messages/reasons';
import { type Blocked, type Reason, regionNeedOf } from './want';

export interface Obstacle {
  readonly reason: string;
  /** The number of affected Regions, scaled to the whole cluster. */
  readonly regions: number;
  readonly sentence: Wording;
  readonly want: Blocked;
  /** True if the missing copies belong to TiFlash. */
  readonly isOfTiflash: boolean;
}

/** The released names of these reasons, which results must keep using. */
const earlierNames: Readonly<Partial<Record<Reason, string>>> = {
  isolation: 'isolation-level',
  removing: 'too-few-stores',
  down: 'too-few-stores',
  'every-store-has-one': 'too-few-stores',
  'fitting-have-one': 'too-few-stores',
};

/**
 * Returns the obstacles for `lacking`, the Regions that have a quorum and miss a copy. At most `most` Regions are
 * examined as a sample. TiKV's obstacles come before TiFlash's, each with the most frequent first.
 */
export function obstaclesOf(
  cluster: Description,
  world: World,
  lacking: readonly Region[],
  most = 60,
): readonly Obstacle[] {
  const view = world.now;
  const asked = Math.min(most, lacking.length);
  const circumstances = { isHalted: view.config.schedule.haltScheduling, supposed: new Set<number>() };
  const found = new Map<string, Pick<Obstacle, 'reason' | 'want' | 'isOfTiflash'> & { count: number }>();
  for (let at = 0; at < asked; at++) {
    const region = lacking[Math.floor(((at + 0.5) * lacking.length) / asked)];
    if (region === undefined) continue;
    const want = regionNeedOf(view, region, circumstances);
    if (want.what !== 'blocked') continue;
    const reason = earlierNames[want.reason] ?? want.reason;
    const isOfTiflash = want.rule === undefined ? lacksOnlyTiflash(view, region) : isForTiflash(want.rule);
    const key = `${reason} ${isOfTiflash}`;
    const known = found.get(key);
    if (known === undefined) found.set(key, { reason, want, isOfTiflash, count: 1 });
    else known.count++;
  }
  const explainer = new Explainer({ ...cluster, view });
  const all = [...found.values()].reduce((sum, { count }) => sum + count, 0);
  return [...found.values()]
    .sort((a, b) => Number(a.isOfTiflash) - Number(b.isOfTiflash) || b.count - a.count)
    .map(({ reason, want, isOfTiflash, count }) => ({
      reason,
      isOfTiflash,
      regions: Math.round((count / all) * sum(lacking.map(({ id }) => world.weightOf(id))) * world.weight),
      sentence: reasonMessage(want, explainer),
      want,
    }));
}

/**
 * Returns true if only TiFlash copies are missing. Used for reasons that name no rule, such as halted scheduling.
 * Lost copies take precedence over copies that never existed.
 */
function lacksOnlyTiflash(view: ClusterView, region: Region): boolean {
  if (!view.config.replication.enablePlacementRules) return false;
  const { ruleFits } = fitRegion(view, region);
  const lost = ruleFits.filter(({ peers }) => peers.some(({ storeId }) => hasToGo(view, region, storeId)));
  const short = lost.length > 0 ? lost : ruleFits.filter(({ rule, peers }) => peers.length < rule.count);
  return short.length > 0 && short.every(({ rule }) => isForTiflash(rule));
}
