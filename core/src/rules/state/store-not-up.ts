import type { Severity } from '../../base/findings/finding';
import type { Template } from '../../base/messages/message';
import { shownStateOf } from '../../input/cluster/as-running';
import { isTiKV } from '../../input/cluster/cluster';
import type { RunningStoreState } from '../../input/cluster/running';
import { holdsRegions } from '../../model/description/stores';
import { related } from '../messages';
import type { Rule } from '../rule';
import { stateSources, storeDump, threeStores, topologyOf } from './example';
import { outageIn } from './offline-now';

const gone = [...threeStores, { id: 4, address: '10.0.4.1:20160', zone: 'z4', state: 'Tombstone' }];

export const storeNotUp: Rule = {
  code: 'state/store-not-up',
  severity: 'warning',
  title: { en: 'A store that is not up', 'zh-cn': '未处于 Up 状态的 store' },
  why: {
    en: 'A store that is Disconnected or Down has already failed: one more failure hits Regions that have \
lost a copy. A store that is Offline moves its Regions away and becomes Tombstone when it has none. It \
stays Offline forever if the other stores have no room or too few are left. A Tombstone is no longer part \
of the cluster.\n\nOffline and Tombstone are information: they are intended. If fewer stores are up than \
copies are needed, Offline is a warning.',
    'zh-cn':
      'Disconnected 或 Down 的 store 已经故障：再发生一次故障时，部分 Region 已缺少一个副本。Offline 的 store 正在迁出\
 Region，迁完后变为 Tombstone；若其余 store 空间不足或数量过少，会一直停在 Offline。Tombstone 不再属于集群。\
\n\nOffline 与 Tombstone 为信息级别，因为通常是有意为之；若正常的 store 少于副本数，则 Offline 为警告。',
  },
  sources: [...stateSources, 'https://docs.pingcap.com/tidb/stable/tidb-scheduling'],
  liveCheck: 'pd-ctl store',
  example: {
    bad: topologyOf(['z1', 'z2', 'z3', 'z4']),
    good: topologyOf(),
    beside: { 'state/store.json': storeDump(gone) },
  },
  check: function* (cluster, { plan }) {
    const { instances, running, shown, replication } = cluster;
    if (running === undefined && shown === undefined) return;
    const copies = replication.maxReplicas.value;
    const up = instances.filter(
      (one) => isTiKV(one) && !running?.absent.has(one) && shownStateOf(cluster, one) === 'Up',
    );
    const awaited = new Set(outageIn(cluster, plan)?.stores.map(({ id }) => id));
    for (const instance of instances) {
      if (!holdsRegions(instance) || running?.unlisted.has(instance)) continue;
      const store = running?.storeOf.get(instance);
      const state = shownStateOf(cluster, instance);
      const dumped = store?.state === state ? store : undefined;
      // That other output shows a node as down is told by `state/node-down`.
      if (dumped === undefined && state !== 'Offline') continue;
      const isStuck = state === 'Offline' && isTiKV(instance) && up.length < copies;
      const note = awaited.has(instance.id) ? inOutage : isStuck ? stuck : messages[state];
      if (note === undefined) continue;
      yield {
        at: instance.head,
        severity: note.severity,
        template: note.template,
        args: {
          id: instance.id,
          ...(note === inOutage ? { state } : {}),
          ...(isStuck ? { up: up.length, copies } : {}),
        },
        related: dumped === undefined ? [] : [related(dumped.stateAt, inDump, { id: dumped.id, state })],
      };
    }
  },
};

const inDump: Template = { en: 'Store {id}: {state}.', 'zh-cn': 'store {id}：{state}。' };

interface StateMessage {
  readonly severity: Severity;
  readonly template: Template;
}

/** PD takes no copy off it before another store has one. */
const stuck: StateMessage = {
  severity: 'warning',
  template: {
    en: '{id} is Offline and stays so: {up} other stores are up, and {copies} copies are needed. Add a \
store, or cancel the removal.',
    'zh-cn':
      '{id} 处于 Offline 且无法完成下线：其他正常 store 为 {up} 个，而需要 {copies} 个副本。请增加 store，或取消下线。',
  },
};

const inOutage: StateMessage = {
  severity: 'warning',
  template: {
    en: '{id} does not answer, and its state is {state}. PD cannot rebuild its copies in Regions without a quorum.',
    'zh-cn': '{id} 处于 {state} 且没有响应。对于失去多数派的 Region，PD 无法重建其上的副本。',
  },
};

const messages: Readonly<Record<RunningStoreState, StateMessage | undefined>> = {
  Up: undefined,
  Disconnected: {
    severity: 'warning',
    template: {
      en: '{id} is Disconnected: PD has not heard of it for 20 s. Its copies count as failed.',
      'zh-cn': '{id} 处于 Disconnected：PD 已超过 20 秒未收到心跳。其副本视为不可用。',
    },
  },
  Down: {
    severity: 'warning',
    template: {
      en: '{id} is Down: PD rebuilds its copies elsewhere, as far as there is room. Its copies count as failed.',
      'zh-cn': '{id} 处于 Down：只要有空间，PD 会在其他 store 上重建其副本。其副本视为不可用。',
    },
  },
  Offline: {
    severity: 'information',
    template: {
      en: '{id} is Offline: it gives its Regions to the other stores and then leaves.',
      'zh-cn': '{id} 处于 Offline：正在向其他 store 迁出 Region，完成后离开集群。',
    },
  },
  Tombstone: {
    severity: 'information',
    template: {
      en: '{id} is Tombstone: it has left the cluster. Remove it from the file (`tiup cluster prune`).',
      'zh-cn': '{id} 处于 Tombstone：已离开集群。请将其从文件中移除（`tiup cluster prune`）。',
    },
  },
};
