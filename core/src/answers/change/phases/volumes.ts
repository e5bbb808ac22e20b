/**
 * Grows volumes on Kubernetes. This phase comes early in a runbook, because TiDB Operator resizes no volume during a
 * scale-in (pingcap/tidb-operator#6035).
 */

import { roleName } from '../../../base/facts/roles';
import { message, tr } from '../../../base/messages/message';
import { type Json, valueAt } from '../../../base/text/json/value';
import { asSequence, find } from '../../../base/text/tree/walk';
import type { Cluster } from '../../../input/cluster/cluster';
import { withFigures } from '../../../model/description/with-stores';
import { objectKey } from '../../../model/difference/kubectl-objects';
import { objectsIn } from '../../../model/difference/manifests';
import { changesInPlace } from '../../../model/difference/pod-moves';
import { deleteStatefulSet, kubectl } from '../../actions/kubectl';
import { accessForObject } from '../../actions/pods';
import { growClaims } from '../../actions/volumes/claims';
import { outageNow } from '../../judge/outage-now';
import { type LocatedPodSet, podSetsWith } from '../kubectl';
import { allHealthy, type Phase, type StepKind } from '../runbook';

const growVolumesStep: StepKind = {
  title: tr('Grow the volumes of {role}'),
  before: [tr('The StorageClass has allowVolumeExpansion: true.'), tr('No scale-in or upgrade is running.')],
  waitFor: tr('Every volume claim shows the new capacity, and all Pods are ready.'),
  ifSkipped: tr('The disks stay small, and later steps may run out of space.'),
  undo: tr('A volume cannot shrink back to its old size.'),
  isFinal: true,
  bottleneck: tr('the storage provider'),
  minutes: 15,
};

const appendVolumesStep: StepKind = {
  ...growVolumesStep,
  title: tr('Add volumes to {role}'),
  before: [allHealthy, tr('The new volumes are at the end of the list.')],
  waitFor: tr('The operator has recreated the StatefulSet, and each Pod is ready with all its volumes.'),
  ifSkipped: tr('With the patch alone the operator fails, and stops working on the whole cluster.'),
  undo: tr('A volume cannot be taken out again once it holds data.'),
};

const whileDown = {
  claims: tr(
    'TiDB Operator waits for stores that are down before it resizes their volumes, so the commands also patch the claims.',
  ),
  pending: tr(
    'Every volume claim shows the new capacity, and all Pods are ready. If a claim stays at FileSystemResizePending, delete its Pod, but never the claim.',
  ),
  limit: tr('Once all stores are Up, the operator restarts the Pods one by one for the new limits.storage.'),
};

/** Returns the size of each volume of a TidbCluster's component, by the name of its claim template. */
function claimSizes(cluster: Cluster, { object, path, set }: LocatedPodSet): Map<string, Json | undefined> {
  const spec = valueAt(objectsIn(cluster).get(objectKey(object)), ['spec', ...path]);
  const listAt = (key: string): readonly Json[] => {
    const list = valueAt(spec, [key]);
    return Array.isArray(list) ? list : [];
  };
  return new Map([
    [set.role === 'pump' ? 'data' : set.role, valueAt(spec, ['requests', 'storage'])],
    ...listAt('storageClaims').map(
      (claim, index) => [`data${index}`, valueAt(claim, ['resources', 'requests', 'storage'])] as const,
    ),
    ...listAt('storageVolumes').map(
      (volume) => [`${set.role}-${valueAt(volume, ['name'])}`, valueAt(volume, ['storageSize'])] as const,
    ),
  ]);
}

function volumeCount({ set }: LocatedPodSet): number {
  return ['storageClaims', 'storageVolumes', 'volumes'].reduce(
    (sum, key) => sum + (asSequence(find(set.pods, key)?.value)?.items.length ?? 0),
    0,
  );
}

/** Adds a step for each set of Pods whose volumes grow, or that gets more volumes. */
export const volumesPhase: Phase = (runbook) => {
  const { before, after, kept } = runbook.difference;
  for (const pods of podSetsWith(after, kept)) {
    const manifests = changesInPlace(runbook.difference).filter(
      ({ what, sets }) => what === 'volumes' && sets.includes(pods.set),
    );
    const [oldPods] = podSetsWith(
      before,
      kept.filter(({ id }) => pods.set.instances.includes(id)),
    );
    if (manifests.length === 0 || oldPods === undefined) continue;
    const instances = before.instances.filter(({ id }) => oldPods.set.instances.includes(id));
    const addsVolumes = volumeCount(pods) > volumeCount(oldPods);
    // `limits.storage` is TiKV's capacity. TiKV reads it only when it starts, so a change needs a restart.
    const changesLimit = manifests.some(({ path }) => path.includes('limits'));
    // The operator restarts no Pod while stores are down, so during an outage that restart waits by itself.
    const isOutage = outageNow(runbook.sides.today.described) !== undefined;
    const restarts = addsVolumes || (changesLimit && !isOutage);
    const isDown = !restarts && (isOutage || instances.some(({ id }) => runbook.state.dead.has(id)));
    // Operator v2 updates the instances that are down first, and resizes their volumes by itself.
    const oldSizes = claimSizes(before, oldPods);
    const claimPatches = [...(isDown && pods.path.length > 0 ? claimSizes(after, pods) : [])].flatMap(
      ([template, size]) =>
        size === undefined || size === oldSizes.get(template)
          ? []
          : growClaims(oldPods.set.instances, template, `${size}`),
    );
    const wantedBytes =
      runbook.sides.wanted.described.stores.find(({ node }) => pods.set.instances.includes(node.id))?.store
        .capacityBytes ?? 0;
    // Enlarge the stores of these Pods in the runbook's description of the cluster.
    runbook.described = withFigures(runbook.described, ({ node, store }) => {
      const addedBytes = oldPods.set.instances.includes(node.id)
        ? Math.max(0, wantedBytes - store.capacityBytes)
        : 0;
      return {
        capacityBytes: store.capacityBytes + addedBytes,
        availableBytes: store.availableBytes + addedBytes,
      };
    });
    // The volume claims of a StatefulSet cannot change, so the StatefulSet is deleted and TiDB Operator creates it
    // anew. Its Pods keep running, and are then restarted one by one. An empty `pods.path` means a group of Operator
    // v2, which has no StatefulSet.
    const statefulSetDeletion = addsVolumes && pods.path.length > 0 ? [deleteStatefulSet(pods, 'kept')] : [];
    runbook.add({
      kind: {
        ...(statefulSetDeletion.length > 0 ? appendVolumesStep : growVolumesStep),
        ...(isDown && { waitFor: whileDown.pending }),
        ...(isDown && changesLimit && { effect: whileDown.limit }),
      },
      before: claimPatches.length > 0 ? [message(whileDown.claims)] : [],
      args: { role: roleName(pods.set.role) },
      commands: [
        ...runbook.deployer.edit({ manifests }, []),
        ...statefulSetDeletion,
        ...claimPatches,
        kubectl(accessForObject(runbook.commandTarget, pods.object), 'get', 'pvc'),
      ],
      operations: [runbook.configureOperation('set'), ...runbook.restart(restarts ? instances : [])],
      at: manifests.map(({ at }) => at),
    });
  }
};
