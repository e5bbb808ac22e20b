/** Decides which nodes may leave at the same time, in a scale-in or in the rollback of a scale-out. */

import { groupBy } from '../../../base/collections/maps';
import type { Instance } from '../../../input/cluster/cluster';
import { isForTiflash } from '../../../model/description/classes';
import { domainOf, type Node } from '../../../model/description/nodes';
import type { Runbook } from '../runbook';

/**
 * Groups instances into waves that leave together. Stores share a wave only if they share a location, because PD
 * keeps a Region's copies in different locations.
 */
export function wavesOf(book: Runbook, instances: readonly Instance[]): (readonly Instance[])[] {
  const role = instances[0]?.role;
  if (book.cluster.isKubernetes || (role !== 'tikv' && role !== 'pd')) return [instances];
  const placeFor = role === 'tikv' ? separatingDomain(book) : undefined;
  const waves = groupBy(instances, (instance) => {
    const [node] = book.nodesOf([instance]);
    // Stores that are down or already leaving form the first wave, because later waves cannot rely on their copies.
    const isUp =
      !book.state.dead.has(instance.id) &&
      book.cluster.stores.every((store) => store.node !== node || store.state === 'Up');
    return isUp ? ((node && placeFor?.(node)) ?? instance.id) : '';
  });
  return [...waves].sort(([a], [b]) => Number(b === '') - Number(a === '')).map(([, wave]) => wave);
}

/**
 * Returns a function that gives a node's location on the coarsest level with enough locations for the copies of today
 * and of the wanted cluster. Returns undefined under custom placement rules.
 */
function separatingDomain({ sides: { today, wanted } }: Runbook): ((node: Node) => string) | undefined {
  const both = [today.description, wanted.description];
  const rules = both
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
  const { levels, nodes } = today.description;
  return levels
    .map(
      (_, depth) => (node: Node) =>
        `/${levels.slice(0, depth + 1).map((level) => domainOf(node, level)?.toLowerCase())}`,
    )
    .find((place) => new Set(nodes.filter(({ role }) => role === 'tikv').map(place)).size >= copies);
}
