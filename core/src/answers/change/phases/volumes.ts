/** Volumes on Kubernetes grow first: TiDB Operator resizes none while a scale-in runs (pingcap/tidb-operator#6035). */

import { roleName } from '../../../base/facts/roles';
import { asSequence, find } from '../../../base/text/tree/walk';
import { withFigures } from '../../../model/description/with-stores';
import { deleteStatefulSet, kubectl } from '../../actions/kubectl';
import { type Pods, podsOf } from '../kubectl';
import { allHealthy, type Phase, type StepKind } from '../runbook';

const growing: StepKind = {
  title: { en: 'Grow the volumes of {role}', 'zh-cn': '扩容 {role} 的存储卷' },
  before: [
    {
      en: 'The StorageClass has allowVolumeExpansion: true.',
      'zh-cn': 'StorageClass 已设置 allowVolumeExpansion: true。',
    },
    { en: 'No scale-in or upgrade is running.', 'zh-cn': '没有进行中的缩容或升级。' },
  ],
  waitFor: {
    en: 'Every volume claim shows the new capacity, and all Pods are ready.',
    'zh-cn': '每个 PVC 均显示新容量，且所有 Pod 已就绪。',
  },
  ifSkipped: {
    en: 'The disks stay small, and later steps may run out of space.',
    'zh-cn': '磁盘容量不变，后续步骤可能因空间不足而卡住。',
  },
  undo: { en: 'None: a volume cannot shrink.', 'zh-cn': '无法回退：存储卷不能缩小。' },
  isFinal: true,
  bottleneck: { en: 'the storage provider', 'zh-cn': '存储提供方的扩容速度' },
  minutes: 15,
};

const appending: StepKind = {
  ...growing,
  title: { en: 'Add volumes to {role}', 'zh-cn': '为 {role} 新增存储卷' },
  before: [
    allHealthy,
    { en: 'The new volumes are at the end of the list.', 'zh-cn': '新增的卷位于列表末尾。' },
  ],
  waitFor: {
    en: 'The operator has made the StatefulSet anew, and each Pod is ready with all its volumes.',
    'zh-cn': 'Operator 已重建 StatefulSet，且每个 Pod 挂载全部卷并就绪。',
  },
  ifSkipped: {
    en: 'With the patch alone the operator fails, and stops working on the whole cluster.',
    'zh-cn': '若只执行 patch，Operator 会报错并停止处理整个集群。',
  },
  undo: {
    en: 'None once data is on them: a volume cannot be taken out.',
    'zh-cn': '写入数据后无法回退：存储卷不能移除。',
  },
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
