/** What no order of steps can do, as far as the files and the dumps show it without a play. */

import { roleName } from '../../base/facts/roles';
import { atLeast } from '../../base/facts/versions';
import { domainOf } from '../../model/description/nodes';
import { outageWords } from '../survive/outage-first';
import { outageNow } from '../survive/outage-now';
import { byOperator } from './by-operator';
import { refuseByClass } from './classes/refusals';
import { isTlsSwitch } from './phases/tls';
import { certificatesByHand } from './procedures/certificates';
import { bucketMove } from './procedures/tiflash-bucket';
import type { Phase, RefusalKind } from './runbook';
import { byRunningState } from './running/whole-change';
import { isPin } from './tiup';

const refusals = {
  downgrade: {
    reason: {
      en: '{to} is older than {from}, and TiDB supports no downgrade.',
      'zh-cn': '{to} 低于 {from}，而 TiDB 不支持降级。',
    },
    instead: {
      en: 'Stay at {from}, or create a new cluster of {to} and fill it from an export, or from a backup of that version.',
      'zh-cn': '保持 {from}；或新建 {to} 集群，通过导出的数据或该版本的备份恢复。',
    },
  },
  immutable: {
    reason: {
      en: 'TiUP refuses to change {subject} of a deployed cluster.',
      'zh-cn': 'TiUP 不允许修改已部署集群的 {subject}。',
    },
    instead: {
      en: 'Keep it. Set directories on single instances, which are then scaled in and out. Versions have tiup cluster upgrade.',
      'zh-cn': '保持不变。目录可在单个实例上修改（先缩容再扩容）；版本请用 tiup cluster upgrade。',
    },
  },
  pdMode: {
    reason: {
      en: 'A change of pd_mode is an outage: there are no timestamps from PD’s restart until their new source is up.',
      'zh-cn': '修改 pd_mode 会导致服务中断：从 PD 重启到新的时间戳服务就绪之前无法获取时间戳。',
    },
    instead: {
      en: 'Do it by hand in a maintenance window: reload only PD, and scale the TSO nodes at once. Restart nothing else meanwhile.',
      'zh-cn': '请在维护窗口手动操作：只 reload PD，随即扩缩容 TSO 节点，期间不要重启其他组件。',
    },
  },
  oldTiflash: {
    reason: {
      en: 'TiFlash cannot be upgraded online from a version before v5.3.',
      'zh-cn': 'v5.3 之前的 TiFlash 不支持在线升级。',
    },
    instead: {
      en: 'Do it by hand in a maintenance window: stop TiFlash, upgrade with --offline, then reload the cluster.',
      'zh-cn': '请在维护窗口手动操作：停止 TiFlash，使用 --offline 升级，再 reload 集群。',
    },
  },
  rulesOff: {
    reason: {
      en: 'PD does not switch placement rules off while TiFlash is in the cluster.',
      'zh-cn': '集群中存在 TiFlash 时，PD 不允许关闭放置规则。',
    },
    instead: {
      en: 'Keep them on, or remove TiFlash first, as a change of its own.',
      'zh-cn': '保持开启，或先单独移除 TiFlash。',
    },
  },
  last: {
    reason: {
      en: 'No {subject} would be left at some point, so the cluster would stop.',
      'zh-cn': '过程中将没有任何 {subject}，集群会停止服务。',
    },
    instead: {
      en: 'Keep one, or add new ones at other addresses. They join first, and the old ones then leave one by one.',
      'zh-cn': '至少保留一个，或在其他地址新增节点：新节点先加入，旧节点再逐个移除。',
    },
  },
  stores: {
    reason: {
      en: '{count} TiKV cannot hold {replicas} replicas. PD refuses the scale-in, or the copies stay missing.',
      'zh-cn': '{count} 个 TiKV 无法容纳 {replicas} 个副本：PD 会拒绝缩容，或副本始终不足。',
    },
    instead: {
      en: 'Keep or add stores until there are {replicas}, or lower max-replicas.',
      'zh-cn': '保留或扩容到至少 {replicas} 个 store，或调低 max-replicas。',
    },
  },
  domains: {
    reason: {
      en: 'isolation-level {subject} allows one copy in each {subject}, and there would be {count} for {replicas} replicas.',
      'zh-cn':
        'isolation-level 为 {subject}，每个 {subject} 只能放一个副本，而 {replicas} 个副本只有 {count} 个 {subject} 可用。',
    },
    instead: {
      en: 'Keep or add stores in another {subject}, or choose a finer isolation-level.',
      'zh-cn': '在其他 {subject} 保留或新增 store，或改用更细的 isolation-level。',
    },
  },
  outage: {
    reason: {
      en: '{cause} No change is safe before the service is back.',
      'zh-cn': '{cause}服务恢复之前，任何变更都不安全。',
    },
    instead: {
      en: 'Bring back what can still start, and scale in nothing. For nodes that can never start again, follow the recovery that `regionwise why` prints. Then take new dumps.',
      'zh-cn':
        '请先恢复仍能启动的节点，不要缩容。若节点确定无法再启动，请按 `regionwise why` 给出的步骤恢复，然后重新获取转储。',
    },
  },
} satisfies Record<string, RefusalKind>;

const fixedValues: Phase = (book) => {
  const { before, after, settings, fields } = book.difference;
  const [from, to] = [before.version.value, after.version.value];
  if (!atLeast(to, from)) book.refuse(refusals.downgrade, to, { from, to }, after.version.at);
  const off = settings.find(({ key }) => key === 'replication.enable-placement-rules');
  if (off?.after === 'false' && before.instances.some(({ role }) => role === 'tiflash'))
    book.refuse(refusals.rulesOff, off.key, {}, off.at);
  if (
    before.kubernetes === undefined &&
    !atLeast(from, 'v5.3.0') &&
    atLeast(to, 'v5.3.0') &&
    before.instances.some(({ role }) => role === 'tiflash')
  )
    book.refuse(refusals.oldTiflash, 'TiFlash', {}, after.version.at);
  for (const field of fields) {
    const { owner, name, instance, isEditable, at } = field;
    const [pin, oldPin] = [field.written, book.start.topology.maps.get(owner)?.get(name)].map((text) =>
      text?.replaceAll('"', ''),
    );
    if (isPin(field) && pin && oldPin && !atLeast(pin, oldPin))
      book.refuse(refusals.downgrade, name, { from: oldPin, to: pin }, at);
    if (name === 'pd_mode') book.refuse(refusals.pdMode, name, {}, at);
    if (instance === undefined && !isEditable && !isPin(field) && !isTlsSwitch(field))
      book.refuse(refusals.immutable, `${owner}.${name}`, {}, at);
  }
};

const counts: Phase = (book) => {
  const { before, after, redeployed, removed, relabelled, settings } = book.difference;
  const sectionOf = (role: string) => after.sections.find((section) => section.role === role)?.key;
  for (const role of ['pd', 'tidb', 'tikv'] as const) {
    const left =
      after.instances.filter((one) => one.role === role).length -
      Number(redeployed.some(([old]) => old.role === role));
    if (left === 0 && before.instances.some((one) => one.role === role))
      book.refuse(refusals.last, roleName(role), {}, sectionOf(role));
  }
  const touches =
    [...removed, ...relabelled].some(({ role }) => role === 'tikv') ||
    settings.some(({ key }) => key.startsWith('replication.'));
  const { maxReplicas: replicas, locationLabels, isolationLevel } = book.cluster.view.config.replication;
  const stores = book.sides.wanted.description.nodes.filter(({ role }) => role === 'tikv');
  if (!touches || stores.length === 0) return;
  const levels = locationLabels.slice(0, locationLabels.indexOf(isolationLevel) + 1);
  const count = new Set(stores.map((node) => levels.map((level) => domainOf(node, level)).join('/'))).size;
  if (stores.length < replicas)
    book.refuse(refusals.stores, 'TiKV', { count: stores.length, replicas }, sectionOf('tikv'));
  else if (
    levels.length > 0 &&
    count < replicas &&
    book.sides.wanted.description.unknownLabels.length === 0
  ) {
    book.refuse(refusals.domains, isolationLevel, { count, replicas }, sectionOf('tikv'));
  }
};

/** During an outage this is the only refusal: others may advise a scale-in, which deletes copies that a quorum needs. */
export const duringOutage: Phase = (book) => {
  const outage = outageNow(book.sides.today.description);
  if (outage === undefined || book.steps.length + book.refusals.length === 0) return;
  book.refusals.length = 0;
  book.refuse(refusals.outage, outage.members.length > 0 ? 'PD' : 'TiKV', {
    cause: outageWords(outage).cause,
  });
};

/** After the steps are written. */
export const impossible: readonly Phase[] = [
  fixedValues,
  refuseByClass,
  certificatesByHand,
  bucketMove,
  ...byOperator,
  counts,
  ...byRunningState,
];
