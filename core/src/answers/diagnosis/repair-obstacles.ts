/** What keeps PD from making the copies that are missing, by its own filters. */

import { sum } from '../../base/collections/sum';
import type { Language } from '../../base/messages/message';
import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';
import type { World } from '../../simulator/pd/world';
import { Explainer } from './explainer';
import { reasonMessage } from './messages/reasons';
import { type Blocked, type Reason, wantOf } from './want';

export interface Obstacle {
  readonly reason: string;
  /** Regions of the cluster. */
  readonly regions: number;
  readonly sentence: string;
  readonly want: Blocked;
}

/** The names that results gave these reasons first. */
const earlierNames: Readonly<Partial<Record<Reason, string>>> = {
  isolation: 'isolation-level',
  removing: 'too-few-stores',
  down: 'too-few-stores',
  'every-store-has-one': 'too-few-stores',
  'fitting-have-one': 'too-few-stores',
};

/**
 * `lacking`: Regions that keep their quorum and miss a copy. `most` of them are asked about; the others are like them.
 * The most frequent reason first.
 */
export function obstaclesOf(
  cluster: Description,
  world: World,
  lacking: readonly Region[],
  language: Language,
  most: number,
): readonly Obstacle[] {
  const view = world.now;
  const asked = Math.min(most, lacking.length);
  const circumstances = { isHalted: view.config.schedule.haltScheduling, supposed: new Set<number>() };
  const found = new Map<string, { readonly want: Blocked; count: number }>();
  for (let at = 0; at < asked; at++) {
    const region = lacking[Math.floor(((at + 0.5) * lacking.length) / asked)];
    const want = region === undefined ? undefined : wantOf(view, region, circumstances);
    if (want?.what !== 'blocked') continue;
    const reason = earlierNames[want.reason] ?? want.reason;
    const known = found.get(reason);
    if (known === undefined) found.set(reason, { want, count: 1 });
    else known.count++;
  }
  const explainer = new Explainer({ ...cluster, view }, language);
  const all = [...found.values()].reduce((sum, { count }) => sum + count, 0);
  return [...found]
    .sort(([, a], [, b]) => b.count - a.count)
    .map(([reason, { want, count }]) => ({
      reason,
      regions: Math.round((count / all) * sum(lacking.map(({ id }) => world.weightOf(id))) * world.weight),
      sentence: explainer.render(reasonMessage(want, explainer)),
      want,
    }));
}
