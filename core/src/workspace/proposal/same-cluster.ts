/** Decides whether two sets of files are versions of one cluster. */

import { lineBreakOf } from '../../base/text/edit/edit';
import type { Cluster } from '../../input/cluster/cluster';
import { isSameObject } from '../kustomize/patches';
import { changesOf, type Proposal, textIn, withChanges } from './proposal';

/**
 * Returns true for two versions of one cluster. Two TiUP topologies must share a present or former node, or have the
 * same name. On Kubernetes, the kind, the name and any stated namespace must match.
 */
export function isSameCluster(before: Cluster, after: Cluster): boolean {
  if ((before.kubernetes ?? after.kubernetes) !== undefined) return isSameObject(before, after);
  if (shareNode(before, after)) return true;
  if (before.tiupName !== undefined && after.tiupName !== undefined)
    return before.tiupName === after.tiupName;
  // No machine has an address that ends in `.invalid`, so such a file cannot describe another running cluster. If it
  // names a former node, it belongs to that node's cluster.
  return !after.formerNodes?.length && after.instances.every(({ host }) => host?.value.endsWith('.invalid'));
}

function shareNode(one: Cluster, other: Cluster): boolean {
  const idsOf = ({ instances, formerNodes = [] }: Cluster) => [
    ...instances.map(({ id }) => id),
    ...formerNodes,
  ];
  const ids = new Set(idsOf(one));
  return idsOf(other).some((id) => ids.has(id));
}

/**
 * Writes the comment `# regionwise: formerly=NODE` into an edited topology that has none of today's nodes left. The file
 * then remains a version of today's cluster wherever it is saved. A file that holds JSON can take no comment.
 */
export function withFormerNode(proposal: Proposal): Proposal {
  const { cluster, today, files } = proposal;
  const [former] = today.cluster.instances;
  if (cluster.kubernetes !== undefined || former === undefined || shareNode(today.cluster, cluster))
    return proposal;
  const text = textIn(files, cluster.path);
  const from = /^\uFEFF?(?:# regionwise:.*\r?\n)*/.exec(text)?.[0].length ?? 0;
  const at = { block: { path: cluster.path, text, start: 0 }, from, to: from };
  const changes = changesOf(proposal, [
    { at, newText: `# regionwise: formerly=${former.id}${lineBreakOf(text)}` },
  ]);
  const marked = changes.ok ? withChanges(proposal, changes.result) : changes;
  return marked.ok ? marked.result : proposal;
}
