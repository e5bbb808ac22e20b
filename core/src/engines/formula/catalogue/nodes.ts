/** How many nodes of each kind, and what they add up to. */
import { derived, type Formula } from '../formula';

const role = {
  tidb: { en: 'TiDB', 'zh-cn': 'TiDB' },
  tikv: { en: 'TiKV', 'zh-cn': 'TiKV' },
  pd: { en: 'PD', 'zh-cn': 'PD' },
  tiflash: { en: 'TiFlash', 'zh-cn': 'TiFlash' },
} as const;

export const nodes: readonly Formula[] = [
  {
    name: 'tidb_count',
    unit: 'count',
    expression: 'tidb_for_load',
    title: { en: 'TiDB servers needed', 'zh-cn': '所需 TiDB 节点数' },
    explanation: {
      en: 'So many that the load is carried with one server, or one failure domain, lost; at least two.',
      'zh-cn': '在一个节点（或一个故障域）失效时仍能承载负载；至少两个。',
    },
    source: 'TiDB documentation: hardware-and-software-requirements (at least 2)',
  },
  {
    name: 'tikv_stores_for_disk',
    unit: 'count',
    expression: 'tikv_for_disk',
    title: { en: 'TiKV stores for the data', 'zh-cn': '存储数据所需 TiKV 节点数' },
    explanation: {
      en: 'PD must find room for the copies of a lost store without filling a disk beyond the headroom.',
      'zh-cn': 'PD 须能在不超过预留空间的前提下重建失效节点的副本。',
    },
    source: 'PD: replication.isolation-level, schedule.low-space-ratio',
  },
  {
    name: 'tikv_stores_for_load',
    unit: 'count',
    expression: 'tikv_for_load',
    title: { en: 'TiKV stores for the load', 'zh-cn': '承载负载所需 TiKV 节点数' },
    explanation: {
      en: 'With one store, or one failure domain, lost.',
      'zh-cn': '在一个节点（或一个故障域）失效时。',
    },
    source: derived,
  },
  {
    name: 'tikv_count',
    unit: 'count',
    expression: 'max(tikv_stores_for_disk, tikv_stores_for_load)',
    title: { en: 'TiKV stores needed', 'zh-cn': '所需 TiKV 节点数' },
    explanation: { en: 'For data and load.', 'zh-cn': '同时满足数据量与负载。' },
    source: derived,
  },
  {
    name: 'pd_count',
    unit: 'count',
    expression: 'replicas >= 5 ? 5 : 3',
    title: { en: 'PD members needed', 'zh-cn': '所需 PD 节点数' },
    explanation: {
      en: 'As many failures as the Regions survive: three members for one, five for two.',
      'zh-cn': '与 Region 能容忍的失效数一致：三个成员容忍一个，五个容忍两个。',
    },
    source: 'TiDB documentation: hardware-and-software-requirements (at least 3)',
  },
  {
    name: 'tiflash_storage',
    unit: 'B',
    expression: 'tiflash_data * disk_per_byte / tuned_space',
    title: { en: 'TiFlash’s data on disk', 'zh-cn': 'TiFlash 磁盘占用' },
    explanation: {
      en: 'Columns with LZ4 take about what the rows take in TiKV.',
      'zh-cn': 'LZ4 压缩的列存大小与 TiKV 中的行存相近。',
    },
    source: 'TiDB Cloud, size-your-cluster; pingcap/tiflash#3671 (53 GB against 51 GB)',
  },
  {
    name: 'tiflash_count',
    unit: 'count',
    expression: 'max(tiflash_for_disk, tiflash_for_load)',
    title: { en: 'TiFlash nodes needed', 'zh-cn': '所需 TiFlash 节点数' },
    explanation: {
      en: 'For the disk and the measured load, with one node lost; at least two.',
      'zh-cn': '按磁盘与实测负载计算，容忍一个节点失效；至少两个。',
    },
    source: 'TiDB Cloud, size-your-cluster (which prints min where max is meant)',
  },
  ...(['cores', 'memory', 'disk'] as const).flatMap((what) => sums(what)),
];

function sums(what: 'cores' | 'memory' | 'disk'): Formula[] {
  const unit = what === 'cores' ? 'cores' : 'B';
  const word = {
    cores: { en: 'Cores', 'zh-cn': '核数' },
    memory: { en: 'Memory', 'zh-cn': '内存' },
    disk: { en: 'Disk', 'zh-cn': '磁盘' },
  }[what];
  // TiDB servers keep no data; their log disks are not counted.
  const roles = (['tidb', 'tikv', 'pd', 'tiflash'] as const).filter(
    (name) => what !== 'disk' || name !== 'tidb',
  );
  const explanation = { en: 'All nodes that are needed.', 'zh-cn': '所需的全部节点。' };
  const each = roles.map(
    (name): Formula => ({
      name: `${name}_${what}`,
      unit,
      expression: `${name}_count * ${name === 'tikv' && what === 'disk' ? 'store_disk' : `${name}_node_${what}`}`,
      title: { en: `${word.en} of ${role[name].en}`, 'zh-cn': `${role[name]['zh-cn']} ${word['zh-cn']}` },
      explanation,
      source: derived,
    }),
  );
  return [
    ...each,
    {
      name: `total_${what}`,
      unit,
      expression: { cores: 'machine_cores', memory: 'machine_memories', disk: 'machine_disks' }[what],
      title: { en: `${word.en} of the cluster`, 'zh-cn': `集群${word['zh-cn']}总计` },
      explanation: {
        en: 'All machines that are needed, shared ones once.',
        'zh-cn': '所需的全部机器，共用的只计一次。',
      },
      source: derived,
    },
  ];
}
