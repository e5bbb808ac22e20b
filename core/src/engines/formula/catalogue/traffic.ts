/**
 * Defines the formulas for the network traffic and the disk I/O of queries. In their names, `work` is the bytes of
 * disk I/O for each byte that is written. Expressions also use the names of formulas and inputs from the other files in
 * this folder.
 */
import { tr } from '../../../base/messages/message';
import { assumedSource, derivedSource, type Formula, type Input } from '../formula';

export const trafficInputs: readonly Input[] = [
  {
    name: 'indexed_row_bytes',
    unit: 'B',
    title: tr('A row with its index entries'),
  },
  { name: 'new_data', unit: 'B/s', title: tr('Growth of the data today') },
  {
    name: 'log_work',
    unit: 'factor',
    title: tr('Raft log and write-ahead log for each byte'),
  },
  {
    name: 'flush_work',
    unit: 'factor',
    title: tr('Flushes for each byte'),
  },
  {
    name: 'random_compaction_work',
    unit: 'factor',
    title: tr('Compaction for each byte, with random keys'),
  },
  {
    name: 'disk_write_speed',
    unit: 'B/s',
    title: tr('Speed of a TiKV’s disk for long writes'),
  },
];

export const trafficFormulas: readonly Formula[] = [
  {
    name: 'write_bytes',
    unit: 'B',
    expression: 'indexed_row_bytes',
    title: tr('Bytes that a write statement adds'),
    explanation: tr('Row and index entries. If the plan file has observed.ingest, that is used instead.'),
    source: assumedSource,
  },
  {
    name: 'write_rate',
    unit: 'B/s',
    expression: 'max(qps * write_share * write_bytes, new_data)',
    title: tr('Bytes written per second'),
    explanation: tr('One replica, before compression. It is at least the growth of the data.'),
    source: derivedSource,
  },
  {
    name: 'scans_of_reads',
    unit: 'share',
    expression: '4 / 14',
    title: tr('Range scans among reads of unknown kind'),
    explanation: tr('The others are point gets. The models of CPU and of traffic both use this mix.'),
    source: 'sysbench: oltp_read_only',
  },
  {
    name: 'scan_bytes',
    unit: 'B',
    expression: { low: '1.8 kB', mid: '11.5 kB', high: '140 kB' },
    title: tr('Result size of a range scan'),
    explanation: tr(
      'A scan returns less than it reads. The CPU model is fitted to four scans: three return one column of 100 rows (15 kB), and one returns a sum. The low and high values are for 10 and 1,000 rows.',
    ),
    source: 'sysbench: oltp_read_only; TiDB documentation: tiproxy-performance-test',
  },
  {
    name: 'scan_rows',
    unit: 'factor',
    expression: 'min(max(scan_bytes / row_bytes, 1), 100)',
    title: tr('Result size of a range scan, in whole rows'),
    explanation: tr('At least one row, and at most the hundred that it reads.'),
    source: derivedSource,
  },
  {
    name: 'rows_read',
    unit: 'factor',
    expression: { low: '1', mid: '1 + (scan_rows - 1) * scans_of_reads', high: 'scan_rows' },
    title: tr('Rows that a read of unknown kind returns'),
    explanation: tr(
      'Between a point get and a scan. workload.statements in the plan file narrows the range.',
    ),
    source: assumedSource,
  },
  {
    name: 'query_bytes',
    unit: 'B',
    expression: 'row_bytes * (point_share + write_share + scan_rows * range_share + rows_read * read_share)',
    title: tr('Bytes that a query moves'),
    explanation: tr('A row, or the result of a scan.'),
    source: derivedSource,
  },
  {
    name: 'tidb_traffic',
    unit: 'B/s',
    expression: 'qps * query_bytes',
    title: tr('What TiDB sends, and receives'),
    explanation: tr(
      'All servers together. What comes from TiKV goes on to the client, in the other direction of the network link.',
    ),
    source: derivedSource,
  },
  {
    name: 'tikv_traffic',
    unit: 'B/s',
    expression: 'tidb_traffic + write_rate * (replicas - 1)',
    title: tr('What TiKV sends'),
    explanation: tr('To TiDB, and to the other replicas.'),
    source: derivedSource,
  },
  {
    name: 'scattered_share',
    unit: 'share',
    expression: { low: '25 %', mid: '50 %', high: '100 %' },
    title: tr('Compaction relative to random keys'),
    explanation: tr(
      'Writes to neighbouring keys rewrite less. TPC-C had 5 bytes of compaction for each byte, inserts of 6 KiB had 14.',
    ),
    source: 'TiDB documentation: performance-tuning-methods; the bounds are an assumption of Regionwise',
  },
  {
    name: 'background_work',
    unit: 'factor',
    expression: 'flush_work + random_compaction_work * scattered_share',
    title: tr('Background I/O for each byte written'),
    explanation: tr('Flushes, compaction and Titan’s garbage collection, read and written.'),
    source: derivedSource,
  },
  {
    name: 'disk_work',
    unit: 'factor',
    expression: 'log_work + background_work',
    title: tr('Disk traffic for each byte written'),
    explanation: tr('The logs and the background I/O, all on the data disk.'),
    source: derivedSource,
  },
  {
    name: 'background_traffic',
    unit: 'B/s',
    expression: 'write_rate * min(replicas / stores, 1) * background_work',
    title: tr('Background I/O of a store'),
    explanation: tr('With writes spread evenly over the stores.'),
    source: derivedSource,
  },
  {
    name: 'disk_saturation',
    unit: '/s',
    expression: 'disk_write_speed / (write_bytes * disk_work)',
    title: tr('Writes at which one disk saturates'),
    explanation: tr(
      'Write statements that the store applies, as leader or follower, with no reads beside them.',
    ),
    source: derivedSource,
  },
  {
    name: 'cluster_disk_saturation',
    unit: '/s',
    expression: 'disk_saturation * max(stores / replicas, 1)',
    title: tr('Writes at which all disks saturate'),
    explanation: tr('Write statements of the application: each goes to every replica.'),
    source: derivedSource,
  },
  {
    name: 'hot_writes',
    unit: '/s',
    expression: 'qps * write_share * hot_share',
    title: tr('Writes to the hottest Region'),
    explanation: tr('Rows with rising keys all go to the last Region of their table.'),
    source: 'TiDB documentation: troubleshoot-hot-spot-issues',
  },
  {
    name: 'insert_share',
    unit: 'share',
    expression: '0 %',
    title: tr('Share of the writes that are inserts'),
    explanation: tr(
      'Data growth always counts as inserts. A table whose old rows are deleted takes more inserts than its growth shows.',
    ),
    source: assumedSource,
  },
  {
    name: 'hot_region_rows',
    unit: '/s',
    expression: { low: '10000/1 s', mid: '25000/1 s', high: '200000/1 s' },
    title: tr('Write limit of one Region, in rows'),
    explanation: tr(
      'No ceiling is published. The middle value is the highest rate that a public test reached with a rising key. Measure yours and override it.',
    ),
    source: 'tikv/tikv#13594 (25,404 rows/s); the upper bound is an assumption of Regionwise',
  },
  {
    name: 'hot_region_bytes',
    unit: 'B/s',
    expression: { low: '10 MB/s', mid: '50 MB/s', high: '200 MB/s' },
    title: tr('Write limit of one Region, in bytes'),
    explanation: tr(
      'One thread applies the log of a Region. No ceiling is published: measure yours and override it.',
    ),
    source: assumedSource,
  },
  {
    name: 'disk_traffic',
    unit: 'B/s',
    // Each read that misses the block caches fetches a block of 32 KiB.
    expression: 'write_rate * replicas * disk_work + disk_reads * 32 KiB',
    title: tr('What TiKV’s disks read and write'),
    explanation: tr('All stores together.'),
    source: derivedSource,
  },
  {
    name: 'cold_share',
    unit: 'share',
    expression: { low: '5 %', mid: '20 %', high: '100 %' },
    title: tr('Reads outside the hottest data'),
    explanation: tr('With random keys, these are all reads. Most applications read recent data repeatedly.'),
    source: assumedSource,
  },
  {
    name: 'hot_miss_share',
    unit: 'share',
    expression: '0 %',
    title: tr('Reads of hot data that miss the block caches'),
    explanation: tr('The hot data is taken to fit, unless workload.hotData gives its size.'),
    source: assumedSource,
  },
  {
    name: 'modelled_miss_share',
    unit: 'share',
    expression: 'cold_share * max(1 - block_caches / data, 0) + (1 - cold_share) * hot_miss_share',
    title: tr('Estimated share of the reads that miss the block caches'),
    explanation: tr('Hot data counts in whole blocks of 32 KiB, so scattered hot rows make all data hot.'),
    source: derivedSource,
  },
  {
    name: 'earlier_miss_share',
    unit: 'share',
    expression: 'modelled_miss_share',
    title: tr('Estimated miss rate when the hit rate was measured'),
    explanation: tr('For other sizes of cache or data, the model extrapolates from that measurement.'),
    source: derivedSource,
  },
  {
    name: 'miss_share',
    unit: 'share',
    expression: 'modelled_miss_share',
    title: tr('Share of the reads that miss the block caches'),
    explanation: tr('If the plan file has observed.cacheHitRate, that is used instead of the estimate.'),
    source: derivedSource,
  },
  {
    name: 'disk_reads',
    unit: '/s',
    expression: 'qps * (point_share + range_share + read_share) * miss_share',
    title: tr('Reads that miss the block caches'),
    explanation: tr(
      'The block caches hold a part of the data. Reading any other data fetches a block from disk.',
    ),
    source: derivedSource,
  },
  {
    name: 'disk_operations',
    unit: '/s',
    expression: 'disk_reads + write_rate * replicas * disk_work / 256 KiB',
    title: tr('Operations of TiKV’s disks'),
    explanation: tr(
      'One operation for each read, and one for each 256 KiB of sequential I/O, as clouds count it.',
    ),
    source: derivedSource,
  },
];
