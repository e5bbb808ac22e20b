/** Judges whether a smaller cluster is as safe as today's. */

import type { Steps } from '../../../base/steps';
import type { Description } from '../../../model/description/describe';
import { unrepairedStores } from '../../judge/unrepaired-stores';
import { trialSize } from '../quick-size';
import { worsening } from '../worsened';

/** Returns true if `size` has a tick, no condition gets worse, and each store that PD can rebuild today still can be. */
export function* isAsSafe(today: Description, smaller: Description, horizon: number): Steps<boolean> {
  const unrepaired = yield* unrepairedStores(smaller);
  if (unrepaired.length > 0) {
    const known = new Set(yield* unrepairedStores(today));
    if (unrepaired.some((store) => !known.has(store))) return false;
  }
  if (trialSize(smaller, { language: 'en', horizon }).outcome.status !== 'ok') return false;
  return (yield* worsening(today, smaller)).worse.length === 0;
}
