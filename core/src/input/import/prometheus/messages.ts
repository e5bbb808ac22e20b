import type { Template } from '../../../base/messages/message';

export const messages = {
  source: { en: 'Prometheus, {date}: {what}', 'zh-cn': '来源：Prometheus，{date}，{what}' },
  peak: {
    en: 'the busiest 5 minutes since {since}, at {time}',
    'zh-cn': '自 {since} 以来最繁忙的 5 分钟，出现在 {time}',
  },
  atPeak: { en: 'at the peak, {time}', 'zh-cn': '峰值时（{time}）的值' },
  cpuAtPeak: {
    en: '{used} cores in use at the peak, of {cores} today',
    'zh-cn': '峰值时使用 {used} 核，当前共 {cores} 核',
  },
  metric: { en: 'from {metric}', 'zh-cn': '取自 {metric}' },
  machines: { en: 'the smallest of the machines ({count})', 'zh-cn': '取各机器（{count} 台）中的最小值' },
  fitted: {
    en: 'a straight line through {metric} since {since}',
    'zh-cn': '对 {since} 以来的 {metric} 做线性拟合',
  },
  noData: {
    en: 'Prometheus has no current metrics of TiDB or TiKV. Check that it monitors this cluster and that its targets are up.',
    'zh-cn': 'Prometheus 中没有 TiDB 或 TiKV 的当前指标。请确认它监控的是此集群，且各采集目标正常。',
  },
  severalClusters: {
    en: 'Prometheus monitors several clusters: {names}. Choose one with --cluster.',
    'zh-cn': 'Prometheus 监控了多个集群：{names}。请用 --cluster 选择一个。',
  },
  noSuchCluster: {
    en: 'Prometheus has no cluster {name}. It has {names}.',
    'zh-cn': 'Prometheus 中没有集群 {name}。现有集群：{names}。',
  },
  noClusterNames: {
    en: 'The metrics in this Prometheus name no cluster. Leave out --cluster.',
    'zh-cn': '此 Prometheus 的指标不带集群名称。请去掉 --cluster。',
  },
  otherCluster: {
    en: 'Prometheus and PD belong to different clusters: they have no store in common. Prometheus has {address}, for example.',
    'zh-cn': 'Prometheus 与 PD 不属于同一个集群：两者没有相同的 store。例如 Prometheus 中有 {address}。',
  },
  noMetric: {
    en: 'Prometheus has no data for {metric}, so {key} was not measured.',
    'zh-cn': 'Prometheus 中没有 {metric} 的数据，因此未测得 {key}。',
  },
  idle: {
    en: 'The cluster ran less than one query a second since {since}, so workload.qps was not measured.',
    'zh-cn': '自 {since} 以来集群每秒查询数不足 1，因此未测得 workload.qps。',
  },
  gaps: {
    en: 'Prometheus has no data on queries for {duration} in all, first at {time}. The real peak may be higher.',
    'zh-cn': 'Prometheus 的查询数据共缺失 {duration}，最早出现在 {time}。实际峰值可能更高。',
  },
  shortPeak: {
    en: 'The history of queries covers only {duration}. The peak of a whole week may be higher.',
    'zh-cn': '查询的历史数据只有 {duration}。一整周的峰值可能更高。',
  },
  shortGrowth: {
    en: 'The history of the data size covers only {duration}. It takes a week to fit workload.growth.',
    'zh-cn': '数据量的历史只有 {duration}。拟合 workload.growth 需要一周的数据。',
  },
  shrinks: {
    en: 'The data has shrunk since {since}, so workload.growth was not measured.',
    'zh-cn': '自 {since} 以来数据量在减少，因此未测得 workload.growth。',
  },
  uneven: {
    en: 'The data grew unevenly since {since}, as after a bulk load or a cleanup. Check workload.growth.',
    'zh-cn': '自 {since} 以来数据增长不均匀，可能有过批量导入或清理。请核对 workload.growth。',
  },
  differ: {
    en: 'The machines differ in {key}: from {least} to {most}. The plan has the smallest.',
    'zh-cn': '各机器的 {key} 不同：从 {least} 到 {most}。规划文件取最小值。',
  },
  partial: {
    en: 'Prometheus answered with only a part of its data ({reason}). The measured values may be too low. Import again when all its sources are up.',
    'zh-cn': 'Prometheus 只返回了部分数据（{reason}），实测值可能偏低。请在所有数据源恢复后重新导入。',
  },
  partialSource: {
    en: '{source}; the replies were partial, so it may be too low',
    'zh-cn': '{source}；响应不完整，该值可能偏低',
  },
  copies: {
    en: 'Prometheus has several series of one instance, which differ in {labels}. Each instance is counted once.',
    'zh-cn': 'Prometheus 中同一实例有多条时间序列，区别在于标签 {labels}。每个实例只计一次。',
  },
  down: {
    en: 'Prometheus cannot reach {instances} now. The shares of the CPU count their cores too.',
    'zh-cn': 'Prometheus 当前无法采集 {instances}。计算 CPU 使用率时仍计入这些节点的核数。',
  },
  fewerNodes: {
    en: '{before} {name} ran at the peak, but Prometheus knows only {count} now. If the others are down and not removed, {key} is too high.',
    'zh-cn':
      '峰值时有 {before} 个 {name} 在运行，但 Prometheus 当前只有 {count} 个。如果其余节点只是宕机而非已缩容，则 {key} 偏高。',
  },
  guessedPort: {
    en: 'Prometheus knows only the status port of the TiDB server {instance}. Check its port {port} in the topology.',
    'zh-cn': 'Prometheus 只记录了 TiDB 节点 {instance} 的状态端口。请核对拓扑中它的端口 {port}。',
  },
} as const satisfies Record<string, Template>;
