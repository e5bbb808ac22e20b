/**
 * Defines the formulas for what takes space on the disks of each component. A plan chooses one of two profiles,
 * `textbook` or `physical`. Expressions also use the names of formulas and inputs from the other files in this
 * folder.
 */

import { advisedPdBytes } from '../../../base/facts/hardware';
import { tr } from '../../../base/messages/message';
import { assumedSource, derivedSource, type Formula, type Input } from '../formula';

export const diskInputs: readonly Input[] = [
  {
    name: 'write_nodes',
    unit: 'count',
    title: tr('TiFlash Write Nodes'),
  },
  {
    name: 'changefeed_nodes',
    unit: 'count',
    title: tr('TiCDC nodes'),
  },
  {
    name: 'monitored_processes',
    unit: 'count',
    title: tr('Processes that Prometheus scrapes'),
  },
  { name: 'monitored_stores', unit: 'count', title: tr('TiKV and TiFlash among them') },
  {
    name: 'metrics_retention',
    unit: 's',
    title: tr('Retention of metrics'),
  },
];

const requirementsSource = 'TiDB documentation: hardware-and-software-requirements';
const textbookSource = 'TiDB capacity-planning text: raw × replicas × 1.5 × 1.2';

/** The titles of the figures that the profiles compute in different ways. */
const titles = {
  copies: tr('All replicas on the disks of TiKV'),
  liveData: tr('Live data in all replicas'),
  oldVersions: tr('Old versions in all replicas'),
  tiflash: tr('Live data in all TiFlash replicas'),
} as const;

/** The formulas that both profiles share. */
export const sharedDiskFormulas: readonly Formula[] = [
  {
    name: 'stored_old_versions',
    unit: 'B',
    expression: 'max(stored_copies - stored_data, 0 B)',
    title: titles.oldVersions,
    explanation: tr(
      'Rows that were overwritten or deleted, and that garbage collection or compaction has not dropped yet.',
    ),
    source: derivedSource,
  },
  {
    name: 'tiflash_old_versions',
    unit: 'B',
    expression: 'max(tiflash_storage - tiflash_live_data, 0 B)',
    title: tr('Old versions in all TiFlash replicas'),
    explanation: tr('Old rows stay in their files until TiFlash rewrites those.'),
    source: derivedSource,
  },
];

/**
 * The `textbook` profile uses the fixed factors of TiDB's capacity-planning text. The explanations call it "the text".
 * docs/internals/sizing.md says what that text is.
 */
export const textbookDiskFormulas: readonly Formula[] = [
  {
    name: 'stored_copies',
    unit: 'B',
    expression: 'storage_provisioned',
    title: titles.copies,
    explanation: tr('The textbook profile does not count the Raft log.'),
    source: textbookSource,
  },
  {
    name: 'stored_data',
    unit: 'B',
    expression: 'stored_copies / (textbook_space_factor * textbook_reserve_factor)',
    title: titles.liveData,
    explanation: tr('The TiKV replicas without the factors of the textbook profile.'),
    source: textbookSource,
  },
  {
    name: 'tiflash_live_data',
    unit: 'B',
    expression: 'tiflash_storage / (textbook_space_factor * textbook_reserve_factor)',
    title: titles.tiflash,
    explanation: tr('The replicas without the factors of the textbook profile.'),
    source: textbookSource,
  },
];

/** The `physical` profile models the storage engines, and also covers the components that hold no Regions. */
export const physicalDiskFormulas: readonly Formula[] = [
  {
    name: 'stored_copies',
    unit: 'B',
    expression: 'max(storage_provisioned - raft_log * stores, 0 B)',
    title: titles.copies,
    explanation: tr('The data that moves with the Regions. Each store also has its own Raft log.'),
    source: derivedSource,
  },
  {
    name: 'growing_copies',
    unit: 'B',
    expression: 'stored_copies * data / (data + mvcc_garbage)',
    title: tr('The part of the replicas that grows with the data'),
    explanation: tr(
      'Old versions depend on the write rate. TiKV’s placeholder file depends on the size of the disk.',
    ),
    source: derivedSource,
  },
  {
    name: 'stored_data',
    unit: 'B',
    expression: 'stored_copies * data / (data + mvcc_garbage) / max(space_amplification, 1)',
    title: titles.liveData,
    explanation: tr(
      'The compressed replicas, without old versions and without what compaction has not dropped.',
    ),
    source: derivedSource,
  },
  {
    name: 'tiflash_live_data',
    unit: 'B',
    expression: 'tiflash_storage / max(space_amplification / tuned_space, 1)',
    title: titles.tiflash,
    explanation: tr('The compressed columns, without old versions.'),
    source: derivedSource,
  },
  {
    name: 'upload_lag',
    unit: 's',
    expression: { low: '30 s', mid: '5 min', high: '1 h' },
    title: tr('Time that new rows stay on a Write Node'),
    explanation: tr('A Write Node uploads every 30 s, and frees the space later. A slow S3 adds to that.'),
    source: 'TiFlash: remote_checkpoint_interval_seconds; the bounds are an assumption of Regionwise',
  },
  {
    name: 'write_node_pending',
    unit: 'B',
    expression: 'write_rate * tiflash_data / data * upload_lag / write_nodes',
    title: tr('Data that a Write Node has not uploaded'),
    explanation: tr('The recent writes to the tables that have TiFlash replicas. All else is in S3.'),
    source: 'TiDB documentation: tiflash-disaggregated-and-s3',
  },
  {
    name: 'write_node_temporary',
    unit: 'B',
    expression: { low: '512 MiB', mid: '16 * 512 MiB', high: '16 * 1.5 GiB' },
    title: tr('Files that a Write Node is building'),
    explanation: tr(
      'Each of 16 background threads may write a segment of 512 MiB, at most 1.5 GiB, before its upload.',
    ),
    source: 'TiFlash: background_pool_size, dt_segment_limit_size, dt_segment_force_split_size',
  },
  {
    name: 'tidb_logs',
    unit: 'B',
    expression: { low: '1 GB', mid: '30 GB', high: '30 GB' },
    title: tr('Logs of a TiDB server'),
    explanation: tr('The space that the documentation asks for. TiDB deletes no log by default.'),
    source: requirementsSource,
  },
  {
    name: 'tidb_sort_space',
    unit: 'B',
    expression: { low: '0 B', mid: 'min(10 % * data, 100 GB)', high: 'min(data, 100 GiB)' },
    title: tr('Space to sort a new index'),
    explanation: tr(
      'ADD INDEX sorts in temp-dir, up to tidb_ddl_disk_quota. A large index is taken to be a tenth of the data.',
    ),
    source: `${requirementsSource}; TiDB: tidb_ddl_disk_quota`,
  },
  {
    name: 'tidb_temporary',
    unit: 'B',
    expression: 'tidb_logs + tidb_sort_space',
    title: tr('Temporary files of a TiDB server'),
    explanation: tr('TiDB keeps no data.'),
    source: derivedSource,
  },
  {
    name: 'pd_files',
    unit: 'B',
    expression: { low: '200 MB', mid: '1 GB', high: '20 GB' },
    title: tr('Files of a PD member'),
    explanation: tr(
      'The log and the database of etcd, the Regions and a week of hot Regions. The documentation asks for 20 GB.',
    ),
    source: `${requirementsSource}; the lower figures are an assumption of Regionwise`,
  },
  {
    name: 'pd_reserve',
    unit: 'B',
    expression: `max(${advisedPdBytes} B - pd_files, 0 B)`,
    title: tr('Room for PD’s files to grow'),
    explanation: tr('Up to the smallest disk that the documentation advises.'),
    source: requirementsSource,
  },
  {
    name: 'changefeed_stop',
    unit: 's',
    expression: { low: '10 min', mid: '4 h', high: '24 h' },
    title: tr('Longest stop of a changefeed’s sink'),
    explanation: tr('After gc-ttl, 24 h by default, the changefeed cannot resume.'),
    source: 'TiCDC: gc-ttl; the lower figures are an assumption of Regionwise',
  },
  {
    name: 'changefeed_backlog',
    unit: 'B',
    expression: 'changefeed_traffic * changefeed_stop / changefeed_nodes',
    title: tr('Changes that a TiCDC node sorts on disk'),
    explanation: tr(
      'All changes wait there while the sink is unavailable. The documentation advises 500 GB or more.',
    ),
    source: `TiDB documentation: ticdc-server-config; ${requirementsSource}`,
  },
  {
    name: 'series_per_store',
    unit: 'count',
    expression: { low: '20000', mid: '25000', high: '80000' },
    title: tr('Time series of a store'),
    explanation: tr('A nearly idle TiKV v8.5.0 gave 22,790. Each further kind of request adds some.'),
    source: 'a recording of Regionwise; the high end is an assumption',
  },
  {
    name: 'series_per_server',
    unit: 'count',
    expression: { low: '2000', mid: '6000', high: '20000' },
    title: tr('Time series of another process'),
    explanation: tr('With the exporters of its machine. A nearly idle PD v8.5.0 gave about 4,100.'),
    source: assumedSource,
  },
  {
    name: 'series_per_process',
    unit: 'count',
    expression:
      '(monitored_stores * series_per_store + (monitored_processes - monitored_stores) * series_per_server) / monitored_processes',
    title: tr('Time series of one process'),
    explanation: tr(
      'The mean. To measure it, divide prometheus_tsdb_head_series by the number of processes.',
    ),
    source: derivedSource,
  },
  {
    name: 'sample_bytes',
    unit: 'B',
    expression: { low: '1 B', mid: '1.5 B', high: '2 B' },
    title: tr('One sample on disk'),
    explanation: tr('After compression.'),
    source: 'Prometheus documentation: storage',
  },
  {
    name: 'prometheus_samples',
    unit: 'B',
    expression: 'monitored_processes * series_per_process * sample_bytes * metrics_retention / (15 s)',
    title: tr('Samples that Prometheus keeps'),
    explanation: tr('TiUP scrapes every 15 s.'),
    source: 'Prometheus documentation: storage; TiUP: prometheus.yml.tpl',
  },
  {
    name: 'profiling_data',
    unit: 'B',
    expression: 'monitored_processes * (3 GB + 1.5 GB) + 20 GB',
    title: tr('Profiles and Top SQL'),
    explanation: tr(
      'NgMonitoring runs beside Prometheus. It keeps 3 GB of profiles and 1.5 GB of Top SQL for each process.',
    ),
    source: requirementsSource,
  },
];
