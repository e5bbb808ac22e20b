/** Whether the quorums after a failure depend on labels or settings that were not seen. */

import { type Message, message, type Template } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';

const messages = {
  storeLabels: { en: 'the stores’ labels keep the copies apart', 'zh-cn': 'store 标签能将副本分散开' },
  policies: { en: 'the placement policies keep the copies apart', 'zh-cn': '放置策略能将副本分散开' },
  locationLabels: { en: 'location-labels lists {level}', 'zh-cn': 'location-labels 包含 {level}' },
} satisfies Record<string, Template>;

/**
 * What must be true for a domain with so many TiKV stores to hold only one copy of each Region, as a clause that follows "if".
 * Undefined where it is known. A single store never holds two copies.
 */
export function placementDoubt(
  { standings }: Description,
  stores: number,
  level: string,
): Message | undefined {
  if (stores < 2) return undefined;
  if (standings.storeLabels === 'unknown') return message(messages.storeLabels);
  if (standings.policies === 'unknown') return message(messages.policies);
  return standings.locationLabels === 'unknown' ? message(messages.locationLabels, { level }) : undefined;
}

/**
 * Whether labels that were not seen could keep every quorum through the loss of any one machine. That takes three replicas
 * on three machines, and no store that is down already.
 */
export function labelsMayPreventOutage({ standings, nodes, view }: Description): boolean {
  const stores = nodes.filter(({ role }) => role === 'tikv');
  return (
    standings.storeLabels === 'unknown' &&
    view.config.replication.maxReplicas >= 3 &&
    new Set(stores.map(({ machine }) => machine)).size >= 3 &&
    !stores.some(({ isDown }) => isDown)
  );
}
