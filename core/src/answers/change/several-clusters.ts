/** Provides what a change needs if one database consists of several TidbClusters: their contexts, and an upgrade's order. */

import { groupBy } from '../../base/collections/maps';
import { type JsonObject, valueAt } from '../../base/text/json/value';
import type { Difference } from '../../model/difference/difference';
import { type KubernetesObjects, objectKey } from '../../model/difference/kubectl-objects';
import { type Manifest, type ManifestChange, manifestsOf } from '../../model/difference/manifests';
import type { ClusterAccess } from '../actions/action';
import { contextsOfManifests } from '../actions/pods';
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

/** Returns the variables for kubectl's contexts, also those of the objects that exist only during the change. */
export function contextsOf(difference: Difference): Pick<ClusterAccess, 'context' | 'contexts'> {
  const ofManifests = contextsOfManifests([difference.before, difference.after].flatMap(manifestsOf));
  if (ofManifests.contexts === undefined) return {};
  const contexts = new Map(ofManifests.contexts);
  // Interim Pods run beside those that they stand in for.
  for (const { move, object, ids } of interimsOf(difference))
    for (const one of [objectKey(object), ...ids])
      contexts.set(one, contexts.get(objectKey(move.object)) ?? '');
  return { ...ofManifests, contexts };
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
