/** How large backups are, and how long a backup, a restore and the first import take. */
import { assumed, derived, type Formula, type Input } from '../formula';

export const backupInputs: readonly Input[] = [
  { name: 'snapshots_kept', unit: 'count', title: { en: 'Snapshots kept', 'zh-cn': '保留的快照份数' } },
  {
    name: 'log_retention',
    unit: 's',
    title: { en: 'Retention of the log backup', 'zh-cn': '日志备份保留时长' },
  },
  {
    name: 'snapshot_growth',
    unit: 'factor',
    title: { en: 'Data at the horizon against today’s', 'zh-cn': '预测期末数据量与当前之比' },
  },
  {
    name: 'store_write_speed',
    unit: 'B/s',
    title: {
      en: 'What the slowest store can write, by its disk and network',
      'zh-cn': '最慢的 store 的写入带宽（取决于磁盘和网络）',
    },
  },
  {
    name: 'fullest_store_share',
    unit: 'share',
    title: { en: 'Data of which the fullest store has a copy', 'zh-cn': '副本最多的 store 所持有的数据占比' },
  },
  {
    name: 'leading_store_share',
    unit: 'share',
    title: {
      en: 'Data that the store with the most leaders leads',
      'zh-cn': 'leader 最多的 store 所负责的数据占比',
    },
  },
];

export const backups: readonly Formula[] = [
  {
    name: 'snapshot_today',
    unit: 'B',
    expression: 'stored_data / replicas',
    title: { en: 'A snapshot of today’s data', 'zh-cn': '当前数据的快照大小' },
    explanation: {
      en: 'One compressed copy, without old versions.',
      'zh-cn': '单副本、压缩后，不含旧版本。',
    },
    source: 'TiDB documentation: br-pitr-guide',
  },
  {
    name: 'snapshot_bytes',
    unit: 'B',
    expression: 'snapshot_today * snapshot_growth',
    title: { en: 'A snapshot at the horizon', 'zh-cn': '预测期末的快照大小' },
    explanation: { en: 'It grows with the data.', 'zh-cn': '随数据量增长。' },
    source: derived,
  },
  {
    name: 'log_backup_ratio',
    unit: 'factor',
    expression: { low: '0.3', mid: '0.6', high: '1.3' },
    title: { en: 'Log backup for each byte written', 'zh-cn': '每写入一字节产生的日志备份' },
    explanation: {
      en: 'The log is compressed, but it has the key and the timestamps of each change. BR’s test made 280 B for each write.',
      'zh-cn': '日志经过压缩，但包含每次变更的 key 和时间戳。BR 的测试中每次写入产生 280 B。',
    },
    source: assumed,
  },
  {
    name: 'log_backup_bytes',
    unit: 'B',
    expression: 'write_rate * load_factor * mean_load * log_backup_ratio * log_retention',
    title: { en: 'Log backup at the horizon', 'zh-cn': '预测期末的日志备份大小' },
    explanation: {
      en: 'All writes of the time that is kept, in one copy.',
      'zh-cn': '保留期内的全部写入，单副本。',
    },
    source: derived,
  },
  {
    name: 'backup_bytes',
    unit: 'B',
    expression: 'snapshots_kept * snapshot_bytes + log_backup_bytes',
    title: { en: 'All backups at the horizon', 'zh-cn': '预测期末的备份总量' },
    explanation: {
      en: 'Each snapshot is a full one, and counts as large as the newest.',
      'zh-cn': '每份快照均为全量备份，按最新一份的大小计算。',
    },
    source: derived,
  },
  {
    name: 'backup_cost',
    unit: 'USD/month',
    expression: 'backup_bytes * s3_price',
    title: { en: 'Price of the backups', 'zh-cn': '备份的存储费用' },
    explanation: {
      en: 'Storage alone, without requests and transfers.',
      'zh-cn': '仅含存储，不含请求和传输费用。',
    },
    source: derived,
  },
  {
    name: 'br_backup_speed',
    unit: 'B/s',
    expression: { low: '50 MB/s', mid: '70 MB/s', high: '100 MB/s' },
    title: { en: 'What BR backs up from one store', 'zh-cn': 'BR 在单个 store 上的备份速度' },
    explanation: {
      en: 'With the default settings, which leave room for the queries.',
      'zh-cn': '采用默认配置，为在线业务留有余量。',
    },
    source: 'TiDB documentation: backup-and-restore-overview',
  },
  {
    name: 'backup_thread_speed',
    unit: 'B/s',
    expression: '20 MiB/s * min(tikv_node_cores / (2 cores), 8)',
    title: { en: 'What the backup threads of a store read', 'zh-cn': '单个 store 的备份线程可达到的速度' },
    explanation: {
      en: 'A thread reads 20 MiB/s. Half of the cores run one, up to 8.',
      'zh-cn': '每个线程 20 MiB/s。线程数为核数的一半，最多 8 个。',
    },
    source: 'TiDB documentation: backup-and-restore-faq',
  },
  {
    name: 'backup_time',
    unit: 's',
    expression:
      'snapshot_bytes * leading_store_share / min(br_backup_speed, backup_thread_speed, store_write_speed)',
    title: { en: 'Time of a backup', 'zh-cn': '备份耗时' },
    explanation: {
      en: 'Each store backs up the Regions that it leads, so the one with the most leaders ends last.',
      'zh-cn': '各 store 备份自己作为 leader 的 Region，因此 leader 最多的 store 最后完成。',
    },
    source: derived,
  },
  {
    name: 'br_restore_speed',
    unit: 'B/s',
    expression: { low: '300 MiB/s', mid: '2 TiB/h', high: '1.2 GiB/s' },
    title: { en: 'What BR restores on one store', 'zh-cn': 'BR 在单个 store 上的恢复速度' },
    explanation: {
      en: 'From v8 on. The vendor measured 2 TiB/h and 1.2 GiB/s. The low end is an assumption.',
      'zh-cn': '适用于 v8 及以上版本。官方实测为 2 TiB/h 和 1.2 GiB/s，下限为假设值。',
    },
    source: 'TiDB documentation: br-pitr-guide, br-snapshot-guide',
  },
  {
    name: 'old_br_restore_speed',
    unit: 'B/s',
    expression: { low: '70 MiB/s', mid: '100 MiB/s', high: '150 MB/s' },
    title: { en: 'What BR restores on one store before v8', 'zh-cn': 'v8 之前 BR 在单个 store 上的恢复速度' },
    explanation: {
      en: 'The vendor measured 100 MiB/s and 150 MB/s. The low end is an assumption.',
      'zh-cn': '官方实测为 100 MiB/s 和 150 MB/s，下限为假设值。',
    },
    source:
      'TiDB documentation: br-snapshot-guide; pingcap/blog, back-up-and-restore-a-10-tb-cluster-at-1-gb-per-second',
  },
  {
    name: 'bulk_write_share',
    unit: 'share',
    expression: { low: '60 %', mid: '80 %', high: '95 %' },
    title: {
      en: 'Share of a store’s bandwidth that a restore or an import uses',
      'zh-cn': '恢复或导入可用到的 store 带宽比例',
    },
    explanation: {
      en: 'A store waits for splits and for the other replicas, and the checksum reads the data again.',
      'zh-cn': 'store 需等待 Region 分裂和其他副本，checksum 还会再读一遍数据。',
    },
    source: assumed,
  },
  {
    name: 'restore_speed',
    unit: 'B/s',
    expression:
      'min(major_version >= 8 ? br_restore_speed : old_br_restore_speed, store_write_speed * bulk_write_share)',
    title: { en: 'What one store restores', 'zh-cn': '单个 store 的恢复速度' },
    explanation: { en: 'BR, the disk or the network limits it.', 'zh-cn': '受 BR、磁盘或网络限制。' },
    source: derived,
  },
  {
    name: 'restore_start',
    unit: 's',
    expression: '1 min',
    title: { en: 'Time until a restore writes data', 'zh-cn': '恢复开始写入数据前的耗时' },
    explanation: {
      en: 'BR first creates the tables, and splits and scatters the Regions. Many thousand tables take longer.',
      'zh-cn': 'BR 需先建表，再分裂并打散 Region。表数量达到数千张时耗时更长。',
    },
    source: assumed,
  },
  {
    name: 'restore_speed_most',
    unit: 'B/s',
    expression: '100 TiB/h',
    title: { en: 'The fastest published restore', 'zh-cn': '已公布的最快恢复速度' },
    explanation: {
      en: 'Of a whole cluster. More stores are not taken to be faster than that.',
      'zh-cn': '指整个集群。即使 store 更多，也不按更快的速度计算。',
    },
    source: 'TiDB documentation: br-snapshot-guide',
  },
  {
    name: 'restore_time_least',
    unit: 's',
    expression: 'restore_start + snapshot_bytes / restore_speed_most',
    title: { en: 'Time of a restore on any number of stores', 'zh-cn': '不限 store 数量时的最短恢复耗时' },
    explanation: { en: 'No cluster is known to be faster.', 'zh-cn': '没有更快的已知案例。' },
    source: derived,
  },
  {
    name: 'restore_time',
    unit: 's',
    expression:
      'max(restore_start + snapshot_bytes * fullest_store_share / restore_speed, restore_time_least)',
    title: { en: 'Time of a restore', 'zh-cn': '恢复耗时' },
    explanation: {
      en: 'A restore writes every replica, so the fullest store ends last. Replaying the log backup and rebuilding TiFlash take more time.',
      'zh-cn':
        '恢复会写入全部副本，因此副本最多的 store 最后完成。不含回放日志备份和重建 TiFlash 副本的时间。',
    },
    source: 'TiDB documentation: br-pitr-guide',
  },
  {
    name: 'import_speed',
    unit: 'B/s',
    expression: { low: '100 GiB/h', mid: '250 GiB/h', high: '500 GiB/h' },
    title: { en: 'What one import loads', 'zh-cn': '单个导入任务的速度' },
    explanation: {
      en: 'One Lightning in physical mode. IMPORT INTO loads 222 to 307 GiB/h on each TiDB. The logical mode is ten times slower.',
      'zh-cn':
        '单个 Lightning 的物理导入模式。IMPORT INTO 在每个 TiDB 上为 222 至 307 GiB/h。逻辑导入模式慢十倍。',
    },
    source: 'TiDB documentation: tidb-lightning-overview, import-into-vs-tidb-lightning',
  },
  {
    name: 'import_time',
    unit: 's',
    expression:
      'max(data / import_speed, snapshot_today * fullest_store_share / (store_write_speed * bulk_write_share))',
    title: { en: 'Time of the first import', 'zh-cn': '首次导入耗时' },
    explanation: {
      en: 'Of today’s data, without its export from the old database. Above 10 TiB it must be split into several jobs.',
      'zh-cn': '按当前数据量计算，不含从原数据库导出的时间。超过 10 TiB 时须拆分为多个任务。',
    },
    source: derived,
  },
];
