/**
 * Implements `Deployer` with kubectl. Each step patches only its own fields, because `kubectl apply` of the whole file
 * would start all steps at once.
 */

import { groupBy } from '../../base/collections/maps';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import type { Json } from '../../base/text/json/value';
import { asObject, valueAt } from '../../base/text/json/value';
import { asScalar } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { findPath } from '../../input/formats/keys';
import type { Difference } from '../../model/difference/difference';
import { objectKey, withValueAt } from '../../model/difference/kubectl-objects';
import { fullPath, type Manifest, type ManifestChange, manifestsOf } from '../../model/difference/manifests';
import { podMovesOf } from '../../model/difference/pod-moves';
import type { Action, ClusterAccess, ClusterState } from '../actions/action';
import { inTurn, rolledInTurn, scaledInTurn } from '../actions/in-turn';
import {
  createObject,
  deleteClaims,
  deleteObject,
  deleteStatefulSet,
  type PodWorkload,
  patchObject,
  scalePods,
  showPods,
  showVolumes,
  waitUntilGone,
} from '../actions/kubectl';
import type { Deployer } from './deployer';
import { hasSeveralClusters, isComponent, runningComponents, upgradePatches } from './several-clusters';

/** Sets the field at `path` to `value`, or deletes it if `value` is null. An empty `path` means the whole object. */
type Patch = Pick<ManifestChange, 'manifest' | 'path' | 'value'>;

/** A set of Pods, with the Kubernetes object that defines it. */
export interface LocatedPodSet extends PodWorkload {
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

const metricsLost = tr('{object} is deleted. Its metrics are lost unless they are on a persistent volume.');

const noRollingUpdate = tr(
  'TiDB Operator does not restart these Pods for a new config, so this step does. With `configUpdateStrategy: RollingUpdate`, the operator would do it.',
);

function setsOf(object: Manifest): LocatedPodSet[] {
  return object.sets.map((set) => ({
    object,
    set,
    path: object.kind === 'tidbcluster' ? set.name.split('.').slice(1) : [],
  }));
}

/** Returns the sets of Pods that contain these instances. */
export function podSetsWith(cluster: Cluster, instances: readonly Instance[]): LocatedPodSet[] {
  const ids = new Set(instances.map(({ id }) => id));
  return manifestsOf(cluster)
    .flatMap(setsOf)
    .filter(({ set }) => set.instances.some((id) => ids.has(id)));
}

/** Returns the deployer for TiDB Operator. `state` returns the state after the steps written so far. */
export function kubectlDeployer(
  access: ClusterAccess,
  difference: Difference,
  state: () => ClusterState,
): Deployer {
  const { before, after, manifests } = difference;
  const wantedIds = new Set(after.instances.map(({ id }) => id));
  const isSeveral = hasSeveralClusters(difference);
  const scale = isSeveral ? scaledInTurn : scalePods;
  const create = (pods: LocatedPodSet) => {
    const action = createFirstPods(pods, manifests, state());
    return isSeveral ? inTurn(action) : action;
  };
  const versionChanges = manifests.filter(({ what }) => what === 'version');
  return {
    show: showPods(
      {
        ...access,
        podNamespaces: new Map(
          [...before.instances, ...after.instances].flatMap(({ id, namespace }) =>
            namespace ? [[id, namespace]] : [],
          ),
        ),
      },
      [...before.instances, ...after.instances].map(({ id }) => id),
    ),
    // A set in which all Pods are new is created, and any other set is only scaled.
    scaleOut: (instances) =>
      podSetsWith(after, instances).map((pods) =>
        pods.set.instances.every((id) => instances.some((added) => added.id === id))
          ? create(pods)
          : scale(pods, pods.set.instances.length),
      ),
    // The last TidbCluster shrinks first, as in the simulation.
    scaleIn: (instances) =>
      (isSeveral ? podSetsWith(before, instances).reverse() : podSetsWith(before, instances)).map((pods) =>
        scale(
          pods,
          pods.set.instances.filter(
            (id) => wantedIds.has(id) && instances.every((leaving) => leaving.id !== id),
          ).length,
        ),
      ),
    cleanUp: (instances) =>
      podSetsWith(before, instances).flatMap((pods) => cleanUpActions(pods, difference, state())),
    edit: ({ manifests: changes = [] }, restarted) => {
      const byHand = restartedByHand(after, changes, restarted);
      return isSeveral ? writeInTurn(changes, byHand, difference, state()) : writeActions(changes, byHand);
    },
    restartsOnEdit: (instance) => podSetsWith(after, [instance]).some(restartsOnConfig),
    upgrade: () =>
      isSeveral
        ? upgradePatches(versionChanges, state().objects).flatMap((patch) =>
            writeInTurn(patch, [], difference, state()),
          )
        : writeActions(versionChanges),
  };
}

/** Returns the actions of `writeActions` for several TidbClusters. Each waits for the Pods that it restarts. */
function writeInTurn(
  changes: readonly ManifestChange[],
  restarted: readonly LocatedPodSet[],
  difference: Difference,
  { objects }: ClusterState,
): Action[] {
  const pdMoves = podMovesOf(difference).filter(({ set, isReplaced }) => isReplaced && set.role === 'pd');
  const turns = [...groupBy(changes, ({ manifest }) => objectKey(manifest))].map(([key, ofObject]) => {
    const [{ manifest }] = ofObject;
    const restartsFor = (set: PodSet) => restartsOnConfig({ object: manifest, set, path: [] });
    const rolled = runningComponents(objects.get(key)).filter(
      (component) =>
        restarted.some(({ object, path }) => objectKey(object) === key && path[0] === component) ||
        ofObject.some(
          ({ what, path: [first = ''], sets }) =>
            (first === component || !isComponent(first)) &&
            (what === 'pods' || what === 'version' || (what === 'config' && sets.some(restartsFor))),
        ),
    );
    // A Pod of PD that must be replaced stays Pending until a later step, so its patch comes last and has no wait.
    const strandsPd = pdMoves.some((move) =>
      move.changes.some((one) => one.what === 'pods' && ofObject.includes(one)),
    );
    const actions = writeActions(ofObject, restarted).map((action) =>
      rolled.length === 0 ? action : strandsPd ? inTurn(action) : rolledInTurn(action, manifest, rolled),
    );
    return { strandsPd, actions };
  });
  return turns.sort((a, b) => Number(a.strandsPd) - Number(b.strandsPd)).flatMap(({ actions }) => actions);
}

/** Returns the sets that need an explicit restart. TiDB Operator restarts a Pod on any change but one of its configuration. */
function restartedByHand(
  cluster: Cluster,
  changes: readonly ManifestChange[],
  restarted: readonly Instance[],
): LocatedPodSet[] {
  return podSetsWith(cluster, restarted).filter((pods) => {
    const setChanges = changes.filter(({ sets }) => sets.includes(pods.set));
    return (
      setChanges.length > 0 && setChanges.every(({ what }) => what === 'config') && !restartsOnConfig(pods)
    );
  });
}

/** Returns the sentence that explains an explicit restart of a TidbCluster's Pods, if the step has one. */
export function restartReasons(
  cluster: Cluster,
  changes: readonly ManifestChange[],
  restarted: readonly Instance[],
): Message[] {
  return restartedByHand(cluster, changes, restarted).some(({ object }) => object.kind === 'tidbcluster')
    ? [message(noRollingUpdate)]
    : [];
}

/** Returns the changes that affect only this set of Pods, or that create or delete its whole object. */
function changesOf({ object, set }: LocatedPodSet, manifests: readonly ManifestChange[]): ManifestChange[] {
  return manifests.filter(
    ({ manifest, sets, path }) =>
      objectKey(manifest) === objectKey(object) &&
      (path.length === 0 || (sets.length === 1 && sets[0]?.name === set.name)),
  );
}

/**
 * Returns an action that creates a set's first Pods and applies all of the set's changes. If the action has to create
 * the whole object, the object's other sets start with no Pods.
 */
function createFirstPods(
  pods: LocatedPodSet,
  manifests: readonly ManifestChange[],
  { objects }: ClusterState,
): Action {
  const { object, path, set } = pods;
  const changes = changesOf(pods, manifests);
  const newObject = changes.find((change) => change.path.length === 0)?.value;
  const replicas = { manifest: object, path: [...path, 'replicas'], value: set.instances.length };
  const otherSets = setsOf(object).filter((other) => other.set !== set);
  const action =
    newObject === undefined || objects.has(objectKey(object))
      ? patchObject(object, patchOf([...changes.filter((change) => change.path.length > 0), replicas]))
      : createObject(
          object,
          asObject(
            otherSets.reduce(
              (json, other) => withValueAt(json, ['spec', ...other.path, 'replicas'], 0),
              newObject,
            ),
          ) ?? {},
        );
  return {
    ...action,
    undo: (before) => {
      const undo = action.undo(before);
      // An undo with `destroys` means that the action is irreversible. Any other undo first removes the Pods.
      return 'destroys' in undo ? undo : [scalePods(pods, 0), waitUntilGone(pods), ...undo];
    },
  };
}

/** Returns the actions that clean up after a set's Pods are deleted. An object is deleted only once it has no Pods. */
function cleanUpActions(
  pods: LocatedPodSet,
  { manifests, switchesTiflash }: Difference,
  { objects }: ClusterState,
): Action[] {
  const { object, path, set } = pods;
  // A change of the kind `set` belongs to a set of Pods that is being created or emptied.
  const changes = changesOf(pods, manifests).filter(({ what }) => what === 'set');
  const isObjectDeleted = changes.some((change) => change.path.length === 0);
  const isComponentRemoved = changes.some((change) => change.path.length === 1 && change.value === null);
  // Only a component of a TidbCluster has a path and a StatefulSet.
  const isStatefulSetObsolete =
    path.length > 0 && (isObjectDeleted || isComponentRemoved || (switchesTiflash && set.role === 'tiflash'));
  const hasNoPodsLeft = setsOf(object).every(
    (podSet) => !valueAt(objects.get(objectKey(object)), ['spec', ...podSet.path, 'replicas']),
  );
  return [
    ...(isObjectDeleted ? [] : writeActions(changes)),
    ...(isStatefulSetObsolete && !isObjectDeleted ? [deleteStatefulSet(pods, 'gone')] : []),
    // Delete TiFlash's volume claims. A later TiFlash would find the old store id on the volumes and refuse to start.
    ...(isStatefulSetObsolete && set.role === 'tiflash' ? [deleteClaims(pods), showVolumes(pods)] : []),
    ...(isObjectDeleted && hasNoPodsLeft ? [deleteObject(object)] : []),
  ];
}

/**
 * Returns true if a configuration change restarts the Pods. The default is false in a TidbCluster, and true in a
 * group object of TiDB Operator v2.
 */
function restartsOnConfig({ object, set }: LocatedPodSet): boolean {
  const text = (path: string) =>
    asScalar((findPath(set.pods, path) ?? findPath(set.spec, path))?.value)?.text;
  return object.kind === 'tidbcluster'
    ? text('configUpdateStrategy') === 'RollingUpdate'
    : text('updateStrategy.config') !== 'HotReload';
}

/** Returns one merge patch for changes of the same object. */
export function patchOf(patches: readonly Patch[]): Json {
  return patches.reduce<Json>((merged, patch) => withValueAt(merged, fullPath(patch), patch.value), {});
}

/** Returns one action for each changed object. The Pods in `restarted` are restarted explicitly by their object's patch. */
function writeActions(
  changes: readonly ManifestChange[],
  restarted: readonly LocatedPodSet[] = [],
): Action[] {
  return [...groupBy(changes, ({ manifest }) => objectKey(manifest))].map(
    ([key, changesOfObject]): Action => {
      const [{ manifest, path, value }] = changesOfObject;
      const markIrreversible = (action: Action, template: Template | undefined): Action =>
        template === undefined
          ? action
          : { ...action, undo: () => ({ destroys: message(template, { object: key }) }) };
      // The whole object is created or deleted. An object without sets of Pods is the monitoring.
      if (path.length === 0)
        return value === null
          ? markIrreversible(deleteObject(manifest), manifest.sets.length === 0 ? metricsLost : undefined)
          : createObject(manifest, asObject(value) ?? {});
      const restartedOfObject = restarted.filter(({ object }) => objectKey(object) === key);
      return markIrreversible(
        patchObject(manifest, patchOf(changesOfObject), restartedOfObject),
        irreversible.find(([applies]) => changesOfObject.some(applies))?.[1],
      );
    },
  );
}
