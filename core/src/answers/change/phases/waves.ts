/** Decides which nodes may leave at the same time, in a scale-in or in the rollback of a scale-out. */

import { groupBy } from '../../../base/collections/maps';
import type { Instance } from '../../../input/cluster/cluster';
import { isForTiflash } from '../../../model/description/classes';
import { domainOf, type Node } from '../../../model/description/nodes';
import type { Runbook } from '../runbook';
import { isReplacement, storesWithSuccessor } from './drain';

/**
 * Groups instances into waves that leave together. PD members leave one by one. TiKV stores leave together if they
 * are replaced, or if their zone has no successor. Other TiKV stores share a wave only if they share a location, because
 * PD keeps a Region's copies in different locations. Other roles and Pods form a single wave.
 */
export function wavesOf(runbook: Runbook, instances: readonly Instance[]): (readonly Instance[])[] {
  const role = instances[0]?.role;
  if (runbook.described.isKubernetes || (role !== 'tikv' && role !== 'pd')) return [instances];
  const locationOf = role === 'tikv' ? separatingLocationOf(runbook) : undefined;
  const isOneWave =
    role === 'tikv' && (isReplacement(runbook, instances) || lackSuccessor(runbook, instances));
  const waves = groupBy(instances, (instance) => {
    // Stores that are down or already leaving go first, because later waves cannot rely on their copies. Their wave has
    // the key ''.
    if (!isUp(runbook, instance)) return '';
    if (isOneWave) return 'all';
    const [node] = runbook.nodesOf([instance]);
    return (node && locationOf?.(node)) ?? instance.id;
  });
  return [...waves].sort(([a], [b]) => Number(b === '') - Number(a === '')).map(([, wave]) => wave);
}

/** Returns true unless an instance is down or already leaving. */
export function isUp({ state: { dead, described } }: Runbook, { id }: Instance): boolean {
  return !dead.has(id) && described.stores.every(({ node, state }) => state === 'Up' || node.id !== id);
}

/** Returns true for deployed stores whose copies PD would rather move among them than to the stores that stay. */
function lackSuccessor(runbook: Runbook, instances: readonly Instance[]): boolean {
  return (
    runbook.presentInstances(instances).length > 0 && storesWithSuccessor(runbook, instances).length === 0
  );
}

/**
 * Finds the coarsest level that has a separate location for each copy, with the larger of today's and the wanted number
 * of copies. Returns a function that gives a node's location on that level. Returns undefined if there is no such
 * level, or under custom placement rules.
 */
function separatingLocationOf({ sides: { today, wanted } }: Runbook): ((node: Node) => string) | undefined {
  const descriptions = [today.described, wanted.described];
  const rules = descriptions
    .flatMap(({ classes }) => classes.flatMap((one) => one.rules))
    .filter((rule) => !isForTiflash(rule));
  if (
    rules.some(
      ({ groupId, id, labelConstraints }) =>
        groupId !== 'pd' || id !== 'default' || labelConstraints.length > 0,
    )
  )
    return undefined;
  const copies = Math.max(...rules.map(({ count }) => count));
  const { levels, nodes } = today.described;
  return levels
    .map(
      (_, depth) => (node: Node) =>
        `/${levels.slice(0, depth + 1).map((level) => domainOf(node, level)?.toLowerCase())}`,
    )
    .find(
      (locationOf) => new Set(nodes.filter(({ role }) => role === 'tikv').map(locationOf)).size >= copies,
    );
}
