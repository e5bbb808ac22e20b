/** Calculates how many machines of each role the sites of a layout need. */

import { sum } from '../../../base/collections/sum';
import type { Node } from '../../../model/description/nodes';
import { evenShare } from '../../new/layout';
import { defaultCopies } from '../../new/wishes';
import { machinesOf, nodesIn } from '../locations';
import type { LayoutSite } from './sites';

/** The roles that a layout counts. TiKV comes first, because its machines are the hardest to replace. */
export const countedRoles = ['tikv', 'pd', 'tidb'] as const;
export type CountedRole = (typeof countedRoles)[number];

/** A site with the nodes that are known to be there. */
export interface SettledSite extends LayoutSite {
  readonly nodes: readonly Node[];
}

/** Today's nodes, by where they are. */
export interface SiteCensus {
  readonly sites: readonly SettledSite[];
  /** The nodes in places that the layout gives up. */
  readonly outside: readonly Node[];
  /** The nodes whose place is unknown, or only guessed. */
  readonly unplaced: readonly Node[];
}

/** Returns the nodes of a role, grouped by machine. */
export function machinesWith(nodes: readonly Node[], role: CountedRole): [Node, ...Node[]][] {
  return machinesOf(nodes.filter((node) => node.role === role));
}

/** Returns the machines of a role that each site should have. A copy keeps as many machines as it has today. */
export function wantedCounts(
  { sites, outside, unplaced }: SiteCensus,
  role: CountedRole,
  oldCopies: number,
  copies: number,
): number[] {
  const total = machinesWith([...sites.flatMap(({ nodes }) => nodes), ...outside, ...unplaced], role).length;
  const presentIn = ({ nodes }: SettledSite) => machinesWith(nodes, role).length;
  const isInPlace =
    copies === oldCopies &&
    machinesWith(outside, 'tikv').length === 0 &&
    sites.every(({ nodes }) => machinesWith(nodes, 'tikv').length > 0);
  // The remainder of a division goes to the near sites that have the most already.
  const fullestFirst = sites.toSorted(
    (a, b) => Number(a.isFar) - Number(b.isFar) || presentIn(b) - presentIn(a),
  );
  return sites.map((site) => {
    const evenPart = (count: number) => evenShare(count, sites.length, fullestFirst.indexOf(site));
    if (role === 'pd')
      return sites.some(({ isFar }) => isFar)
        ? site.share
        : evenPart(Math.max(defaultCopies, total - 1 + (total % 2)));
    const staying = isInPlace || site.isNamed ? presentIn(site) : 0;
    // A cluster for TiKV's own API has no TiDB.
    if (role === 'tidb') return total && Math.max(1, evenPart(total), staying);
    const perCopy = isInPlace ? 1 : Math.ceil(total / Math.max(oldCopies, defaultCopies));
    return Math.max(
      staying,
      Math.ceil((perCopy * copies * site.share) / sum(sites.map(({ share }) => share))),
    );
  });
}

/** Returns the new machines of a role that each site needs. A machine of unknown place fills one vacancy. */
export function vacancies(
  { sites, unplaced }: SiteCensus,
  role: CountedRole,
  wanted: readonly number[],
): number[] {
  const tallies = sites.map((site, index) => ({
    site,
    wanted: wanted[index] ?? 0,
    filled: machinesWith(site.nodes, role).length,
  }));
  for (const nodes of machinesWith(unplaced, role)) {
    // The machine is most likely where its subnet suggests, and least likely in a site without any known machine.
    const likelihood = (site: SettledSite) =>
      nodesIn({ nodes }, site.place).length > 0 ? 2 : Math.sign(site.nodes.length);
    const [best] = tallies
      // The rule for the far copy needs a store with that label.
      .filter(
        ({ site, wanted, filled }) => filled < wanted && !(site.isFar && role === 'tikv' && filled === 0),
      )
      .sort((a, b) => likelihood(b.site) - likelihood(a.site) || a.filled - b.filled);
    if (best) best.filled++;
  }
  return tallies.map(({ wanted, filled }) => Math.max(0, wanted - filled));
}
