/** What is assumed where neither files nor dumps tell PD's state. */
export const messages = {
  settings: {
    en: 'PD uses the settings of this file: no dump of its configuration was given.',
    'zh-cn': '假设 PD 使用此文件中的配置：未提供 PD 配置的转储。',
  },
  running: {
    en: 'PD’s state comes from the dumps ({what}).',
    'zh-cn': 'PD 的状态取自转储（{what}）。',
  },
  allUp: {
    en: 'Stores that do not fail are up and not busy: no dump of stores was given.',
    'zh-cn': '假设未故障的 store 均在线且不繁忙：未提供 store 转储。',
  },
  othersUp: {
    en: 'Stores that no file shows as down are up and not busy: no dump of stores was given.',
    'zh-cn': '假设文件中未显示为宕机的 store 均在线且不繁忙：未提供 store 转储。',
  },
  noHeartbeat: {
    en: 'The dump has no heartbeats: the state of a store says whether it is down or disconnected.',
    'zh-cn': '转储中没有心跳时间：store 是否宕机或失联以其状态为准。',
  },
  diskUnknown: {
    en: 'The disk size of {count} of {all} stores is not known: they are assumed not to be low on space.',
    'zh-cn': '{all} 个 store 中有 {count} 个未知磁盘容量：假设其空间充足。',
  },
  fillUnknown: {
    en: 'The amount of data is not known: no store is assumed to be low on space.',
    'zh-cn': '数据量未知：假设没有 store 空间不足。',
  },
  evenFill: {
    en: 'The data of the plan is assumed to be spread as PD balances it: {used} on a TiKV store on average.',
    'zh-cn': '假设规划文件中的数据按 PD 的均衡方式分布：每个 TiKV store 平均 {used}。',
  },
  partOfRegions: {
    en: 'The dump lists {count} Regions, and PD counts more, so no shares are taken from it.',
    'zh-cn': '转储仅列出 {count} 个 Region，少于 PD 的统计：不据此计算比例。',
  },
  surplus: {
    en: 'Surplus peers are removed as in the newest PD: {version} may keep one that is down, or remove a \
healthy one first.',
    'zh-cn': '多余 peer 的清理以最新版 PD 为准：{version} 可能保留已宕机的 peer，或先移除健康的 peer。',
  },
  limitsOpen: {
    en: 'Store limits are assumed to have room. No dump shows how much of them is in use.',
    'zh-cn': '假设 store limit 有余量：转储中没有其当前用量。',
  },
  schedulersDefault: {
    en: 'PD’s default schedulers run: {names}.',
    'zh-cn': '假设运行 PD 默认的调度器：{names}。',
  },
  schedulerStores: {
    en: '{type}-scheduler runs, but its stores are not known. Save the output of `pd-ctl scheduler config \
{type}-scheduler` as {type}.json beside the other dumps.',
    'zh-cn':
      '{type}-scheduler 正在运行，但其作用的 store 未知。请将 `pd-ctl scheduler config {type}-scheduler` 的输出保存为转储目录下的 {type}.json。',
  },
  podsInTurn: {
    en: 'Pods are assumed to stand in the zones in turn, which Kubernetes does not promise. Give the zone of each under `hosts` in the plan: `kubectl get pods -o wide` shows their Nodes.',
    'zh-cn':
      '假设 Pod 按序号轮流分布在各可用区，Kubernetes 并不保证这一点。请在规划文件的 `hosts` 中填写各 Pod 的可用区，其所在 Node 可用 `kubectl get pods -o wide` 查看。',
  },
  membersAlive: {
    en: 'PD members are assumed to be alive: no dump of `pd-ctl health` was given.',
    'zh-cn': '假设 PD 成员均存活：未提供 `pd-ctl health` 的转储。',
  },
  membersDead: {
    en: 'These PD members are down in the dump, and stay down: {names}.',
    'zh-cn': '以下 PD 成员在转储中已宕机，且假设不会恢复：{names}。',
  },
  shownDown: {
    en: 'The files show these nodes as down, and they count as down: {names}.',
    'zh-cn': '文件显示以下节点已宕机，按不可用计算：{names}。',
  },
  rulesDefault: {
    en: 'No dump of placement rules was given, so the rule pd/default is taken from the replication settings.',
    'zh-cn': '假设 PD 的默认规则 pd/default 与副本配置一致：未提供 Placement Rules 转储。',
  },
  rulesRefused: {
    en: 'PD refuses the rules of {path} ({reason}): they are left out.',
    'zh-cn': 'PD 会拒绝 {path} 中的规则（{reason}）：已忽略。',
  },
  rulesFile: {
    en: 'The rules of {path} are assumed to be loaded into PD.',
    'zh-cn': '假设 {path} 中的规则已载入 PD。',
  },
  rulesOff: {
    en: 'Placement rules are switched off: rules and policies have no effect, and PD repairs by max-replicas.',
    'zh-cn': 'Placement Rules 已关闭：规则与策略均不生效，PD 按 max-replicas 补副本。',
  },
  undefinedPolicy: {
    en: 'No file defines the placement policy {name}, so its tables are assumed to be placed like all others. `SHOW CREATE PLACEMENT POLICY {name}` prints it.',
    'zh-cn':
      '没有文件定义放置策略 {name}，因此假设使用它的表与其他表的放置方式相同。可用 `SHOW CREATE PLACEMENT POLICY {name}` 查看其定义。',
  },
  policies: {
    en: 'Each policy is assumed to be attached to one table: {names}.',
    'zh-cn': '假设每个放置策略各绑定一张表：{names}。',
  },
  tiflash: {
    en: 'TiFlash replicas are assumed to be set for the tables of the plan: {names}.',
    'zh-cn': '假设规划文件中的表已设置 TiFlash 副本：{names}。',
  },
} as const;
