/** Times how long a crash disturbs the applications, without the rest of the answer of `simulate`. */

import type { Result } from '../../base/result';
import type { Description } from '../../model/description/describe';
import type { ClientResult } from '../../model/results/results';
import { clientOf } from '../../simulator/simulation/client';
import { failureScript } from '../../simulator/simulation/script/failure';
import { maxSimulatedDays } from '../../simulator/simulation/script/script';
import { likelyScript } from './likely';
import { runningScript } from './simulate';

/** Service usually returns within this time. The repair comes later, and is slow to simulate. */
const shortRunMs = 5 * 60_000;

/**
 * Returns what `simulate` says of the clients when the domain `fail` crashes. With `likely` zones, the machines of its
 * subnets crash too. The repair is simulated only if some requests still wait for it.
 */
export function* timingCrash(
  described: Description,
  fail: string,
  zones: 'known' | 'likely',
): Generator<unknown, Result<ClientResult>> {
  function* running(limit: { untilMs?: number }): ReturnType<typeof timingCrash> {
    const known = failureScript(described, { fail, seed: 1, ...limit });
    if (!known.ok) return known;
    const script = (zones === 'likely' && likelyScript(known.result)) || known.result;
    const ending = yield* runningScript(script, script.untilMs ?? maxSimulatedDays(script) * 86_400_000);
    return ending.ok ? { ok: true, result: clientOf(ending.result.stage) } : ending;
  }
  const early = yield* running({ untilMs: shortRunMs });
  return early.ok && !early.result.errors.at(-1)?.share ? early : yield* running({});
}
