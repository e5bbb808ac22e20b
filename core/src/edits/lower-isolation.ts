/** Lowers an `isolation-level` that has fewer failure domains than there are replicas. The fix and the edits share it. */

import type { Edit } from '../base/findings/finding';
import { isMachineLevel } from '../input/cluster/level-names';
import type { Description } from '../model/description/describe';
import { nodesByDomain } from '../model/description/failures/levels';
import { setReplication } from './set-replication';

/** Returns the number of TiKV's failure domains on a level. Pods of unknown Nodes count as one machine each. */
function domainCount({ nodes, levels }: Description, index: number): number {
  const stores = nodes.filter(({ role }) => role === 'tikv');
  const known = nodesByDomain(levels.slice(0, index + 1), stores).length;
  return known === 0 && isMachineLevel(levels[index] ?? '') ? stores.length : known;
}

/**
 * Returns the highest level, from `from` downwards, that has a domain for each of `copies` copies. Returns '' if there
 * is none, which is how PD writes that it isolates by no level.
 */
export function fittingIsolation(described: Description, from: string, copies: number): string {
  const start = described.levels.indexOf(from);
  // Nothing is known of a level without values, so it is left as it is.
  if (start < 0 || domainCount(described, start) === 0) return from;
  return described.levels.find((_, index) => index >= start && domainCount(described, index) >= copies) ?? '';
}

/** Returns the level that fits the cluster's replicas, with the edits that set it. There are none if the present one fits. */
export function loweredIsolation(described: Description): { level: string; edits: readonly Edit[] } {
  const { cluster } = described.demand.subject;
  const { isolationLevel, maxReplicas } = cluster.replication;
  const level = fittingIsolation(described, isolationLevel.value, maxReplicas.value);
  return {
    level,
    edits: level === isolationLevel.value ? [] : setReplication(cluster, 'isolation-level', level),
  };
}
