/** Names the zone of a store, for advice on where a new store must go. */

import { remembered } from '../../../base/collections/remembered';
import { isMachineLevel, isWithinZone } from '../../../input/cluster/level-names';
import type { Description } from '../describe';
import { domainOf, type Node } from '../nodes';

/** Returns the location label that divides the stores into zones, or else into racks. Undefined if PD knows neither. */
export const zoneLevelOf = remembered(
  ({ levels, nodes, hasUnnamedZones }: Description): string | undefined => {
    const stores = hasUnnamedZones ? [] : nodes.filter(({ role }) => role === 'tikv');
    const countOn = (level: string) => new Set(stores.flatMap((node) => domainOf(node, level) ?? [])).size;
    const dividing = levels.filter((level) => !isMachineLevel(level) && countOn(level) > 1);
    return dividing.findLast((level) => !isWithinZone(level)) ?? dividing[0];
  },
);

/** Returns the names of the zones of the TiKV stores among `nodes`, each once. */
export function zonesOf(described: Description, nodes: readonly Node[]): string[] {
  const level = zoneLevelOf(described);
  const stores = nodes.filter(({ role }) => role === 'tikv');
  return level === undefined
    ? []
    : [...new Set(stores.flatMap((node) => domainOf(node, level) ?? []))].sort();
}
