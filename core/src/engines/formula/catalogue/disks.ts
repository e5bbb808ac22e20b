/** The parts of the space budget of a disk, for every component. */
import { advisedPdBytes } from '../../../base/facts/hardware';
import { assumed, derived, type Formula, type Input } from '../formula';

export const diskInputs: readonly Input[] = [
  {
    name: 'write_nodes',
    unit: 'count',
    title: { en: 'TiFlash Write Nodes', 'zh-cn': 'TiFlash Write Node 数' },
  },
  {
    name: 'changefeed_nodes',
    unit: 'count',
    title: { en: 'TiCDC nodes', 'zh-cn': 'TiCDC 节点数' },
  },
  {
    name: 'monitored_processes',
    unit: 'count',
    title: { en: 'Processes that Prometheus scrapes', 'zh-cn': 'Prometheus 采集的进程数' },
  },
  {
    name: 'metrics_retention',
    unit: 's',
    title: { en: 'Retention of metrics', 'zh-cn': '监控数据保留时间' },
  },
];

const requirements = 'TiDB documentation: hardware-and-software-requirements';
const textbook = 'TiDB capacity-planning text: raw × replicas × 1.5 × 1.2';

const titles = {
  copies: { en: 'All copies on the disks of TiKV', 'zh-cn': 'TiKV 磁盘上的全部副本' },
  data: { en: 'Live data in all copies', 'zh-cn': '全部副本中的有效数据' },
  old: { en: 'Old versions in all copies', 'zh-cn': '全部副本中的旧版本数据' },
  tiflash: { en: 'Live data in all TiFlash replicas', 'zh-cn': '全部 TiFlash 副本中的有效数据' },
} as const;

/** The same in both profiles. */
export const disks: readonly Formula[] = [
  {
    name: 'stored_old_versions',
    unit: 'B',
    expression: 'max(stored_copies - stored_data, 0 B)',
    title: titles.old,
    explanation: {
      en: 'Rows that were overwritten or deleted, and that garbage collection or compaction has not dropped yet.',
      'zh-cn': '已被覆盖或删除、但尚未被 GC 或 compaction 清除的数据。',
    },
    source: derived,
  },
  {
    name: 'tiflash_old_versions',
    unit: 'B',
    expression: 'max(tiflash_storage - tiflash_live_data, 0 B)',
    title: { en: 'Old versions in all TiFlash replicas', 'zh-cn': '全部 TiFlash 副本中的旧版本数据' },
    explanation: {
      en: 'Old rows stay in their files until TiFlash rewrites those.',
      'zh-cn': '旧版本数据在 TiFlash 重写文件之前一直保留。',
    },
    source: derived,
  },
];

export const textbookDisks: readonly Formula[] = [
  {
    name: 'stored_copies',
    unit: 'B',
    expression: 'storage_provisioned',
    title: titles.copies,
    explanation: { en: 'The text counts no Raft log.', 'zh-cn': '教材不计 Raft 日志。' },
    source: textbook,
  },
  {
    name: 'stored_data',
    unit: 'B',
    expression: 'stored_copies / (textbook_space_factor * textbook_reserve_factor)',
    title: titles.data,
    explanation: { en: 'The copies without the factors of the text.', 'zh-cn': '不含教材系数的副本数据。' },
    source: textbook,
  },
  {
    name: 'tiflash_live_data',
    unit: 'B',
    expression: 'tiflash_storage / (textbook_space_factor * textbook_reserve_factor)',
    title: titles.tiflash,
    explanation: { en: 'The replicas without the factors of the text.', 'zh-cn': '不含教材系数的副本数据。' },
    source: textbook,
  },
];

export const physicalDisks: readonly Formula[] = [
  {
    name: 'stored_copies',
    unit: 'B',
    expression: 'max(storage_provisioned - raft_log * stores, 0 B)',
    title: titles.copies,
    explanation: {
      en: 'What moves with the Regions. Each store has its Raft log besides.',
      'zh-cn': '随 Region 迁移的部分。每个节点另有自己的 Raft 日志。',
    },
    source: derived,
  },
  {
    name: 'stored_data',
    unit: 'B',
    expression: 'stored_copies * data / (data + mvcc_garbage) / max(space_amplification, 1)',
    title: titles.data,
    explanation: {
      en: 'The compressed copies, without old versions and without what compaction has not dropped.',
      'zh-cn': '压缩后的副本，不含旧版本和 compaction 尚未清除的数据。',
    },
    source: derived,
  },
  {
    name: 'tiflash_live_data',
    unit: 'B',
    expression: 'tiflash_storage / max(space_amplification / tuned_space, 1)',
    title: titles.tiflash,
    explanation: {
      en: 'The compressed columns, without old versions.',
      'zh-cn': '压缩后的列存数据，不含旧版本。',
    },
    source: derived,
  },
  {
    name: 'upload_lag',
    unit: 's',
    expression: { low: '30 s', mid: '5 min', high: '1 h' },
    title: { en: 'Time that new rows stay on a Write Node', 'zh-cn': '新数据在 Write Node 上停留的时间' },
    explanation: {
      en: 'A Write Node uploads every 30 s, and frees the space later. A slow S3 adds to that.',
      'zh-cn': 'Write Node 每 30 秒上传一次，稍后释放空间。S3 变慢时停留更久。',
    },
    source: 'TiFlash: remote_checkpoint_interval_seconds; the bounds are an assumption of Regionwise',
  },
  {
    name: 'write_node_pending',
    unit: 'B',
    expression: 'write_rate * tiflash_data / data * upload_lag / write_nodes',
    title: { en: 'Data that a Write Node has not uploaded', 'zh-cn': 'Write Node 尚未上传的数据' },
    explanation: {
      en: 'The recent writes to the tables that have TiFlash replicas. All else is in S3.',
      'zh-cn': '设有 TiFlash 副本的表的近期写入。其余数据都在 S3 中。',
    },
    source: 'TiDB documentation: tiflash-disaggregated-and-s3',
  },
  {
    name: 'write_node_temporary',
    unit: 'B',
    expression: { low: '512 MiB', mid: '16 * 512 MiB', high: '16 * 1.5 GiB' },
    title: { en: 'Files that a Write Node is building', 'zh-cn': 'Write Node 正在生成的文件' },
    explanation: {
      en: 'Each of 16 background threads may write a segment of 512 MiB, at most 1.5 GiB, before its upload.',
      'zh-cn': '16 个后台线程各自可能在上传前写出一个 512 MiB（最大 1.5 GiB）的 segment。',
    },
    source: 'TiFlash: background_pool_size, dt_segment_limit_size, dt_segment_force_split_size',
  },
  {
    name: 'tidb_logs',
    unit: 'B',
    expression: { low: '1 GB', mid: '30 GB', high: '30 GB' },
    title: { en: 'Logs of a TiDB server', 'zh-cn': 'TiDB 节点的日志' },
    explanation: {
      en: 'The space that the documentation asks for. TiDB deletes no log by default.',
      'zh-cn': '官方文档要求的空间。TiDB 默认不删除日志。',
    },
    source: requirements,
  },
  {
    name: 'tidb_sort_space',
    unit: 'B',
    expression: { low: '0 B', mid: 'min(10 % * data, 100 GB)', high: 'min(data, 100 GiB)' },
    title: { en: 'Space to sort a new index', 'zh-cn': '新建索引的排序空间' },
    explanation: {
      en: 'ADD INDEX sorts in temp-dir, up to tidb_ddl_disk_quota. A large index is taken to be a tenth of the data.',
      'zh-cn': 'ADD INDEX 在 temp-dir 中排序，上限为 tidb_ddl_disk_quota。假定较大的索引占数据量的十分之一。',
    },
    source: `${requirements}; TiDB: tidb_ddl_disk_quota`,
  },
  {
    name: 'tidb_temporary',
    unit: 'B',
    expression: 'tidb_logs + tidb_sort_space',
    title: { en: 'Temporary files of a TiDB server', 'zh-cn': 'TiDB 节点的临时文件' },
    explanation: { en: 'TiDB keeps no data.', 'zh-cn': 'TiDB 不保存数据。' },
    source: derived,
  },
  {
    name: 'pd_files',
    unit: 'B',
    expression: { low: '200 MB', mid: '1 GB', high: '20 GB' },
    title: { en: 'Files of a PD member', 'zh-cn': 'PD 节点的文件' },
    explanation: {
      en: 'The log and the database of etcd, the Regions and a week of hot Regions. The documentation asks for 20 GB.',
      'zh-cn': 'etcd 的日志和数据库、Region 信息及一周的热点记录。官方文档要求 20 GB。',
    },
    source: `${requirements}; the lower figures are an assumption of Regionwise`,
  },
  {
    name: 'pd_reserve',
    unit: 'B',
    expression: `max(${advisedPdBytes} B - pd_files, 0 B)`,
    title: { en: 'Room for PD’s files to grow', 'zh-cn': 'PD 文件的增长余量' },
    explanation: {
      en: 'Up to the smallest disk that the documentation advises.',
      'zh-cn': '补足到官方文档建议的最小磁盘容量。',
    },
    source: requirements,
  },
  {
    name: 'changefeed_stop',
    unit: 's',
    expression: { low: '10 min', mid: '4 h', high: '24 h' },
    title: { en: 'Longest stop of a changefeed’s sink', 'zh-cn': 'changefeed 下游的最长中断时间' },
    explanation: {
      en: 'After gc-ttl, 24 h by default, the changefeed cannot resume.',
      'zh-cn': '超过 gc-ttl（默认 24 小时）后 changefeed 无法恢复。',
    },
    source: 'TiCDC: gc-ttl; the lower figures are an assumption of Regionwise',
  },
  {
    name: 'changefeed_backlog',
    unit: 'B',
    expression: 'changefeed_traffic * changefeed_stop / changefeed_nodes',
    title: { en: 'Changes that a TiCDC node sorts on disk', 'zh-cn': 'TiCDC 节点在磁盘上排序的变更' },
    explanation: {
      en: 'All changes wait there while the sink is away. The documentation advises 500 GB or more.',
      'zh-cn': '下游不可用期间，全部变更都暂存于此。官方文档建议至少 500 GB。',
    },
    source: `TiDB documentation: ticdc-server-config; ${requirements}`,
  },
  {
    name: 'series_per_process',
    unit: 'count',
    expression: { low: '2000', mid: '6000', high: '20000' },
    title: { en: 'Time series of one process', 'zh-cn': '单个进程的时间序列数' },
    explanation: {
      en: 'With the exporters of its machine. Nobody has published the number: read prometheus_tsdb_head_series.',
      'zh-cn': '含所在机器的 exporter。官方未公布该数值：可查看 prometheus_tsdb_head_series。',
    },
    source: assumed,
  },
  {
    name: 'sample_bytes',
    unit: 'B',
    expression: { low: '1 B', mid: '1.5 B', high: '2 B' },
    title: { en: 'One sample on disk', 'zh-cn': '单个采样点的磁盘占用' },
    explanation: { en: 'After compression.', 'zh-cn': '压缩之后。' },
    source: 'Prometheus documentation: storage',
  },
  {
    name: 'prometheus_samples',
    unit: 'B',
    expression: 'monitored_processes * series_per_process * sample_bytes * metrics_retention / (15 s)',
    title: { en: 'Samples that Prometheus keeps', 'zh-cn': 'Prometheus 保留的采样数据' },
    explanation: { en: 'TiUP scrapes every 15 s.', 'zh-cn': 'TiUP 每 15 秒采集一次。' },
    source: 'Prometheus documentation: storage; TiUP: prometheus.yml.tpl',
  },
  {
    name: 'profiling_data',
    unit: 'B',
    expression: 'monitored_processes * (3 GB + 1.5 GB) + 20 GB',
    title: { en: 'Profiles and Top SQL', 'zh-cn': '持续性能分析与 Top SQL 数据' },
    explanation: {
      en: 'NgMonitoring runs beside Prometheus. It keeps 3 GB of profiles and 1.5 GB of Top SQL for each process.',
      'zh-cn':
        'NgMonitoring 与 Prometheus 一同部署，为每个进程保留 3 GB 性能分析数据和 1.5 GB Top SQL 数据。',
    },
    source: requirements,
  },
];
