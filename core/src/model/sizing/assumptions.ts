/** What sizing takes for granted, in the reader's language. */
import type { Template } from '../../base/messages/message';

export const assumed = {
  noPlan: {
    en: 'There is no plan next to the topology. The needs of the workload are not known, and the counts \
are those of the topology.',
    'zh-cn': '拓扑旁没有规划文件：负载需求未知，节点数取自拓扑。',
  },
  noData: {
    en: 'The plan gives no data (workload.data): TiKV’s stores are counted as the topology has them.',
    'zh-cn': '规划文件未给出数据量（workload.data）：TiKV 节点数取自拓扑。',
  },
  noQps: {
    en: 'The plan gives no queries (workload.qps): TiDB servers are counted as in the topology, and cores \
are not checked.',
    'zh-cn': '规划文件未给出查询量（workload.qps）：TiDB 节点数取自拓扑，不评估核数。',
  },
  dataFromTables: {
    en: 'The data is the sum of the plan’s tables: rows times row, and about 45 bytes for each index entry.',
    'zh-cn': '数据量为规划文件中各表之和：行数乘以行大小，每个索引项约 45 字节。',
  },
  dataCounted: {
    en: 'Regions and bytes are those that PD counts, not those of the plan.',
    'zh-cn': 'Region 数与数据量以 PD 的统计为准，不用规划文件中的数值。',
  },
  dataFromRegions: {
    en: 'The data is estimated from the measured number of Regions, each full.',
    'zh-cn': '数据量按实测 Region 数推算，每个 Region 视为填满。',
  },
  dataFromUse: {
    en: 'The data is estimated from the measured use of the stores, with the modelled compression.',
    'zh-cn': '数据量按实测磁盘占用推算，压缩比取模型值。',
  },
  measuredUse: {
    en: 'Space on disk follows observed.storeUsed, not the modelled compression.',
    'zh-cn': '磁盘占用以 observed.storeUsed 为准，不用模型的压缩比。',
  },
  indexesIncluded: {
    en: 'workload.data counts the indexes too: one copy, before compression.',
    'zh-cn': 'workload.data 已包含索引：单副本，压缩前。',
  },
  mix: {
    en: 'The share of reads is not given: 80 % is assumed, between 50 % and 95 %.',
    'zh-cn': '未给出读占比：取 80 %，范围 50 %–95 %。',
  },
  hotRegion: {
    en: 'All inserts into {table} go to its last Region, because its keys increase. More stores do not help, but AUTO_RANDOM spreads them.',
    'zh-cn': '{table} 的主键递增，插入全部落在最后一个 Region：增加节点没有帮助。可用 AUTO_RANDOM 打散。',
  },
  noWrites: {
    en: 'The write rate is unknown, so old versions of rows are not counted.',
    'zh-cn': '写入量未知：旧版本数据按零计算。',
  },
  headroom: { en: 'Headroom of 20 % is assumed.', 'zh-cn': '预留空间取 20 %。' },
  noStores: {
    en: 'The topology has no TiKV: {count} stores are assumed.',
    'zh-cn': '拓扑中没有 TiKV：按 {count} 个节点计算。',
  },
  shape: {
    en: '{role} nodes are assumed to have {machine} each.',
    'zh-cn': '假定每个 {role} 节点为 {machine}。',
  },
  diskClass: {
    en: 'No disk is given for TiKV: no count follows from its size. The totals take the next larger class.',
    'zh-cn': '未给出 TiKV 的磁盘：节点数不受磁盘大小影响，合计值按能容纳的下一档规格计算。',
  },
  someDisks: {
    en: 'The disks of {unknown} of {all} TiKV stores are not given: they are assumed to hold as much as the \
others.',
    'zh-cn': '{all} 个 TiKV 节点中有 {unknown} 个未给出磁盘：假定其数据量与其他节点相同。',
  },
  survive: {
    en: 'objectives.survive: {level} is not a location label of the topology with two values or more. The counts allow for the loss of one machine.',
    'zh-cn': 'objectives.survive：{level} 不是拓扑中至少有两个取值的位置标签：按一台机器失效规划。',
  },
  tiflashTables: {
    en: 'The plan does not say which tables have TiFlash replicas (workload.tables[].tiflash). TiFlash is counted as in the topology.',
    'zh-cn': '未给出哪些表有 TiFlash 副本（workload.tables[].tiflash）：TiFlash 节点数取自拓扑。',
  },
  disaggregated: {
    en: 'TiFlash is disaggregated: its data is in S3. Write and Compute Nodes are counted as in the \
topology.',
    'zh-cn': 'TiFlash 为存算分离架构：数据位于 S3；Write Node 与 Compute Node 数取自拓扑。',
  },
  statements: {
    en: 'The CPU time of a query is estimated from benchmarks. observed.qps, tidbCpu and tikvCpu replace the estimate.',
    'zh-cn': '查询的 CPU 开销按基准测试估算。填写 observed.qps、tidbCpu 与 tikvCpu 后以实测为准。',
  },
  costPerQuery: {
    en: 'Queries are assumed to cost what those of sysbench do. The range goes up to {most} times that on TiDB, as without prepared statements. workload.costPerQuery narrows it.',
    'zh-cn':
      '假定查询开销与 sysbench 相当。TiDB 的范围上限为其 {most} 倍，对应未使用预处理语句的情况。可用 workload.costPerQuery 缩小范围。',
  },
  autocommit: {
    en: 'Writes are assumed to come six to a transaction. The range includes autocommit, where a write costs about twice as much. workload.autocommit narrows it.',
    'zh-cn':
      '假定每个事务包含六条写语句。范围涵盖自动提交的情况，此时写入开销约为两倍。可用 workload.autocommit 缩小范围。',
  },
  latencyGuide: {
    en: 'For a p99 of 100 ms, TiDB Cloud’s sizing guide takes 3 times the TiDB and 4 times the TiKV nodes that the load fills, and twice as many for 300 ms. No measurement checks our p99, so test it under load.',
    'zh-cn':
      '按 TiDB Cloud 的规格指南，p99 达到 100 ms 需要满载节点数 3 倍的 TiDB 和 4 倍的 TiKV，300 ms 则需要 2 倍。这里的 p99 未经实测验证，请通过压测确认。',
  },
  measuredCpu: {
    en: 'By its measured CPU, {role} needs {measured} cores; the model gave {modelled}.',
    'zh-cn': '按实测 CPU，{role} 需要 {measured} 核，模型估算为 {modelled} 核。',
  },
  latency: {
    en: 'The p99 is that of one statement on the nodes present, with leaders in every place, no lock conflicts and \
no waiting for disks. If placement rules keep the leaders near the application, name its zone in workload.zone.',
    'zh-cn':
      'p99 指现有节点上单条语句的延迟，假定 leader 分布在各处、无锁冲突、磁盘无排队。若放置规则使 leader 靠近应用，请在 workload.zone 中填写应用所在的可用区。',
  },
  nearLatency: {
    en: 'The p99 is that of one statement on the nodes present, with no lock conflicts and no waiting for disks. \
PD’s leader is taken to be in the application’s zone: give that member the highest leader_priority.',
    'zh-cn':
      'p99 指现有节点上单条语句的延迟，假定无锁冲突、磁盘无排队，且 PD leader 位于应用所在的可用区：请为该成员设置最高的 leader_priority。',
  },
  noLatency: {
    en: 'The textbook profile has no latency: compare objectives.p99 with latency.p99@physical.',
    'zh-cn': 'textbook 模型不含延迟：请将 objectives.p99 与 latency.p99@physical 比较。',
  },
  slip: {
    en: 'The capacity-planning text itself adds its example up to 66 cores and 312 GB. That is a mistake: \
three TiDB of 16 cores and 32 GB, three TiKV of 16 cores and 64 GB and three PD of 4 cores and 16 GB are \
108 cores and 336 GB.',
    'zh-cn':
      '容量规划文中示例的合计为 66 核、312 GB，系笔误：三个 16 核 32 GB 的 TiDB、三个 16 核 64 GB 的 TiKV 与三个 4 核 16 GB 的 PD 合计 108 \
核、336 GB。',
  },
  regionSize: {
    en: 'The size of Regions is assumed to be {size}, the default of {version}.',
    'zh-cn': 'Region 大小取 {version} 的默认值 {size}。',
  },
  beyond: {
    en: 'No published cluster has {count} Regions, so the figures are extrapolated. Use larger Regions, fewer small tables, or several clusters.',
    'zh-cn':
      '{count} 个 Region 超出所有公开集群的规模：结果仅为推算，没有经验依据。请考虑增大 Region、减少小表或拆分集群。',
  },
  tooFewMachines: {
    en: 'There are fewer machines with TiKV ({machines}) than replicas ({replicas}).',
    'zh-cn': '运行 TiKV 的机器数（{machines}）少于副本数（{replicas}）。',
  },
  unplaced: {
    en: 'The {level} of {count} nodes is unknown. They are assumed to be spread evenly over {domains} of them.',
    'zh-cn': '{count} 个节点所在的 {level} 未知，假定它们均匀分布在 {domains} 个 {level} 中。',
  },
  sharedCores: {
    en: 'Components on one machine share its cores, unless they are pinned. New nodes get machines of their own.',
    'zh-cn': '同一台机器上的组件共用其 CPU（已绑核的除外）。新增节点按独占机器计算。',
  },
  equalClasses: {
    en: 'The amount of data under each policy or rule is unknown, and assumed to be equal. Add rows and row to the plan’s tables.',
    'zh-cn': '各放置策略或规则下的数据量未知，假定彼此相等。请在规划文件的 tables 中填写 rows 和 row。',
  },
  unpriced: {
    en: 'The cost leaves out {count} machines that run only other components, such as TiCDC or monitoring. Set prices.node.',
    'zh-cn': '费用未包含 {count} 台仅运行其他组件（如 TiCDC、监控）的机器。请设置 prices.node。',
  },
} as const satisfies Readonly<Record<string, Template>>;

/** Where a value comes from, as a derivation says it. */
export const sources = {
  plan: { en: 'plan', 'zh-cn': '规划文件' },
  converted: { en: 'plan, with an assumed factor', 'zh-cn': '规划文件，按假设的系数换算' },
  topology: { en: 'topology', 'zh-cn': '拓扑' },
  counted: { en: 'counted by PD', 'zh-cn': 'PD 统计' },
  measured: { en: 'measured (plan: observed)', 'zh-cn': '实测（规划文件 observed）' },
  formulas: { en: 'plan: formulas', 'zh-cn': '规划文件 formulas' },
  assumption: { en: 'assumption of Regionwise', 'zh-cn': 'Regionwise 的假设' },
  fewest: {
    en: 'the fewest that carry it as it grows, with one failure',
    'zh-cn': '在增长后仍能容忍一次故障的最少节点数',
  },
  grown: { en: 'at the horizon', 'zh-cn': '预测期末' },
  machines: { en: 'machines that are needed, shared ones once', 'zh-cn': '所需的机器，共用的只计一次' },
  rules: { en: 'placement rules and policies', 'zh-cn': '放置规则与放置策略' },
  pd: { en: 'PD: replication settings', 'zh-cn': 'PD：副本配置' },
} as const satisfies Readonly<Record<string, Template>>;
