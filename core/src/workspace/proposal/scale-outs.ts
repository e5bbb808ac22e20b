/** Joins several scale-out files of one topology, such as one for each zone, into one proposal. */

import { groupBy } from '../../base/collections/maps';
import type { Cluster } from '../../input/cluster/cluster';
import { baseOf } from '../../input/cluster/described-in';
import { planPath } from '../../input/formats/plan/edit';
import type { ReadFile } from '../files';
import { scenarioTargets } from '../scenario-targets';
import { hasNode } from './drifted-nodes';

/**
 * Returns the clusters with the requested scale-out files of each topology as one cluster. Files that add the same
 * node or have their own plan are alternatives, and stay apart. So do all of them if `chosen` is the path of one.
 */
export function withScaleOutsJoined(
  clusters: readonly Cluster[],
  files: readonly ReadFile[],
  chosen: string | undefined,
): readonly Cluster[] {
  const scaleOuts = clusters.filter(({ kind, fragment }) => kind === 'tiup-scale-out' && !fragment);
  if (scaleOuts.length < 2) return clusters;
  const fileAt = (path: string) => files.find(({ parsed }) => parsed.path === path);
  const targets = scenarioTargets(
    files.flatMap(({ read }) => read.scenario ?? []),
    clusters,
  ).map(({ target }) => target);
  const requested = scaleOuts.filter((one) => !fileAt(one.path)?.companion && !targets.includes(one));
  const replacements = new Map<Cluster, Cluster[]>();
  for (const [base, ofBase] of groupBy(requested, (one) => baseOf(one, clusters))) {
    if (base === undefined) continue;
    const addedBy = ({ instances }: Cluster) => instances.slice(base.instances.length);
    // A file whose nodes are all in the topology has been carried out.
    const pending = ofBase.filter((one) => addedBy(one).some((node) => !hasNode(base, node)));
    const added = pending.flatMap(addedBy);
    const [first, ...others] = pending;
    const staysApart =
      new Set(added.map(({ id }) => id)).size < added.length ||
      pending.some(({ path }) => path === chosen || fileAt(planPath(path)));
    if (first === undefined || others.length === 0 || staysApart) continue;
    const parts = others.map(({ path, scaleOutRoot }) => ({ path, root: scaleOutRoot }));
    const sections = pending.flatMap((one) => one.sections);
    replacements.set(first, [{ ...first, instances: [...base.instances, ...added], sections, parts }]);
    for (const other of others) replacements.set(other, []);
  }
  return clusters.flatMap((cluster) => replacements.get(cluster) ?? cluster);
}
