/** Makes the assumption on how TiFlash replicas are spread if no file gives their rule. */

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
 * Returns the lowest replica count among the tables whose labels no file gives, or undefined if there is no such
 * table. Their replicas are assumed to be spread by PD's location labels, which TiDB does only if the statement names
 * the labels.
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

/**
 * Returns the assumption that replicas are spread, if it matters: one failure domain has enough TiFlash stores for
 * all replicas.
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
      groups.size > 1 && !groups.has(undefined) && [...groups.values()].some((own) => own.length >= replicas)
    );
  });
  return level === undefined ? [] : [message(messages.tiflashSpread, { level })];
}
