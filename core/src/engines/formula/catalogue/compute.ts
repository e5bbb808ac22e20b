/** Cores that the queries need. */
import { assumed, derived, type Formula } from '../formula';
import { latency } from './latency';
import { statementCosts } from './statement-costs';

/** The share of the cores to plan for. */
export const cpuLimit = 0.8;

export const compute: readonly Formula[] = [
  {
    name: 'tso_rate',
    unit: '/s',
    expression: 'qps * (point_share + range_share + read_share + 2 * write_share)',
    title: { en: 'Timestamps requested from PD', 'zh-cn': '向 PD 请求的时间戳' },
    explanation: {
      en: 'One for a read, two for a transaction that writes; TiDB asks for many at once. Point gets by \
primary key in autocommit need none, which is not counted here.',
      'zh-cn': '读取一次，写事务两次；TiDB 会批量请求。自动提交的主键点查不需要时间戳，此处未扣除。',
    },
    source: 'TiDB documentation: latency-breakdown',
  },
  {
    name: 'tso_limit',
    unit: '/s',
    expression: { low: '1070000/1 s', mid: '1070000/1 s', high: '5240000/1 s' },
    title: { en: 'Timestamps that one PD leader gives', 'zh-cn': '单个 PD leader 的时间戳上限' },
    explanation: {
      en: 'Measured with one client; the protocol’s own limit is 262,144 each 50 ms.',
      'zh-cn': '单客户端实测；协议上限为每 50 ms 262,144 个。',
    },
    source: 'tikv/pd: pd-tso-bench; pd-configuration-file, tso-update-physical-interval',
  },
  {
    name: 'pd_tso_use',
    unit: 'share',
    expression: 'tso_rate / tso_limit',
    title: { en: 'Use of PD’s timestamps', 'zh-cn': 'PD 时间戳能力的使用率' },
    explanation: { en: 'Timestamps are the work of one leader.', 'zh-cn': '时间戳由单个 leader 分配。' },
    source: derived,
  },
  {
    name: 'tikv_region_use',
    unit: 'share',
    expression: 'peers_per_store / peers_comfortable',
    title: { en: 'Use of a store’s Region budget', 'zh-cn': '单节点 Region 数的使用率' },
    explanation: {
      en: 'Beyond it TiKV needs tuning or larger Regions.',
      'zh-cn': '超过后需要调优或增大 Region。',
    },
    source: 'TiDB documentation: massive-regions-best-practices',
  },
  {
    name: 'tikv_disk_use',
    unit: 'share',
    expression: 'storage_per_store_with_headroom / store_disk',
    title: { en: 'Use of TiKV’s disks, headroom counted', 'zh-cn': 'TiKV 磁盘使用率（含预留）' },
    explanation: { en: 'Above 100 % the headroom is not kept.', 'zh-cn': '超过 100 % 则无法保持预留。' },
    source: derived,
  },
];

export const textbookCompute: readonly Formula[] = [
  {
    name: 'tidb_qps_per_server',
    unit: '/s',
    expression: { low: '5000/1 s', mid: '7500/1 s', high: '10000/1 s' },
    title: { en: 'QPS of one TiDB server', 'zh-cn': '单个 TiDB 节点的 QPS' },
    explanation: {
      en: 'The text’s range; it depends on the statements.',
      'zh-cn': '教材给出的范围，取决于语句。',
    },
    source: 'TiDB capacity-planning text: 5,000–10,000 QPS a server',
  },
  {
    name: 'tidb_servers_for_load',
    unit: 'count',
    expression: 'qps / tidb_qps_per_server',
    title: { en: 'TiDB servers that the load keeps busy', 'zh-cn': '负载占用的 TiDB 节点数' },
    explanation: { en: 'Without a reserve for failures.', 'zh-cn': '不含故障冗余。' },
    source: 'TiDB capacity-planning text',
  },
  {
    name: 'tidb_use',
    unit: 'share',
    expression: 'qps / (tidb_servers * tidb_qps_per_server)',
    title: { en: 'Use of the TiDB servers', 'zh-cn': 'TiDB 节点的使用率' },
    explanation: { en: 'All of them up.', 'zh-cn': '全部可用时。' },
    source: 'TiDB capacity-planning text',
  },
];

export const physicalCompute: readonly Formula[] = [
  {
    name: 'cpu_limit',
    unit: 'share',
    expression: `${100 * cpuLimit} %`,
    title: { en: 'CPU use to plan for', 'zh-cn': '规划的 CPU 使用率上限' },
    explanation: {
      en: 'Above it waiting times grow faster than the load.',
      'zh-cn': '超过后等待时间的增长快于负载。',
    },
    source: assumed,
  },
  ...statementCosts,
  ...latency,
  {
    name: 'tidb_servers_for_load',
    unit: 'count',
    expression: 'tidb_cores_needed / tidb_node_cores',
    title: { en: 'TiDB servers that the load keeps busy', 'zh-cn': '负载占用的 TiDB 节点数' },
    explanation: { en: 'Without a reserve for failures.', 'zh-cn': '不含故障冗余。' },
    source: derived,
  },
  {
    name: 'tidb_use',
    unit: 'share',
    expression: 'tidb_cores_needed / (tidb_servers * tidb_node_cores)',
    title: { en: 'Use of the TiDB servers', 'zh-cn': 'TiDB 节点的使用率' },
    explanation: {
      en: 'Of the CPU use that is planned for, all of them up.',
      'zh-cn': '相对规划的 CPU 使用率，全部可用时。',
    },
    source: derived,
  },
  {
    name: 'tikv_cpu_use',
    unit: 'share',
    expression: 'tikv_cores_needed / (stores * tikv_node_cores)',
    title: { en: 'Use of TiKV’s cores', 'zh-cn': 'TiKV 核的使用率' },
    explanation: {
      en: 'Of the CPU use that is planned for, all stores up.',
      'zh-cn': '相对规划的 CPU 使用率，全部可用时。',
    },
    source: derived,
  },
  {
    name: 'tikv_hot_cores',
    unit: 'cores',
    expression: 'qps * write_share * hot_share * tikv_write_cost * tikv_cpu_error / 2 / cpu_limit * 1 cores',
    title: { en: 'Cores for the Region that takes all inserts', 'zh-cn': '承受全部插入的 Region 所需核数' },
    explanation: {
      en: 'Rows with rising keys all go to the last Region. The store of its leader does about half of the work.',
      'zh-cn': '主键递增的行都写入最后一个 Region，其 leader 所在节点约承担一半的工作。',
    },
    source: 'TiDB documentation: troubleshoot-hot-spot-issues, auto-random',
  },
  {
    name: 'pd_query_cost',
    unit: 'us',
    expression: { low: '14 us', mid: '25 us', high: '46 us' },
    title: { en: 'CPU time of PD’s leader for a query', 'zh-cn': '每查询的 PD leader CPU 时间' },
    explanation: {
      en: 'With a million QPS the leader used 46 cores, and 14 after tuning. The middle value \
is between them.',
      'zh-cn': '每秒一百万查询时 leader 占用 46 核，调优后为 14 核；中间值介于两者之间。',
    },
    source: 'TiDB documentation: best-practices-on-public-cloud',
  },
  {
    name: 'pd_cores_needed',
    unit: 'cores',
    expression: 'qps * pd_query_cost / cpu_limit * 1 cores',
    title: { en: 'Cores that PD’s leader needs', 'zh-cn': 'PD leader 所需核数' },
    explanation: {
      en: 'At the planned CPU use. Other members do not help.',
      'zh-cn': '按规划的使用率；增加成员没有帮助。',
    },
    source: derived,
  },
];
