/** What formulas take from the plan and the topology. */

import { type SizedRole, sizedRoles } from '../../../base/facts/hardware';
import { roleName } from '../../../base/facts/roles';
import type { Input } from '../formula';

const rows: readonly Input[] = [
  {
    name: 'data',
    unit: 'B',
    title: { en: 'Data, one copy before compression', 'zh-cn': '数据量（单副本，压缩前）' },
  },
  { name: 'replicas', unit: 'count', title: { en: 'Replicas', 'zh-cn': '副本数' } },
  { name: 'stores', unit: 'count', title: { en: 'TiKV stores', 'zh-cn': 'TiKV 节点数' } },
  { name: 'tidb_servers', unit: 'count', title: { en: 'TiDB servers present', 'zh-cn': '现有 TiDB 节点数' } },
  {
    name: 'cpu_skew',
    unit: 'factor',
    title: { en: 'The busiest CPU against the mean', 'zh-cn': '最繁忙的 CPU 与平均值之比' },
  },
  {
    name: 'zones',
    unit: 'count',
    title: { en: 'Failure domains of the widest level', 'zh-cn': '最高级别故障域的个数' },
  },
  {
    name: 'survive_zone',
    unit: 'count',
    title: {
      en: 'A whole failure domain may fail (1) or one machine (0)',
      'zh-cn': '需容忍整个故障域（1）或一台机器（0）失效',
    },
  },
  { name: 'headroom', unit: 'share', title: { en: 'Headroom', 'zh-cn': '预留空间' } },
  {
    name: 'low_space_ratio',
    unit: 'share',
    title: { en: 'Fill at which PD places nothing more', 'zh-cn': 'PD 停止放置副本的磁盘使用率' },
  },
  { name: 'region_size', unit: 'B', title: { en: 'Region size', 'zh-cn': 'Region 大小' } },
  {
    name: 'table_regions',
    unit: 'count',
    title: { en: 'Regions that tables and indexes need at least', 'zh-cn': '表和索引至少需要的 Region 数' },
  },
  { name: 'qps', unit: '/s', title: { en: 'QPS', 'zh-cn': '每秒查询数（QPS）' } },
  { name: 'major_version', unit: 'count', title: { en: 'Major version of TiDB', 'zh-cn': 'TiDB 主版本号' } },
  { name: 'host_trip', unit: 'ms', title: { en: 'Round trip within a zone', 'zh-cn': '可用区内的往返延迟' } },
  {
    name: 'widest_trip',
    unit: 'ms',
    title: { en: 'Longest round trip between stores', 'zh-cn': 'TiKV 节点间最长的往返延迟' },
  },
  {
    name: 'leaders_near',
    unit: 'count',
    title: {
      en: 'Whether all leaders are in the application’s zone',
      'zh-cn': 'leader 是否都在应用所在的可用区',
    },
  },
  { name: 'point_share', unit: 'share', title: { en: 'Share of point gets', 'zh-cn': '点查占比' } },
  { name: 'range_share', unit: 'share', title: { en: 'Share of range scans', 'zh-cn': '范围扫描占比' } },
  {
    name: 'read_share',
    unit: 'share',
    title: { en: 'Share of reads of unknown kind', 'zh-cn': '未细分的读占比' },
  },
  { name: 'write_share', unit: 'share', title: { en: 'Share of writes', 'zh-cn': '写占比' } },
  {
    name: 'tiflash_data',
    unit: 'B',
    title: {
      en: 'Data of tables with TiFlash replicas, times replicas',
      'zh-cn': 'TiFlash 副本的数据量之和（压缩前）',
    },
  },
  {
    name: 'hot_share',
    unit: 'share',
    title: { en: 'Writes that go to one Region', 'zh-cn': '写入同一 Region 的占比' },
  },
  { name: 'row_bytes', unit: 'B', title: { en: 'Size of a row', 'zh-cn': '平均行大小' } },
  {
    name: 'block_caches',
    unit: 'B',
    title: { en: 'Block caches of all stores', 'zh-cn': '各节点 block cache 合计' },
  },
  { name: 'tikv_disk_iops', unit: '/s', title: { en: 'IOPS of a TiKV’s disk', 'zh-cn': 'TiKV 磁盘的 IOPS' } },
  {
    name: 'tikv_disk_bandwidth',
    unit: 'B/s',
    title: { en: 'Bandwidth of a TiKV’s disk', 'zh-cn': 'TiKV 磁盘的带宽' },
  },
  { name: 'connections', unit: 'count', title: { en: 'Connections of clients', 'zh-cn': '客户端连接数' } },
  {
    name: 'tidb_connection_limit',
    unit: 'count',
    title: { en: 'Connections that a TiDB server accepts', 'zh-cn': '单个 TiDB 节点的最大连接数' },
  },
  { name: 'machine_bandwidth', unit: 'B/s', title: { en: 'Bandwidth of a machine', 'zh-cn': '单机带宽' } },
  {
    name: 'tidb_for_load',
    unit: 'count',
    title: {
      en: 'TiDB servers that carry the load with one failure',
      'zh-cn': '一次故障后仍能承载负载的 TiDB 节点数',
    },
  },
  {
    name: 'tikv_for_disk',
    unit: 'count',
    title: {
      en: 'TiKV stores that hold all copies with one failure',
      'zh-cn': '一次故障后仍能容纳全部副本的 TiKV 节点数',
    },
  },
  {
    name: 'tikv_for_load',
    unit: 'count',
    title: {
      en: 'TiKV stores that carry the load with one failure',
      'zh-cn': '一次故障后仍能承载负载的 TiKV 节点数',
    },
  },
  {
    name: 'tiflash_for_disk',
    unit: 'count',
    title: {
      en: 'TiFlash nodes that hold all copies with one failure',
      'zh-cn': '一次故障后仍能容纳全部副本的 TiFlash 节点数',
    },
  },
  {
    name: 'tiflash_for_load',
    unit: 'count',
    title: {
      en: 'TiFlash nodes that carry the measured load with one failure',
      'zh-cn': '一次故障后仍能承载实测负载的 TiFlash 节点数',
    },
  },
  { name: 'machine_cores', unit: 'cores', title: { en: 'Cores of the machines', 'zh-cn': '各机器的核数' } },
  { name: 'machine_memories', unit: 'B', title: { en: 'Memory of the machines', 'zh-cn': '各机器的内存' } },
  { name: 'machine_disks', unit: 'B', title: { en: 'Disks of the machines', 'zh-cn': '各机器的磁盘' } },
  { name: 'object_bytes', unit: 'B', title: { en: 'Data in S3', 'zh-cn': 'S3 中的数据量' } },
  { name: 's3_price', unit: 'USD/GB/month', title: { en: 'Price of S3', 'zh-cn': 'S3 的价格' } },
  {
    name: 'crossing_share',
    unit: 'share',
    title: {
      en: 'Share of copies and leaders in another zone',
      'zh-cn': '位于其他可用区的副本与 leader 占比',
    },
  },
  {
    name: 'crossing_reads',
    unit: 'share',
    title: { en: 'Reads that go to the leader', 'zh-cn': '发往 leader 的读取占比' },
  },
  {
    name: 'traffic_price',
    unit: 'USD/GB',
    title: { en: 'Price of traffic between zones', 'zh-cn': '可用区间流量的价格' },
  },
  {
    name: 'failures_of_all',
    unit: '/year',
    title: { en: 'Failures of all machines and places', 'zh-cn': '全部机器与位置的失效次数' },
  },
  { name: 'repair_time', unit: 'h', title: { en: 'Time of a repair', 'zh-cn': '修复时间' } },
  { name: 'machine_price', unit: 'USD/h', title: { en: 'Price of the machines', 'zh-cn': '各机器的价格' } },
  ...sizedRoles.flatMap((role) => nodeInputs(role)),
];

function nodeInputs(role: SizedRole): Input[] {
  const name = roleName(role);
  const node: Input[] = [
    {
      name: `${role}_node_cores`,
      unit: 'cores',
      title: { en: `Cores of a ${name} node`, 'zh-cn': `单个 ${name} 节点的核数` },
    },
    {
      name: `${role}_node_memory`,
      unit: 'B',
      title: { en: `Memory of a ${name} node`, 'zh-cn': `单个 ${name} 节点的内存` },
    },
    {
      name: `${role}_price`,
      unit: 'USD/h',
      title: { en: `Price of a ${name} node`, 'zh-cn': `单个 ${name} 节点的价格` },
    },
  ];
  if (role === 'tikv') return node;
  return [
    ...node,
    {
      name: `${role}_node_disk`,
      unit: 'B',
      title: { en: `Disk of a ${name} node`, 'zh-cn': `单个 ${name} 节点的磁盘` },
    },
  ];
}

export const inputs: ReadonlyMap<string, Input> = new Map(rows.map((row) => [row.name, row]));
