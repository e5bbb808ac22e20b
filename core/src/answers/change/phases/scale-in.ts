/** Old nodes leave: stores in waves, PD members one by one. */

import { atLeast } from '../../../base/facts/versions';
import { message, type Template } from '../../../base/messages/message';
import { isTombstone } from '../../../input/cluster/as-running';
import type { Instance } from '../../../input/cluster/cluster';
import type { Description } from '../../../model/description/describe';
import type { Action } from '../../actions/action';
import { transferPdLeader } from '../../actions/pd-settings';
import { drainedRoles } from '../../actions/tiup';
import { countedNodes } from '../difference/phrases';
import { allHealthy, type Runbook, type StepKind } from '../runbook';
import { isStore, join } from './scale-out';
import { wavesOf } from './waves';

const servers: StepKind = {
  title: { en: 'Remove {nodes}', 'zh-cn': '缩容 {nodes}' },
  before: [],
  waitFor: { en: 'The cluster no longer lists {names}.', 'zh-cn': '以下节点已从集群中消失：{names}。' },
  ifSkipped: {
    en: 'The nodes stay in the cluster. Switching them off would count as a failure.',
    'zh-cn': '节点仍留在集群中，直接关机会被视为故障。',
  },
  undo: { en: 'Scale them out again.', 'zh-cn': '重新扩容这些节点。' },
  minutes: 2,
};

const gateways: StepKind = {
  ...servers,
  before: [
    {
      en: 'The load balancer sends nothing to them any more, and their transactions have ended.',
      'zh-cn': '已将其从负载均衡中摘除，且其上的事务已结束。',
    },
  ],
  effect: { en: 'Connections that are still on them break.', 'zh-cn': '仍连接在这些节点上的会话会断开。' },
};

const member: StepKind = {
  ...servers,
  title: { en: 'Remove {names} from PD', 'zh-cn': '缩容 PD 成员 {names}' },
  before: [
    { en: 'All other members are healthy (pd-ctl health).', 'zh-cn': '其余成员均健康（pd-ctl health）。' },
    {
      en: 'TiCDC, backups and your own tools know the addresses of the members that stay.',
      'zh-cn': 'TiCDC、备份任务及自有工具已配置保留成员的地址。',
    },
  ],
  effect: {
    en: 'If PD’s leader changes, timestamps pause for a moment. While the number of members is even, one zone may hold half of them.',
    'zh-cn': '若 PD leader 切换，时间戳分配会短暂停顿。成员数为偶数期间，某个可用区可能占一半成员。',
  },
};

const stores: StepKind = {
  ...servers,
  before: [allHealthy, { en: 'No other store is Offline.', 'zh-cn': '没有其他处于 Offline 的 store。' }],
  waitFor: {
    en: 'The state of {names} is Tombstone. Switch nothing off before that.',
    'zh-cn': '以下节点变为 Tombstone：{names}。在此之前不要关闭它们。',
  },
  undo: {
    en: 'While a store is Offline, pd-ctl store cancel-delete keeps it. Once it is Tombstone, only a new, empty store can take its place.',
    'zh-cn':
      'store 处于 Offline 时可用 pd-ctl store cancel-delete 撤销。变为 Tombstone 后只能扩容新的空 store。',
  },
};

const pods: StepKind = {
  ...stores,
  waitFor: {
    en: 'The stores are Tombstone and their Pods are gone. The operator removes one at a time.',
    'zh-cn': 'store 变为 Tombstone 且 Pod 已删除。Operator 会逐个缩容。',
  },
  undo: {
    en: 'Wait until the scale-in has ended, then raise replicas again.',
    'zh-cn': '等缩容结束后再调大 replicas。',
  },
};

const cleaning: StepKind = {
  title: { en: 'Clean up after {nodes}', 'zh-cn': '清理已缩容的 {nodes}' },
  before: [{ en: 'All of them are Tombstone or gone.', 'zh-cn': '它们均已变为 Tombstone 或已删除。' }],
  waitFor: {
    en: 'They are no longer listed. Machines that run nothing else may be switched off.',
    'zh-cn': '列表中不再出现这些节点。没有其他实例的机器可以关机。',
  },
  ifSkipped: {
    en: 'Their data stays on the disks, and their addresses cannot be used again.',
    'zh-cn': '数据残留在磁盘上，其地址也无法复用。',
  },
  isFinal: true,
  undo: { en: 'None: their data directories are deleted.', 'zh-cn': '无法回退：数据目录会被删除。' },
  minutes: 2,
};

const waveTitle: Template = {
  en: 'Remove {nodes} (wave {wave} of {waves})',
  'zh-cn': '缩容 {nodes}（第 {wave} 批，共 {waves} 批）',
};

const othersUp: Template = { en: 'All other stores are Up.', 'zh-cn': '其余 store 均为 Up。' };

const lastCdc: Template = {
  en: 'All changefeeds are removed. Without TiCDC they stop, and hold back garbage collection until gc-ttl.',
  'zh-cn': '已删除所有 changefeed。没有 TiCDC 后它们会停止，并阻塞 GC 直到 gc-ttl 到期。',
};

const undoByHttp: Template = {
  en: 'While a store is Offline, a POST to PD’s /pd/api/v1/store/ID/state?state=Up keeps it. Once it is Tombstone, only a new, empty store can take its place.',
  'zh-cn':
    'store 处于 Offline 时，向 PD 的 /pd/api/v1/store/ID/state?state=Up 发送 POST 即可保留。变为 Tombstone 后只能用新的空 store 替代。',
};

const inWaves: Template = {
  en: 'No other wave is running: a Region can have copies in both.',
  'zh-cn': '没有其他批次正在执行：同一 Region 可能在两批中都有副本。',
};

/** The steps that take instances of one role out of the cluster. */
export function leave(book: Runbook, instances: readonly Instance[]): void {
  const [first] = instances;
  if (first === undefined) return;
  const { deployer, difference, cluster } = book;
  // A Tombstone only waits for TiUP's prune. Its Pod still has to be scaled in.
  const running = instances.filter((one) => cluster.isKubernetes || !isTombstone(difference.before, one));
  const waves = running.length === 0 ? [] : wavesOf(book, running);
  const isLastCdc =
    first.role === 'ticdc' && difference.after.instances.every(({ role }) => role !== 'ticdc');
  const isWave = waves.length > 1 && isStore(first);
  const argsOf = (some: readonly Instance[]) => ({
    nodes: countedNodes(difference, some),
    names: book.names(some),
  });
  const at = difference.after.sections.filter(({ role }) => role === first.role).map(({ key }) => key);
  for (const [index, wave] of waves.entries()) {
    const nodes = book.nodesOf(wave);
    const isDead = wave.every(({ id }) => book.state.dead.has(id));
    const turns = cluster.isKubernetes ? nodes.reverse().map((node) => [node]) : [nodes];
    const waits = book.isMoving && index === waves.length - 1 ? [book.configured('apply')] : [];
    book.add({
      kind: {
        ...kindOf(first, cluster),
        ...(isDead && isStore(first) ? { before: [othersUp] } : {}),
        ...(isWave ? { title: waveTitle } : {}),
      },
      args: { ...argsOf(wave), wave: index + 1, waves: waves.length },
      commands: [
        ...(first.role === 'pd' && index === 0 && !isDead ? leaderAway(book) : []),
        ...deployer.scaleIn(wave),
        deployer.show,
      ],
      before: [...(isWave ? [message(inWaves)] : []), ...(isLastCdc ? [message(lastCdc)] : [])],
      operations: [...turns.map((leaves) => book.operation('scaleIn', { leaves })), ...waits],
      at,
    });
  }
  if (waves.length > 0) book.isMoving = false;
  const commands = deployer.cleanUp(instances);
  if (commands.length > 0) book.add({ kind: cleaning, args: argsOf(instances), commands, at });
}

function kindOf(instance: Instance, { isKubernetes, version }: Description): StepKind {
  if (isStore(instance))
    return isKubernetes ? pods : atLeast(version, 'v6.1.0') ? stores : { ...stores, undo: undoByHttp };
  if (instance.role === 'pd') return member;
  if (!isKubernetes && drainedRoles.includes(instance.role)) return { ...servers, waitFor: stores.waitFor };
  return instance.role === 'tidb' || instance.role === 'tiproxy' ? gateways : servers;
}

/** A change of leader also makes TiKV fetch the list of members anew. The operator does it by itself. */
function leaderAway(book: Runbook): Action[] {
  const { kept, added } = book.difference;
  const [next] = book.nodesOf(
    [...kept, ...added].filter(({ id, role }) => role === 'pd' && !book.state.dead.has(id)),
  );
  return next === undefined || book.cluster.isKubernetes ? [] : [transferPdLeader(next.name)];
}

/** TiUP cannot change a directory or a port: each such instance leaves and joins again, one at a time. */
export function redeploy(book: Runbook, isTiflash = false): void {
  for (const [old, now] of book.difference.redeployed) {
    if ((old.role === 'tiflash') !== isTiflash) continue;
    leave(book, [old]);
    join(book, [now]);
  }
}
