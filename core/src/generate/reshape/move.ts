/** The edit `move DOMAIN zone=Z`. A machine never changes its place, so like machines in Z replace those of the domain. */

import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import type { Proposal } from '../../workspace/proposal/proposal';
import { followingMove } from './leader-rules';
import { nodesIn, readPlace } from './locations';
import { adding, copiesOf, nodesOfDomain, removing } from './machines';
import { described, inTurn } from './steps';

const alreadyThere = tr('“{domain}” has no nodes outside {place}.');

export function move(proposal: Proposal, domain: string, placeText: string): Result<Proposal> {
  const nodes = nodesOfDomain(proposal, domain);
  if (!nodes.ok) return nodes;
  const place = readPlace(described(proposal), placeText);
  if (!place.ok) return place;
  const staying = new Set(nodesIn(described(proposal), place.result));
  const moved = nodes.result.filter((node) => !staying.has(node));
  if (moved.length === 0) return refused(alreadyThere, { domain, place: placeText });
  return inTurn(
    adding(copiesOf(proposal, moved, place.result)),
    removing(moved),
    followingMove(proposal),
  )(proposal);
}
