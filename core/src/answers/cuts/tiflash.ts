/**
 * Decides whether TiFlash answers the application's queries while links are cut. TiDB forwards nothing to TiFlash
 * (tikv/client-go, `getProxyStore`), and TiFlash asks a Region's leader before each read (TiDB documentation,
 * tiflash-overview). A node that fails either way counts as lost.
 */

import { remembered } from '../../base/collections/remembered';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import { holdsRegions } from '../../model/description/stores';
import { provenReach, type Reach } from '../../model/network/reach';
import type { Site } from '../../model/network/sites';
import type { AfterLoss } from '../conditions/breaches';
import { tiflashAfter, worstTiflash } from '../conditions/tiflash';

/** Returns TiFlash's state for the worst pair of a TiDB and a leader. `nodes` are all TiFlash nodes. */
export function tiflashBehindCuts(
  described: Description,
  nodes: readonly Node[],
  reach: Reach,
): AfterLoss['tiflash'] {
  if (nodes.length === 0 || reach.situation.cuts.length === 0) return 'serves';
  const stateIn = (one: Reach) =>
    worstTiflash(lostSets(one, nodes).map((lost) => tiflashAfter(described, nodes, lost, new Set(), [])));
  const isGuessed =
    reach.uncertainRoles.some((role) => role !== 'pd') ||
    [...locatedIn(reach).values()].some(reach.places.isUncertain);
  if (!isGuessed) return stateIn(reach);
  return stateIn(provenReach(reach)) === 'fails' ? 'fails' : 'unknown';
}

/** The TiFlash nodes as the network knows them, with their guessed locations. */
const locatedIn = remembered(
  ({ network }: Reach) =>
    new Map(network.facts.nodes.flatMap((node) => (node.role === 'tiflash' ? [[node.id, node]] : []))),
);

function lostSets(reach: Reach, nodes: readonly Node[]): Set<Node>[] {
  const { places, origins, tiflashLeaders } = reach;
  const placesOf = ({ id }: Node) => {
    const located = locatedIn(reach).get(id);
    return located === undefined || located.isDown ? [] : places.of(located);
  };
  const isReached = (node: Node, from: readonly Site[]) =>
    placesOf(node).some((own) => from.some((other) => places.reaches(own, other)));
  const compute = nodes.filter((node) => !holdsRegions(node));
  return origins
    .filter(({ isUsed }) => isUsed)
    .flatMap(({ place }) => {
      const usable = compute.filter((node) => isReached(node, [place]));
      // With S3, TiDB asks the Compute Nodes, and those ask the Write Nodes.
      const askers = compute.length > 0 ? usable.flatMap(placesOf) : [place];
      const serves = (node: Node, leader: Site) =>
        holdsRegions(node) ? isReached(node, askers) && isReached(node, [leader]) : usable.includes(node);
      return tiflashLeaders.map((leader) => new Set(nodes.filter((node) => !serves(node, leader))));
    });
}
