/** Provides what a change needs if one database consists of several TidbClusters: their contexts, and an upgrade's order. */

import { groupBy } from '../../base/collections/maps';
import { type JsonObject, valueAt } from '../../base/text/json/value';
import { mapAt, textAt } from '../../base/text/tree/walk';
import { spansKubernetesClusters } from '../../input/cluster/across-kubernetes';
import type { Difference } from '../../model/difference/difference';
import { type KubernetesObjects, objectKey } from '../../model/difference/kubectl-objects';
import { type Manifest, type ManifestChange, manifestsOf } from '../../model/difference/manifests';
import type { ClusterAccess } from '../actions/action';
import { variableName } from '../actions/shell';
import { interimsOf } from './moving-pods/interim';

/** The components in the order of an upgrade. Source: docs of TiDB Operator, deploy-tidb-cluster-across-multiple-kubernetes. */
const upgradeOrder = ['pd', 'tiproxy', 'tiflash', 'tikv', 'pump', 'tidb', 'ticdc'];

function tidbClustersOf({ before, after }: Difference): Manifest[] {
  return [before, after].flatMap(manifestsOf).filter(({ kind }) => kind === 'tidbcluster');
}

export function hasSeveralClusters(difference: Difference): boolean {
  return new Set(tidbClustersOf(difference).map(objectKey)).size > 1;
}

/** Returns true if a field of a TidbCluster's `spec` is a component, and not a setting for all of them. */
export function isComponent(key: string): boolean {
  return upgradeOrder.includes(key);
}

/** Returns the keys of a TidbCluster's components that have Pods, in the order of an upgrade. */
export function runningComponents(object: JsonObject | undefined): string[] {
  return upgradeOrder.filter((key) => Number(valueAt(object, ['spec', key, 'replicas'])) > 0);
}

/**
 * Returns the variables for kubectl's contexts, if the objects may be in different Kubernetes clusters. No manifest
 * names its context, and Kubernetes clusters can share a `clusterDomain`, so each object gets its own variable.
 */
export function contextsOf(difference: Difference): Pick<ClusterAccess, 'context' | 'contexts'> {
  const { before, after } = difference;
  const tidbClusters = tidbClustersOf(difference);
  const domains = new Set(
    tidbClusters.flatMap(({ root }) => textAt(mapAt(root, 'spec'), 'clusterDomain') || []),
  );
  const isSpread = domains.size > 1 || tidbClusters.some(spansKubernetesClusters);
  if (!isSpread || !hasSeveralClusters(difference)) return {};
  const contexts = new Map<string, string>();
  for (const manifest of [before, after].flatMap(manifestsOf)) {
    const key = objectKey(manifest);
    const stem = variableName(`context ${key.replace(/^tidbcluster /, '')}`);
    let variable = stem;
    for (let n = 2; [...contexts.values()].includes(variable); n++) variable = `${stem}_${n}`;
    variable = contexts.get(key) ?? variable;
    for (const one of [key, ...manifest.sets.flatMap(({ instances }) => instances)])
      contexts.set(one, variable);
  }
  // Interim Pods run beside those that they stand in for.
  for (const { move, object, ids } of interimsOf(difference))
    for (const one of [objectKey(object), ...ids])
      contexts.set(one, contexts.get(objectKey(move.object)) ?? '');
  // The first object is today's base, whose namespace is also the default.
  const [context] = contexts.values();
  return context === undefined ? {} : { context, contexts };
}

/**
 * Divides the changes of versions into patches, so that one component is upgraded in all TidbClusters before the next.
 * `spec.version` would upgrade all components at once, so each first gets a version of its own. An object's last patch
 * sets `spec.version`, and removes those versions again.
 */
export function upgradePatches(
  changes: readonly ManifestChange[],
  objects: KubernetesObjects,
): ManifestChange[][] {
  const patches = [...groupBy(changes, ({ manifest }) => objectKey(manifest))].flatMap(([key, ofObject]) => {
    const object = objects.get(key);
    const shared = ofObject.find(({ path }) => path.join() === 'version');
    const ownChanges = (component: string) => ofObject.filter(({ path }) => path[0] === component);
    const followsShared = (component: string) => {
      const own = ownChanges(component).find(({ path }) => path[1] === 'version');
      return shared !== undefined && !(own ? own.value : valueAt(object, ['spec', component, 'version']));
    };
    const upgraded = runningComponents(object).filter(
      (one) => followsShared(one) || ownChanges(one).length > 0,
    );
    const early = upgraded.slice(0, -1);
    const pin = (component: string): ManifestChange[] =>
      shared && followsShared(component) ? [{ ...shared, path: [component, 'version'] }] : [];
    const last = [
      ...ofObject.filter(({ path }) => !early.includes(path[0] ?? '')),
      ...early.flatMap(pin).map((one) => ({ ...one, value: null })),
    ];
    return [
      ...early.map((component) => ({ component, patch: [...ownChanges(component), ...pin(component)] })),
      { component: upgraded.at(-1) ?? '', patch: last },
    ];
  });
  const rank = ({ component }: { component: string }) => upgradeOrder.indexOf(component);
  return patches.sort((a, b) => rank(a) - rank(b)).map(({ patch }) => patch);
}
