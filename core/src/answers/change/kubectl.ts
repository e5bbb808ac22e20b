/**
 * Implements `Deployer` with kubectl. Each step patches only its own fields, because `kubectl apply` of the whole
 * file would start all steps at once.
 */

import { groupBy } from '../../base/collections/maps';
import { message, type Template, tr } from '../../base/messages/message';
import type { Json } from '../../base/text/json/value';
import { asObject, valueAt } from '../../base/text/json/value';
import { asScalar } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { findPath } from '../../input/formats/keys';
import type { Access, Action, ClusterState } from '../actions/action';
import {
  createObject,
  deleteClaims,
  deleteObject,
  deleteStatefulSet,
  patchObject,
  scalePods,
  showPods,
  type Workload,
  waitUntilGone,
} from '../actions/kubectl';
import { objectKey, withValue } from '../actions/kubectl-objects';
import type { Deployer } from './deployer';
import type { Difference } from './difference/difference';
import { fullPath, type Manifest, type ManifestChange, manifestsOf } from './difference/manifests';

type Patch = Pick<ManifestChange, 'manifest' | 'path' | 'value'>;

export interface Pods extends Workload {
  readonly object: Manifest;
  readonly set: PodSet;
}

/** The changes that no patch can undo, each with its explanation. */
const irreversible: readonly (readonly [(change: ManifestChange) => boolean, Template])[] = [
  [
    ({ what, path }) => what === 'volumes' && !path.includes('limits'),
    tr('The volumes of {object} cannot shrink or be taken out again.'),
  ],
  [
    ({ what, path }) => what === 'version' && !path.includes('baseImage'),
    tr('{object} cannot go back to its old version.'),
  ],
  [({ path }) => path[0] === 'bootstrapSQL', tr('bootstrapSQL cannot be added to {object} again.')],
];

const monitorData = tr('{object} is deleted. Its metrics are lost unless they are on a persistent volume.');

function setsOf(object: Manifest): Pods[] {
  return object.sets.map((set) => ({
    object,
    set,
    path: object.kind === 'tidbcluster' ? set.name.split('.').slice(1) : [],
  }));
}

/** Returns the sets of Pods that contain these instances. */
export function podsOf(cluster: Cluster, instances: readonly Instance[]): Pods[] {
  const ids = new Set(instances.map(({ id }) => id));
  return manifestsOf(cluster)
    .flatMap(setsOf)
    .filter(({ set }) => set.instances.some((id) => ids.has(id)));
}

/** Returns the deployer for TiDB Operator. `state` returns the state after the steps written so far. */
export function kubectlDeployer(access: Access, difference: Difference, state: () => ClusterState): Deployer {
  const { before, after, manifests } = difference;
  const wanted = new Set(after.instances.map(({ id }) => id));
  return {
    show: showPods({
      ...access,
      podNamespaces: new Map(
        [...before.instances, ...after.instances].flatMap(({ id, namespace }) =>
          namespace ? [[id, namespace]] : [],
        ),
      ),
    }),
    scaleOut: (instances) =>
      podsOf(after, instances).map((pods) =>
        pods.set.instances.every((id) => instances.some((one) => one.id === id))
          ? firstPods(pods, manifests, state())
          : scalePods(pods, pods.set.instances.length),
      ),
    scaleIn: (instances) =>
      podsOf(before, instances).map((pods) =>
        scalePods(
          pods,
          pods.set.instances.filter((id) => wanted.has(id) && instances.every((one) => one.id !== id)).length,
        ),
      ),
    cleanUp: (instances) => podsOf(before, instances).flatMap((pods) => afterPods(pods, difference, state())),
    edit: ({ manifests: changes = [] }, restarted) => {
      // Only a configuration change may need an explicit restart. The operator restarts a Pod on any other change.
      const isStale = (pods: Pods) => {
        const own = changes.filter(({ sets }) => sets.includes(pods.set));
        return own.length > 0 && own.every(({ what }) => what === 'config') && !restartsOnConfig(pods);
      };
      return write(changes, podsOf(after, restarted).filter(isStale));
    },
    restartsOnEdit: (instance) => podsOf(after, [instance]).some(restartsOnConfig),
    upgrade: () => write(manifests.filter(({ what }) => what === 'version')),
  };
}

/** Returns the changes that affect only this set of Pods, or that create or delete its whole object. */
function changesOf({ object, set }: Pods, manifests: readonly ManifestChange[]): ManifestChange[] {
  return manifests.filter(
    ({ manifest, sets, path }) =>
      objectKey(manifest) === objectKey(object) &&
      (path.length === 0 || (sets.length === 1 && sets[0]?.name === set.name)),
  );
}

/** Returns an action that creates a set's first Pods with all new values. Other sets of a new object start with no Pods. */
function firstPods(pods: Pods, manifests: readonly ManifestChange[], { objects }: ClusterState): Action {
  const { object, path, set } = pods;
  const changes = changesOf(pods, manifests);
  const whole = changes.find((one) => one.path.length === 0)?.value;
  const replicas = { manifest: object, path: [...path, 'replicas'], value: set.instances.length };
  const others = setsOf(object).filter((one) => one.set !== set);
  const action =
    whole === undefined || objects.has(objectKey(object))
      ? patchObject(object, patchOf([...changes.filter((one) => one.path.length > 0), replicas]))
      : createObject(
          object,
          asObject(
            others.reduce((all, one) => withValue(all, ['spec', ...one.path, 'replicas'], 0), whole),
          ) ?? {},
        );
  return {
    ...action,
    undo: (before) => {
      const undo = action.undo(before);
      return 'destroys' in undo ? undo : [scalePods(pods, 0), waitUntilGone(pods), ...undo];
    },
  };
}

/** Returns the clean-up actions for after the Pods of a set are deleted. An object is deleted with its last Pods. */
function afterPods(
  pods: Pods,
  { manifests, switchesTiflash }: Difference,
  { objects }: ClusterState,
): Action[] {
  const { object, path, set } = pods;
  const changes = changesOf(pods, manifests).filter(({ what }) => what === 'set');
  const isDeleted = changes.some((one) => one.path.length === 0);
  const isRemoved = changes.some((one) => one.path.length === 1 && one.value === null);
  const isEmptied =
    path.length > 0 && (isDeleted || isRemoved || (switchesTiflash && set.role === 'tiflash'));
  const isLast = setsOf(object).every(
    (one) => !valueAt(objects.get(objectKey(object)), ['spec', ...one.path, 'replicas']),
  );
  return [
    ...(isDeleted ? [] : write(changes)),
    ...(isEmptied && !isDeleted ? [deleteStatefulSet(pods, 'gone')] : []),
    // A later TiFlash would find the old store id on the volumes and refuse to start.
    ...(isEmptied && set.role === 'tiflash' ? [deleteClaims(pods)] : []),
    ...(isDeleted && isLast ? [deleteObject(object)] : []),
  ];
}

/** Returns true if a configuration change restarts the Pods. The default is false in a TidbCluster and true in a group. */
function restartsOnConfig({ object, set }: Pods): boolean {
  const text = (path: string) =>
    asScalar((findPath(set.pods, path) ?? findPath(set.spec, path))?.value)?.text;
  return object.kind === 'tidbcluster'
    ? text('configUpdateStrategy') === 'RollingUpdate'
    : text('updateStrategy.config') !== 'HotReload';
}

function patchOf(patches: readonly Patch[]): Json {
  return patches.reduce<Json>((all, one) => withValue(all, fullPath(one), one.value), {});
}

/** Returns one action for each changed object. */
function write(changes: readonly ManifestChange[], restarted: readonly Pods[] = []): Action[] {
  return [...groupBy(changes, ({ manifest }) => objectKey(manifest))].map(([key, own]): Action => {
    const [{ manifest, path, value }] = own;
    const destroying = (action: Action, template: Template | undefined): Action =>
      template === undefined
        ? action
        : { ...action, undo: () => ({ destroys: message(template, { object: key }) }) };
    if (path.length === 0)
      return value === null
        ? destroying(deleteObject(manifest), manifest.sets.length === 0 ? monitorData : undefined)
        : createObject(manifest, asObject(value) ?? {});
    const stale = restarted.filter(({ object }) => objectKey(object) === key);
    return destroying(
      patchObject(manifest, patchOf(own), stale),
      irreversible.find(([applies]) => own.some(applies))?.[1],
    );
  });
}
