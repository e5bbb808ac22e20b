/** What is assumed about the spread of TiFlash replicas where no file gives their rule. */

import { groupBy } from '../../../base/collections/maps';
import { type Message, message } from '../../../base/messages/message';
import type { Cluster } from '../../../input/cluster/cluster';
import { messages } from '../messages';
import { domainOf, type Node } from '../nodes';
import { holdsRegions } from '../stores';
import { dumpedCounts, type TiflashSetting } from './replicas';

/** TiDB's documentation recommends two replicas for a table that must stay available. */
export const usualReplicas = 2;

/**
 * Returns the fewest replicas of a table whose labels no file gives, or undefined where there is no such table. Those replicas
 * are assumed to be spread by PD's location labels. TiDB does that only if the statement names them.
 */
export function unlabelledReplicas(cluster: Cluster, tables: readonly TiflashSetting[]): number | undefined {
  if (dumpedCounts(cluster)?.length) return undefined;
  if (tables.every(({ tiflash }) => tiflash === 0)) return usualReplicas;
  return tables.reduce<number | undefined>(
    (least, { tiflash, tiflashLabels }) =>
      tiflash < 2 || tiflashLabels !== undefined ? least : Math.min(least ?? tiflash, tiflash),
    undefined,
  );
}

/** States that assumption where it matters: one failure domain has enough TiFlash stores for all replicas of a Region. */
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
      groups.size > 1 && !groups.has(undefined) && [...groups.values()].some((own) => own.length >= replicas)
    );
  });
  return level === undefined ? [] : [message(messages.tiflashSpread, { level })];
}
