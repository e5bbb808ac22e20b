/** The edit `remove DOMAIN`: the nodes of a failure domain leave the cluster. */

import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import type { Proposal } from '../../workspace/proposal/proposal';
import { nodesOfDomain, removing } from './machines';

const noNodes = tr('“{domain}” has no nodes.');

export function remove(proposal: Proposal, domain: string): Result<Proposal> {
  const nodes = nodesOfDomain(proposal, domain);
  if (!nodes.ok) return nodes;
  return nodes.result.length === 0 ? refused(noNodes, { domain }) : removing(nodes.result)(proposal);
}
