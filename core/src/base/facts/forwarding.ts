/** Lists what is known about TiDB's setting `enable-forwarding`, which sends requests to a leader through a follower. */

import { atLeast } from './versions';

export const forwardingKey = 'enable-forwarding';

/** Source: TiDB documentation, tidb-configuration-file. */
export const forwardingSince = 'v5.0.0';

export function hasForwarding(version: string): boolean {
  return atLeast(version, forwardingSince);
}
