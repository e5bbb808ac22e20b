/**
 * Defines the formulas for the size of backups, and for the duration of a backup, a restore and the first import. BR
 * is TiDB's backup and restore tool, and Lightning is its import tool. Expressions also use the names of formulas and
 * inputs from the other files in this folder.
 */
import { tr } from '../../../base/messages/message';
import { assumedSource, derivedSource, type Formula, type Input } from '../formula';

export const backupInputs: readonly Input[] = [
  { name: 'snapshots_kept', unit: 'count', title: tr('Snapshots kept') },
  {
    name: 'log_retention',
    unit: 's',
    title: tr('Retention of the log backup'),
  },
  {
    name: 'snapshot_growth',
    unit: 'factor',
    title: tr('Data at the end of the planning period, relative to today'),
  },
  {
    name: 'store_write_speed',
    unit: 'B/s',
    title: tr('What the slowest store can write, by its disk and network'),
  },
  {
    name: 'fullest_store_share',
    unit: 'share',
    title: tr('Largest share of the data that a restore writes to one store'),
  },
  {
    name: 'leading_store_share',
    unit: 'share',
    title: tr('Share of the data led by the store with the most leaders'),
  },
];

export const backupFormulas: readonly Formula[] = [
  {
    name: 'snapshot_today',
    unit: 'B',
    expression: 'stored_data / replicas',
    title: tr('A snapshot of today’s data'),
    explanation: tr('One compressed replica, without old versions.'),
    source: 'TiDB documentation: br-pitr-guide',
  },
  {
    name: 'snapshot_bytes',
    unit: 'B',
    expression: 'snapshot_today * snapshot_growth',
    title: tr('A snapshot at the end of the planning period'),
    explanation: tr('It grows with the data.'),
    source: derivedSource,
  },
  {
    name: 'log_backup_ratio',
    unit: 'factor',
    expression: { low: '0.3', mid: '0.6', high: '1.3' },
    title: tr('Log backup for each byte written'),
    explanation: tr(
      'The log is compressed, but it has the key and the timestamps of each change. BR’s test made 280 B for each write.',
    ),
    source: assumedSource,
  },
  {
    name: 'log_backup_bytes',
    unit: 'B',
    expression: 'write_rate * load_factor * mean_load * log_backup_ratio * log_retention',
    title: tr('Log backup at the end of the planning period'),
    explanation: tr('All writes during the retention period, counted for one replica.'),
    source: derivedSource,
  },
  {
    name: 'backup_bytes',
    unit: 'B',
    expression: 'snapshots_kept * snapshot_bytes + log_backup_bytes',
    title: tr('All backups at the end of the planning period'),
    explanation: tr('Each snapshot is a full one, and counts as large as the newest.'),
    source: derivedSource,
  },
  {
    name: 'backup_cost',
    unit: 'USD/month',
    expression: 'backup_bytes * s3_price',
    title: tr('Price of the backups'),
    explanation: tr('Storage alone, without requests and transfers.'),
    source: derivedSource,
  },
  {
    name: 'br_backup_speed',
    unit: 'B/s',
    expression: { low: '50 MB/s', mid: '70 MB/s', high: '100 MB/s' },
    title: tr('BR’s backup speed on one store'),
    explanation: tr('With the default settings, which leave room for the queries.'),
    source: 'TiDB documentation: backup-and-restore-overview',
  },
  {
    name: 'backup_thread_speed',
    unit: 'B/s',
    expression: '20 MiB/s * min(tikv_node_cores / (2 cores), 8)',
    title: tr('Read speed of a store’s backup threads'),
    explanation: tr('A thread reads 20 MiB/s. There is one for every two cores, up to 8 threads.'),
    source: 'TiDB documentation: backup-and-restore-faq',
  },
  {
    name: 'backup_time',
    unit: 's',
    expression:
      'snapshot_bytes * leading_store_share / min(br_backup_speed, backup_thread_speed, store_write_speed)',
    title: tr('Time of a backup'),
    explanation: tr(
      'Each store backs up the Regions that it leads, so the one with the most leaders ends last.',
    ),
    source: derivedSource,
  },
  {
    name: 'br_restore_speed',
    unit: 'B/s',
    expression: { low: '300 MiB/s', mid: '2 TiB/h', high: '1.2 GiB/s' },
    title: tr('BR’s restore speed on one store'),
    explanation: tr('From v8 on. The vendor measured 2 TiB/h and 1.2 GiB/s. The low end is an assumption.'),
    source: 'TiDB documentation: br-pitr-guide, br-snapshot-guide',
  },
  {
    name: 'old_br_restore_speed',
    unit: 'B/s',
    expression: { low: '70 MiB/s', mid: '100 MiB/s', high: '150 MB/s' },
    title: tr('BR’s restore speed on one store before v8'),
    explanation: tr('The vendor measured 100 MiB/s and 150 MB/s. The low end is an assumption.'),
    source:
      'TiDB documentation: br-snapshot-guide; pingcap/blog, back-up-and-restore-a-10-tb-cluster-at-1-gb-per-second',
  },
  {
    name: 'bulk_write_share',
    unit: 'share',
    expression: { low: '60 %', mid: '80 %', high: '95 %' },
    title: tr('Share of a store’s bandwidth that a restore or an import uses'),
    explanation: tr(
      'A store waits for splits and for the other replicas, and the checksum reads the data again.',
    ),
    source: assumedSource,
  },
  {
    name: 'restore_speed',
    unit: 'B/s',
    expression:
      'min(major_version >= 8 ? br_restore_speed : old_br_restore_speed, store_write_speed * bulk_write_share)',
    title: tr('Restore speed of one store'),
    explanation: tr('BR, the disk or the network limits it.'),
    source: derivedSource,
  },
  {
    name: 'restore_start',
    unit: 's',
    expression: '1 min',
    title: tr('Time until a restore writes data'),
    explanation: tr(
      'BR first creates the tables, and splits and scatters the Regions. Many thousand tables take longer.',
    ),
    source: assumedSource,
  },
  {
    name: 'restore_speed_most',
    unit: 'B/s',
    expression: '100 TiB/h',
    title: tr('The fastest published restore'),
    explanation: tr('This is the speed of a whole cluster. More stores are assumed to be no faster.'),
    source: 'TiDB documentation: br-snapshot-guide',
  },
  {
    name: 'restore_time_least',
    unit: 's',
    expression: 'restore_start + snapshot_bytes / restore_speed_most',
    title: tr('Shortest restore time with any number of stores'),
    explanation: tr('No cluster is known to be faster.'),
    source: derivedSource,
  },
  {
    name: 'restore_time',
    unit: 's',
    expression:
      'max(restore_start + snapshot_bytes * fullest_store_share / restore_speed, restore_time_least)',
    title: tr('Time of a restore'),
    explanation: tr(
      'A restore spreads the replicas evenly, whatever the disks are. Replaying the log backup and rebuilding TiFlash take more time.',
    ),
    source: 'TiDB documentation: br-pitr-guide',
  },
  {
    name: 'br_replay_speed',
    unit: 'B/s',
    expression: { low: '15 GiB/h', mid: '30 GiB/h', high: '60 GiB/h' },
    title: tr('BR’s speed of replaying the log on one store'),
    explanation: tr('The vendor measured 30 GiB/h, counted over all replicas. The ends are assumptions.'),
    source: 'TiDB documentation: br-pitr-guide',
  },
  {
    name: 'replay_time',
    unit: 's',
    expression:
      'write_rate * load_factor * mean_load * log_backup_ratio * min(log_retention, 24 h) * fullest_store_share / br_replay_speed',
    title: tr('Time to replay the log of a day'),
    explanation: tr(
      'A restore to a point in time applies the log since the last snapshot. That is assumed to be a day of mean load.',
    ),
    source: derivedSource,
  },
  {
    name: 'import_speed',
    unit: 'B/s',
    expression: { low: '100 GiB/h', mid: '250 GiB/h', high: '500 GiB/h' },
    title: tr('Speed of one import job'),
    explanation: tr(
      'One Lightning in physical mode. IMPORT INTO loads 222 to 307 GiB/h on each TiDB. The logical mode is ten times slower.',
    ),
    source: 'TiDB documentation: tidb-lightning-overview, import-into-vs-tidb-lightning',
  },
  {
    name: 'import_time',
    unit: 's',
    expression:
      'max(data / import_speed, snapshot_today * fullest_store_share / (store_write_speed * bulk_write_share))',
    title: tr('Time of the first import'),
    explanation: tr(
      'Of today’s data, without its export from the old database. Above 10 TiB it must be split into several jobs.',
    ),
    source: derivedSource,
  },
];
