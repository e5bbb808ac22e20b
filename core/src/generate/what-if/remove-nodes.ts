/** The edits that take nodes out of a topology and its plan. */

import { morePods } from '../../answers/size/add-nodes';
import { rescaleObserved } from '../../answers/size/observed';
import { groupBy } from '../../base/collections/maps';
import { removeEntries } from '../../base/text/edit/remove-entries';
import type { Edit } from '../../base/text/tree/node';
import { asMap, asSequence, find, resolve } from '../../base/text/tree/walk';
import type { Instance } from '../../input/cluster/cluster';
import { describeCluster } from '../../model/description/describe';
import { type Draft, textIn } from './draft';

/** `ids` are nodes of one component. Undefined where the files do not list each of them by itself. */
export function removeNodes(draft: Draft, ids: ReadonlySet<string>): Edit[] | undefined {
  const { cluster, plan } = draft;
  const gone = cluster.instances.filter(({ id }) => ids.has(id));
  const edits = cluster.kubernetes === undefined ? removeServers(draft, gone) : removePods(draft, ids);
  if (edits.length === 0) return undefined;
  return [
    ...edits,
    ...removeHosts(draft, ids),
    ...rescaleObserved(describeCluster(cluster, plan), [gone], -1),
  ];
}

function removeServers({ cluster, files }: Draft, gone: readonly Instance[]): Edit[] {
  const list = asSequence(find(asMap(cluster.root), gone[0]?.section ?? '')?.value);
  const nodes = new Set(gone.map(({ node }) => resolve(node)));
  const items = list?.items.filter((item) => nodes.has(resolve(item))) ?? [];
  if (list === undefined || items.length !== gone.length) return [];
  return removeEntries(textIn(files, list.block.path), list, new Set(items));
}

function removePods({ cluster }: Draft, ids: ReadonlySet<string>): Edit[] {
  return (cluster.kubernetes?.podSets ?? []).flatMap((set) => {
    const fewer = set.instances.filter((id) => ids.has(id)).length;
    return fewer === 0 ? [] : morePods(cluster, set, -fewer);
  });
}

/** An entry for a machine on which nothing runs is an error of the plan. */
function removeHosts({ cluster, plan, files }: Draft, ids: ReadonlySet<string>): Edit[] {
  const hosts = asMap(find(plan?.root, 'hosts')?.value);
  if (hosts === undefined) return [];
  const machines = groupBy(cluster.instances, ({ host }) => host?.value);
  const empty = hosts.pairs.filter(({ key }) => machines.get(key.text)?.every(({ id }) => ids.has(id)));
  return removeEntries(textIn(files, hosts.block.path), hosts, new Set(empty));
}
