/** What is said of an update of a TidbCluster that breaks something. */
import { tr } from '../../../../base/messages/message';

export const messages = {
  appended: tr(
    '{where} has {count} more volumes than before. The StatefulSet cannot get them while it exists: TiDB Operator refuses every update of the component, and all that comes after it waits. Delete the StatefulSet with --cascade=orphan first.',
  ),
  removed: tr(
    '{where} has {count} fewer volumes than before. The StatefulSet keeps them and the Pods no longer mount them: the data there is out of reach. Scale the component in first, or keep the list.',
  ),
  reordered: tr(
    '{where} holds the same volumes in another order. The place in the list is the identity: data0 would become what data1 was. Put them back in order.',
  ),
  shrunk: tr(
    'The volume shrinks from {before} to {text}. Kubernetes cannot shrink it: the Pods that are there keep their size, new ones get the small one. Keep the size.',
  ),
  tiflash: tr(
    'This removes “tiflash” while it has replicas: TiDB Operator then ignores it, its Pods and stores stay, and PD still places Regions there. Remove the TiFlash replicas of all tables, scale it to 0, wait until the stores are gone, then remove it.',
  ),
  component: tr(
    'This removes “{name}” while it has replicas: TiDB Operator then ignores it, and its Pods and volumes stay. Set “replicas: 0” and let it scale in first.',
  ),
  subDirectory: tr(
    '“dataSubDir” of {name} changes: the Pods restart one by one on an empty folder, and each comes back without its data. Keep the old value.',
  ),
};
