/**
 * Grows volumes on Kubernetes. This comes early, because TiDB Operator resizes no volume during a scale-in
 * (pingcap/tidb-operator#6035).
 */

import { roleName } from '../../../base/facts/roles';
import { tr } from '../../../base/messages/message';
import { asSequence, find } from '../../../base/text/tree/walk';
import { withFigures } from '../../../model/description/with-stores';
import { deleteStatefulSet, kubectl } from '../../actions/kubectl';
import { type Pods, podsOf } from '../kubectl';
import { allHealthy, type Phase, type StepKind } from '../runbook';

const growing: StepKind = {
  title: tr('Grow the volumes of {role}'),
  before: [tr('The StorageClass has allowVolumeExpansion: true.'), tr('No scale-in or upgrade is running.')],
  waitFor: tr('Every volume claim shows the new capacity, and all Pods are ready.'),
  ifSkipped: tr('The disks stay small, and later steps may run out of space.'),
  undo: tr('None: a volume cannot shrink.'),
  isFinal: true,
  bottleneck: tr('the storage provider'),
  minutes: 15,
};

const appending: StepKind = {
  ...growing,
  title: tr('Add volumes to {role}'),
  before: [allHealthy, tr('The new volumes are at the end of the list.')],
  waitFor: tr('The operator has made the StatefulSet anew, and each Pod is ready with all its volumes.'),
  ifSkipped: tr('With the patch alone the operator fails, and stops working on the whole cluster.'),
  undo: tr('None once data is on them: a volume cannot be taken out.'),
};

function volumeCount({ set }: Pods): number {
  return ['storageClaims', 'storageVolumes', 'volumes'].reduce(
    (sum, key) => sum + (asSequence(find(set.pods, key)?.value)?.items.length ?? 0),
    0,
  );
}

export const volumes: Phase = (book) => {
  const { before, after, kept } = book.difference;
  for (const pods of podsOf(after, kept)) {
    const manifests = book.difference.manifests.filter(
      ({ what, sets }) => what === 'volumes' && sets.includes(pods.set),
    );
    const [old] = podsOf(
      before,
      kept.filter(({ id }) => pods.set.instances.includes(id)),
    );
    if (manifests.length === 0 || old === undefined) continue;
    const instances = before.instances.filter(({ id }) => old.set.instances.includes(id));
    const isAppended = volumeCount(pods) > volumeCount(old);
    // limits.storage is TiKV's capacity, which it reads when it starts.
    const restarts = isAppended || manifests.some(({ path }) => path.includes('limits'));
    const bytes =
      book.sides.wanted.description.stores.find(({ node }) => pods.set.instances.includes(node.id))?.store
        .capacityBytes ?? 0;
    book.cluster = withFigures(book.cluster, ({ node, store }) => {
      const more = old.set.instances.includes(node.id) ? Math.max(0, bytes - store.capacityBytes) : 0;
      return { capacityBytes: store.capacityBytes + more, availableBytes: store.availableBytes + more };
    });
    // The claims of a StatefulSet cannot change. Orphaned Pods keep running, and are then restarted one by one.
    const renewal = isAppended && pods.path.length > 0 ? [deleteStatefulSet(pods, 'kept')] : [];
    book.add({
      kind: renewal.length > 0 ? appending : growing,
      args: { role: roleName(pods.set.role) },
      commands: [...book.deployer.edit({ manifests }, []), ...renewal, kubectl(book.subject, 'get', 'pvc')],
      operations: [book.configured('set'), ...book.restart(restarts ? instances : [])],
      at: manifests.map(({ at }) => at),
    });
  }
};
