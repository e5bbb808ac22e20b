/**
 * Handles TiFlash replicas whose placement rule is unknown. Regionwise assumes that they are spread by PD's location
 * labels. The answers state this assumption, because TiDB spreads replicas only if the `SET TIFLASH REPLICA` statement
 * has `LOCATION LABELS`.
 */

import { groupBy } from '../../../base/collections/maps';
import { type Message, message } from '../../../base/messages/message';
import type { Cluster } from '../../../input/cluster/cluster';
import { messages } from '../messages';
import { domainOf, type Node } from '../nodes';
import { holdsRegions } from '../stores';
import { dumpedTiflashReplicaCounts, type TiflashSetting } from './replicas';

/**
 * The replica count that is assumed if no table has one. TiDB's documentation recommends two for a table that must
 * stay available.
 */
export const defaultTiflashReplicas = 2;

/**
 * Returns the fewest TiFlash replicas that a table with unknown location labels has. Such a table is the most likely to
 * have all its replicas in one failure domain. Tables with a single replica are ignored.
 *
 * Returns the default count if no table has replicas. Returns undefined if nothing has to be assumed, for example
 * because a dump has the TiFlash rules.
 */
export function unlabelledReplicas(cluster: Cluster, tables: readonly TiflashSetting[]): number | undefined {
  if (dumpedTiflashReplicaCounts(cluster)?.length) return undefined;
  if (tables.every(({ tiflash }) => tiflash === 0)) return defaultTiflashReplicas;
  return tables.reduce<number | undefined>(
    (lowest, { tiflash, tiflashLabels }) =>
      tiflash < 2 || tiflashLabels !== undefined ? lowest : Math.min(lowest ?? tiflash, tiflash),
    undefined,
  );
}

/**
 * Returns the assumption that replicas are spread, if it matters. It matters if the TiFlash stores are in several known
 * failure domains, and one domain has enough stores to hold all `replicas`.
 */
export function spreadAssumption(
  replicas: number | undefined,
  nodes: readonly Node[],
  levels: readonly string[],
): Message[] {
  if (replicas === undefined) return [];
  const stores = nodes.filter((node) => node.role === 'tiflash' && holdsRegions(node));
  const level = levels.find((key) => {
    const groups = groupBy(stores, (node) => domainOf(node, key)?.toLowerCase());
    return (
      groups.size > 1 &&
      !groups.has(undefined) &&
      [...groups.values()].some((domainStores) => domainStores.length >= replicas)
    );
  });
  return level === undefined ? [] : [message(messages.tiflashSpread, { level })];
}
