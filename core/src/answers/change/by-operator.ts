/** What TiDB Operator and Kubernetes refuse of a change, or take without doing it. */

import { roleName } from '../../base/facts/roles';
import { atLeast } from '../../base/facts/versions';
import { message, type Template } from '../../base/messages/message';
import { asMap, asSequence } from '../../base/text/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { findPath } from '../../input/formats/keys';
import { textAt } from '../../input/formats/operator/detect';
import { asObject, effectiveJson } from '../../input/formats/operator/json';
import { judgeUpdate } from '../../input/formats/operator/judge';
import { counterpart, manifestsOf } from './difference/manifests';
import type { Phase, RefusalKind } from './runbook';

const itsReason = { en: '{problem}', 'zh-cn': '{problem}' };

const refusals = {
  volumes: {
    reason: itsReason,
    instead: {
      en: 'Keep the volumes and their order; only grow them or append at the end. Smaller ones need a new group of Pods.',
      'zh-cn': '保持现有卷及其顺序，只能扩容或在末尾追加。如需更小的卷，请新建一组 Pod。',
    },
  },
  manifest: {
    reason: itsReason,
    instead: {
      en: 'Keep it as it is. Only a new group of Pods or a new cluster can have the new value.',
      'zh-cn': '保持不变。新值只能用于新的一组 Pod 或新集群。',
    },
  },
  resizing: {
    reason: {
      en: 'The volumes of {subject} are being resized, and a scale-in would stop that.',
      'zh-cn': '{subject} 的存储卷正在扩容，缩容会使其中断。',
    },
    instead: {
      en: 'Wait until all volume claims have their new size, then scale in.',
      'zh-cn': '请等所有 PVC 扩容完成后再缩容。',
    },
  },
  tls: {
    reason: {
      en: 'A rolling restart cannot switch TLS between the components: restarted Pods could not talk to the others.',
      'zh-cn': '无法通过滚动重启切换组件间 TLS：已重启的 Pod 将无法与其余 Pod 通信。',
    },
    instead: {
      en: 'Create a new cluster with it and bring the data over, or switch it by hand in a maintenance window.',
      'zh-cn': '请用新设置创建集群并迁移数据，或在维护窗口内手动切换。',
    },
  },
  suspended: {
    reason: {
      en: 'suspendAction stops all Pods of a component at once.',
      'zh-cn': 'suspendAction 会同时停止组件的全部 Pod。',
    },
    instead: {
      en: 'Do it by hand in a maintenance window, as a change of its own.',
      'zh-cn': '请在维护窗口内单独手动执行。',
    },
  },
  slots: {
    reason: {
      en: 'Regionwise does not plan with delete-slots, so its steps would be about the wrong Pods.',
      'zh-cn': 'Regionwise 不支持 delete-slots，生成的步骤会针对错误的 Pod。',
    },
    instead: {
      en: 'Compare without the annotation to see whether the rest has room. Then change it and replicas in one patch.',
      'zh-cn': '先去掉该注解进行比较，确认剩余节点容量足够；再在同一个 patch 中修改该注解与 replicas。',
    },
  },
  paused: {
    reason: {
      en: 'The operator changes no Pods while the cluster is paused, so the steps would not end.',
      'zh-cn': '集群处于 paused 状态时 Operator 不会变更 Pod，各步骤无法完成。',
    },
    instead: {
      en: 'Change paused on its own, and make the other changes while it is false.',
      'zh-cn': '请单独修改 paused，并在其为 false 时执行其他变更。',
    },
  },
} satisfies Record<string, RefusalKind>;

const risks = {
  webhook: {
    en: 'If TiDB Operator’s webhook is on, it refuses a new [{section}] in the manifest. Then leave that out: what pd-ctl sets is in force.',
    'zh-cn':
      '若开启了 TiDB Operator 的 webhook，它会拒绝清单中 [{section}] 的修改。此时不必写入清单：以 pd-ctl 设置的值为准。',
  },
  storageClass: {
    en: 'A new storageClassName applies to new volumes. The data is not moved to other storage.',
    'zh-cn': '新的 storageClassName 只对新建的卷生效，已有数据不会迁移到其他存储。',
  },
} satisfies Record<string, Template>;

/** Findings of an update that the order of the steps takes care of. */
const handled = /tiflash-|component-removed|claims-appended|config-not-loaded|resize-and-scale|region-size/;
const harmless = /policy-moves-nothing|storage-class-changed|local-asks-more|webhook/;

const manifests: Phase = (book) => {
  const { before, after, removed } = book.difference;
  const isDowngrade = !atLeast(after.version.value, before.version.value);
  for (const manifest of manifestsOf(after)) {
    const old = counterpart(manifest, manifestsOf(before));
    for (const { code, message: problem, at } of old === undefined
      ? []
      : judgeUpdate(manifest.root, old.root)) {
      if (handled.test(code) || (isDowngrade && code === 'k8s/downgrade')) continue;
      if ('section' in problem.args) book.risks.push(message(risks.webhook, problem.args));
      else if (harmless.test(code)) book.risks.push(problem);
      else
        book.refuse(
          code.includes('storage') ? refusals.volumes : refusals.manifest,
          `${manifest.kind} ${manifest.name}`,
          { problem },
          at,
        );
    }
    for (const role of new Set(removed.map((one) => one.role))) {
      const conditions =
        asSequence(findPath(old?.root, `status.${role}.conditions`)?.value)?.items.map(asMap) ?? [];
      const isResizing = conditions.some(
        (one) => textAt(one, 'type') === 'ComponentVolumeResizing' && textAt(one, 'status') === 'True',
      );
      if (isResizing) book.refuse(refusals.resizing, roleName(role));
    }
  }
};

function isOn(cluster: Cluster, key: string): boolean {
  return manifestsOf(cluster).some(
    ({ root }) => effectiveJson(findPath(root, `spec.${key}`)?.value, undefined) === true,
  );
}

/** The annotations that choose which Pods a scale-in removes. */
function deleteSlots(cluster: Cluster): string {
  return manifestsOf(cluster)
    .flatMap(({ root }) =>
      Object.entries(asObject(effectiveJson(findPath(root, 'metadata.annotations')?.value, undefined)) ?? {}),
    )
    .filter(([key]) => key.endsWith('/delete-slots'))
    .sort()
    .join()
    .replaceAll(' ', '');
}

const switches: Phase = (book) => {
  const { before, after, manifests: changes } = book.difference;
  const placeOf = (key: string) => changes.find(({ path }) => path[0] === key)?.at;
  if (
    after.kind === 'tidbcluster' &&
    isOn(before, 'tlsCluster.enabled') !== isOn(after, 'tlsCluster.enabled')
  )
    book.refuse(refusals.tls, 'tlsCluster', {}, placeOf('tlsCluster'));
  const suspends = changes.find(
    ({ path, value }) => path.includes('suspendAction') && JSON.stringify(value).includes('true'),
  );
  if (suspends !== undefined) book.refuse(refusals.suspended, 'suspendAction', {}, suspends.at);
  if (deleteSlots(before) !== deleteSlots(after)) book.refuse(refusals.slots, 'delete-slots');
  // Volumes grow before the step that ends a pause.
  const waits = changes.some(({ what }) =>
    isOn(after, 'paused') ? what !== 'quiet' : what === 'volumes' && isOn(before, 'paused'),
  );
  if (waits) book.refuse(refusals.paused, 'paused', {}, placeOf('paused'));
  if (changes.some(({ changesClass }) => changesClass)) book.risks.push(message(risks.storageClass));
};

export const byOperator: readonly Phase[] = [manifests, switches];
