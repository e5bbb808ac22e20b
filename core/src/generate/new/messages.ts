/** The comments in the files of a new cluster. */
import { type Arguments, type Language, message, render, type Template } from '../../base/messages/message';
import { wrapped } from '../../model/results/width';

const words = {
  survivesZone: {
    en: 'TiDB on {machines} machines in {zones} zones. It keeps serving when any one zone fails.',
    'zh-cn': '{machines} 台机器、{zones} 个可用区的 TiDB 集群。任意 1 个可用区故障时仍可提供服务。',
  },
  survivesRegion: {
    en: 'TiDB on {machines} machines in {zones} regions. It keeps serving when any one region fails.',
    'zh-cn': '{machines} 台机器、{zones} 个地域的 TiDB 集群。任意 1 个地域故障时仍可提供服务。',
  },
  survivesRack: {
    en: 'TiDB on {machines} machines in three racks. It keeps serving when any one rack fails.',
    'zh-cn': '{machines} 台机器、三个机架的 TiDB 集群。任意 1 个机架故障时仍可提供服务。',
  },
  survivesMachine: {
    en: 'TiDB on {machines} machines. It keeps serving when any one machine fails.',
    'zh-cn': '{machines} 台机器的 TiDB 集群。任意 1 台机器故障时仍可提供服务。',
  },
  survivesNothing: {
    en: 'TiDB to try out. With fewer than three machines the loss of one stops it, and may lose data.',
    'zh-cn': '用于试用的 TiDB。机器少于三台时，任意 1 台故障都会中断服务，并可能丢失数据。',
  },
  exampleAddresses: {
    en: 'The addresses are examples. Rename Symbol (F2) on one changes it here and in the plan.',
    'zh-cn': '地址均为示例。在某个地址上使用“重命名符号”（F2），会同时修改本文件和规划文件。',
  },
  deploy: { en: 'To deploy it:', 'zh-cn': '部署命令：' },
  oneCopy: {
    en: 'One copy of the data: there is no other machine for a second.',
    'zh-cn': '数据只有一个副本：没有其他机器可放第二个。',
  },
  copies: {
    en: 'Three copies of all data. When one is lost, two are still a majority.',
    'zh-cn': '全部数据保存三个副本。失去一个后，剩余两个仍为多数派。',
  },
  fiveCopies: {
    en: 'Five copies of all data. When two are lost, three are still a majority.',
    'zh-cn': '全部数据保存五个副本。失去两个后，剩余三个仍为多数派。',
  },
  zoneLevels: {
    en: 'PD puts the copies in different zones, and within a zone on different machines.',
    'zh-cn': 'PD 将副本放在不同的可用区；同一可用区内放在不同的机器上。',
  },
  shortLabels: {
    en: 'Close reads need the name "zone". TiDB Operator gives each store and TiDB the zone of its Node.',
    'zh-cn': '就近读取要求标签名为 "zone"。TiDB Operator 会将 Node 的可用区设置到各 TiKV 和 TiDB。',
  },
  rackLevels: {
    en: 'PD puts the copies in different racks, and within a rack on different machines.',
    'zh-cn': 'PD 将副本放在不同的机架；同一机架内放在不同的机器上。',
  },
  hostLevel: {
    en: 'PD puts the copies on different machines.',
    'zh-cn': 'PD 将副本放在不同的机器上。',
  },
  twoZones: {
    en: 'PD puts the copies on different machines. Zones are left out: one of two always holds two of three copies.',
    'zh-cn': 'PD 将副本放在不同的机器上。未使用可用区标签：两个可用区中必有一个持有三个副本中的两个。',
  },
  isolation: {
    en: 'Never two copies on one machine, even while others are down.',
    'zh-cn': '即使其他机器故障，也不会在同一台机器上放置两个副本。',
  },
  wideIsolation: {
    en: 'Never two copies in one {level}, even while others are down.',
    'zh-cn': '即使其他 {level} 故障，也不会在同一个 {level} 放置两个副本。',
  },
  sharedMemory: {
    en: 'TiKV takes 45 % of the memory by default. Here it shares the machine with TiDB and PD.',
    'zh-cn': 'TiKV 默认占用 45% 的内存。此处它与 TiDB、PD 共用机器。',
  },
  members: {
    en: 'Two of three PD are a majority, so one may fail.',
    'zh-cn': '三个 PD 中的两个即为多数派，失去一个没有影响。',
  },
  fiveMembers: {
    en: 'Three of five PD are a majority, so two may fail.',
    'zh-cn': '五个 PD 中的三个即为多数派，失去两个没有影响。',
  },
  tidb: {
    en: 'SQL. Put a load balancer in front of them.',
    'zh-cn': 'SQL 服务。请在前面部署负载均衡。',
  },
  behindProxy: {
    en: 'SQL. Clients reach them through TiProxy.',
    'zh-cn': 'SQL 服务。客户端通过 TiProxy 访问。',
  },
  tiproxy: {
    en: 'Clients connect here. Put a load balancer or a virtual IP in front of them.',
    'zh-cn': '客户端连接入口。请在前面部署负载均衡或配置虚拟 IP。',
  },
  graceful: {
    en: 'Seconds for TiProxy to move the sessions off a server that stops. Keep it above your longest transaction.',
    'zh-cn': 'TiDB 停止前留给 TiProxy 迁移会话的秒数。应大于最长事务的耗时。',
  },
  ticdc: {
    en: 'They copy the changes. Create the changefeeds once the cluster is up.',
    'zh-cn': '用于同步数据变更。请在集群启动后创建 changefeed。',
  },
  oneTidb: { en: 'SQL.', 'zh-cn': 'SQL 服务。' },
  oneStore: { en: 'The data.', 'zh-cn': '数据节点。' },
  stores: {
    en: 'The data. Give each machine a host label of its own.',
    'zh-cn': '数据节点。每台机器使用各自的 host 标签。',
  },
  storesInZones: {
    en: 'The data. All zones have the same number of stores, since each holds a copy of everything.',
    'zh-cn': '数据节点。每个可用区的 store 数量相同，因为每个可用区都保存一份完整数据。',
  },
  severalStores: {
    en: 'Each machine runs {stores} stores. A store knows nothing of the others, so each gets its share of the memory, the cores and the disk.',
    'zh-cn': '每台机器运行 {stores} 个 TiKV。各实例互不感知，因此需分别限定其内存、CPU 和磁盘份额。',
  },
  besidePd: {
    en: 'A TiDB server beside PD has a memory limit, so that a large query leaves memory for PD.',
    'zh-cn': '与 PD 混部的 TiDB 设有内存上限，避免大查询占用 PD 的内存。',
  },
  tiflash: {
    en: 'Columns for analytics. To keep the replicas of a table apart: ALTER TABLE … SET TIFLASH REPLICA 2 LOCATION LABELS {labels};',
    'zh-cn':
      '用于分析的列存。如需分散某张表的副本：ALTER TABLE … SET TIFLASH REPLICA 2 LOCATION LABELS {labels};',
  },
  bucket: {
    en: 'Example endpoint and bucket. This file has no keys: give TiFlash a role with the policy in {policy}.',
    'zh-cn': 'endpoint 和 bucket 均为示例。本文件不含密钥：请为 TiFlash 绑定具有 {policy} 所列权限的角色。',
  },
  computePart: {
    en: 'The Compute Nodes of TiFlash. A TidbCluster has one configuration for TiFlash, so a second one joins the first.',
    'zh-cn':
      'TiFlash 的 Compute Node。一个 TidbCluster 只有一份 TiFlash 配置，因此用第二个 TidbCluster 加入第一个。',
  },
  plan: {
    en: 'What the cluster has to hold and to survive. Regionwise reads it together with the topology.',
    'zh-cn': '集群需要存储的数据和需要承受的故障。Regionwise 会与拓扑文件一起读取。',
  },
  data: {
    en: 'One copy with its indexes, before compression.',
    'zh-cn': '单副本，含索引，压缩前。',
  },
  objective: {
    en: 'Any one of these may fail. Regionwise reports what prevents it.',
    'zh-cn': '任意一个故障时仍须提供服务。Regionwise 会报告与此不符之处。',
  },
  hardware: {
    en: 'The machines. Replace these figures with yours: sizes are checked against them.',
    'zh-cn': '机器规格。请改为实际配置：容量与内存据此检查。',
  },
  designed: {
    en: 'The machines of the design. Sizes are checked against them.',
    'zh-cn': '设计方案选用的机型。容量与内存据此检查。',
  },
  places: {
    en: 'Where the machines without data are. The others have labels in the topology.',
    'zh-cn': '不含数据的机器所在的位置。其余机器的位置见拓扑文件中的标签。',
  },
  zoneNames: {
    en: 'Example names. `kubectl get nodes -L topology.kubernetes.io/zone` prints yours.',
    'zh-cn': '示例名称。`kubectl get nodes -L topology.kubernetes.io/zone` 可列出实际名称。',
  },
  spread: {
    en: 'Pods of one kind run apart: PD can keep copies apart only where the stores are.',
    'zh-cn': '同类 Pod 分开运行：只有 TiKV 分开，PD 才能将副本分开。',
  },
  retain: {
    en: 'Volumes outlive the cluster that used them.',
    'zh-cn': '删除集群后仍保留数据卷。',
  },
  memoryLimit: {
    en: 'TiKV takes 45 % of its limit as block cache. With requests as large, the Node cannot run short of memory.',
    'zh-cn': 'TiKV 将 limit 的 45% 用作 block cache。requests 与 limits 相同，可避免 Node 内存不足。',
  },
  failover: {
    en: 'No Pods in place of failed ones: the spread would leave them Pending.',
    'zh-cn': '故障时不新增 Pod：按上述分布约束，它们会一直处于 Pending。',
  },
} as const satisfies Readonly<Record<string, Template>>;

/** The first comment of a topology, by what it survives. */
export const survivalWords = {
  region: 'survivesRegion',
  zone: 'survivesZone',
  rack: 'survivesRack',
  machine: 'survivesMachine',
  nothing: 'survivesNothing',
} as const;

/** Columns of a line of comment at most. */
const columnsMost = 100;

/** A comment at a column, in lines. */
export function comment(
  word: keyof typeof words,
  language: Language,
  column: number,
  args: Arguments = {},
): readonly string[] {
  const text = render(message(words[word], args), language);
  const start = `${' '.repeat(column)}# `;
  return wrapped(text, columnsMost - start.length).map((line) => start + line);
}
