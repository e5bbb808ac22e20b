/**
 * Grows volumes on Kubernetes. This phase comes early in a runbook, because TiDB Operator resizes no volume during a
 * scale-in (pingcap/tidb-operator#6035).
 */

import { roleName } from '../../../base/facts/roles';
import { tr } from '../../../base/messages/message';
import { asSequence, find } from '../../../base/text/tree/walk';
import { withFigures } from '../../../model/description/with-stores';
import { changesInPlace } from '../../../model/difference/pod-moves';
import { deleteStatefulSet, kubectl } from '../../actions/kubectl';
import { accessForObject } from '../../actions/pods';
import { type LocatedPodSet, podSetsWith } from '../kubectl';
import { allHealthy, type Phase, type StepKind } from '../runbook';

const growVolumesStep: StepKind = {
  title: tr('Grow the volumes of {role}'),
  before: [tr('The StorageClass has allowVolumeExpansion: true.'), tr('No scale-in or upgrade is running.')],
  waitFor: tr('Every volume claim shows the new capacity, and all Pods are ready.'),
  ifSkipped: tr('The disks stay small, and later steps may run out of space.'),
  undo: tr('None: a volume cannot shrink.'),
  isFinal: true,
  bottleneck: tr('the storage provider'),
  minutes: 15,
};

const appendVolumesStep: StepKind = {
  ...growVolumesStep,
  title: tr('Add volumes to {role}'),
  before: [allHealthy, tr('The new volumes are at the end of the list.')],
  waitFor: tr('The operator has made the StatefulSet anew, and each Pod is ready with all its volumes.'),
  ifSkipped: tr('With the patch alone the operator fails, and stops working on the whole cluster.'),
  undo: tr('None once data is on them: a volume cannot be taken out.'),
};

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
    const restarts = addsVolumes || manifests.some(({ path }) => path.includes('limits'));
    const wantedBytes =
      runbook.sides.wanted.description.stores.find(({ node }) => pods.set.instances.includes(node.id))?.store
        .capacityBytes ?? 0;
    // Enlarge the stores of these Pods in the runbook's description of the cluster.
    runbook.cluster = withFigures(runbook.cluster, ({ node, store }) => {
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
      kind: statefulSetDeletion.length > 0 ? appendVolumesStep : growVolumesStep,
      args: { role: roleName(pods.set.role) },
      commands: [
        ...runbook.deployer.edit({ manifests }, []),
        ...statefulSetDeletion,
        kubectl(accessForObject(runbook.commandTarget, pods.object), 'get', 'pvc'),
      ],
      operations: [runbook.configureOperation('set'), ...runbook.restart(restarts ? instances : [])],
      at: manifests.map(({ at }) => at),
    });
  }
};
