/** The edit `move DOMAIN zone=Z`. A machine never changes its place, so like machines in Z replace those of the domain. */

import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { isWithinZone } from '../../input/cluster/level-names';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { followingMove } from './leader-rules';
import { type EditLocation, locationOf, machinesOf, nodesIn, placeLevelsOf, readPlace } from './locations';
import { adding, copiesOf, nodesOfDomain, removing } from './machines';
import { inTurn } from './steps';

const alreadyThere = tr('“{domain}” has no nodes outside {place}.');

export function move(proposal: Proposal, domain: string, placeText: string): Result<Proposal> {
  const nodes = nodesOfDomain(proposal, domain);
  if (!nodes.ok) return nodes;
  const place = readPlace(descriptionOf(proposal), placeText);
  if (!place.ok) return place;
  const staying = new Set(nodesIn(descriptionOf(proposal), place.result));
  const moved = nodes.result.filter((node) => !staying.has(node));
  if (moved.length === 0) return refused(alreadyThere, { domain, place: placeText });
  return inTurn(
    adding(
      machinesOf(moved).flatMap((machine) =>
        copiesOf(proposal, machine, destinationOf(descriptionOf(proposal), machine[0], place.result)),
      ),
    ),
    removing(moved),
    followingMove(proposal),
  )(proposal);
}

/** Returns where a node goes. A rack without a zone is in the node's own zone, unless just one zone has that rack. */
function destinationOf(described: Description, node: Node, place: EditLocation): EditLocation {
  const levels = placeLevelsOf(described);
  const coarser = levels.slice(
    0,
    levels.findIndex((level) => level in place),
  );
  const zones = new Set(nodesIn(described, place).map((one) => JSON.stringify(locationOf(one, coarser))));
  return Object.keys(place).every(isWithinZone) && zones.size !== 1
    ? { ...locationOf(node, coarser), ...place }
    : place;
}
