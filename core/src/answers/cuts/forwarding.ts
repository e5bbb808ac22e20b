/** Tries whether TiDB's `enable-forwarding` would keep the application served while links are cut. */

import { hasForwarding } from '../../base/facts/forwarding';
import { type Reach, reachOf } from '../../model/network/reach';

/**
 * Returns true if requests of the application fail, and none would with `enable-forwarding` on every TiDB. That is false
 * if no third site connects the ends of a cut, if the setting is on already, or if the version lacks it.
 */
export function isCuredByForwarding({ network, situation, failing, offline, origins }: Reach): boolean {
  if (failing.high === 0 || offline > 0 || situation.cuts.length === 0) return false;
  if (!hasForwarding(network.facts.version)) return false;
  const forwarding = new Set(origins.flatMap(({ servers }) => servers));
  return reachOf(network, { ...situation, forwarding }).failing.high === 0;
}
