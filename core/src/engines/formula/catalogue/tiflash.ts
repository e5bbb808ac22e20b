/**
 * Defines the formulas for TiFlash: its CPU use, the size of a node's first data disk, and the caches of Compute Nodes.
 * Expressions also use the names of formulas and inputs from the other files in this folder.
 */
import { tr } from '../../../base/messages/message';
import { derivedSource, type Formula, type Input } from '../formula';

const benchmarksSource = 'TiDB’s TPC-H reports, pipeline-bench and ClickBench: the geometric mean';

export const tiflashInputs: readonly Input[] = [
  {
    name: 'compute_caches',
    unit: 'B',
    title: tr('Caches of all Compute Nodes'),
  },
  {
    name: 'tiflash_replicas',
    unit: 'factor',
    title: tr('TiFlash replicas, weighted by data size'),
  },
];

export const tiflashFormulas: readonly Formula[] = [
  {
    name: 'simple_scan_time',
    unit: 's',
    expression: '0.16 s',
    title: tr('CPU time of a simple query for a million rows'),
    explanation: tr('A filter and sums, few groups and at most one small join.'),
    source: benchmarksSource,
  },
  {
    name: 'typical_scan_time',
    unit: 's',
    expression: '0.6 s',
    title: tr('CPU time of a typical query for a million rows'),
    explanation: tr('Joins, many groups, or a search in text.'),
    source: benchmarksSource,
  },
  {
    name: 'heavy_scan_time',
    unit: 's',
    expression: '1.6 s',
    title: tr('CPU time of a heavy query for a million rows'),
    explanation: tr('Several large tables that are hardly filtered, or millions of groups.'),
    source: benchmarksSource,
  },
  {
    name: 'scan_time_error',
    unit: 'factor',
    expression: { low: '0.28', mid: '1', high: '3.5' },
    title: tr('Error of the CPU time of analytic queries'),
    explanation: tr(
      'Benchmark results differ by this factor. It applies equally to all queries of the workload.',
    ),
    source: benchmarksSource,
  },
  {
    // This formula and the next are 0 by default. If the plan lists analytic queries, both are overridden with
    // expressions that are built from those queries.
    name: 'tiflash_query_cores',
    unit: 'cores',
    expression: '0 cores',
    title: tr('Cores that analytic queries keep busy'),
    explanation: tr('The mean over the busiest hour of workload.analytics.'),
    source: derivedSource,
  },
  {
    name: 'tiflash_deadline_cores',
    unit: 'cores',
    expression: '0 cores',
    title: tr('Cores to finish analytic queries in time'),
    explanation: tr('The queries of workload.analytics that run at once share the cores.'),
    source: derivedSource,
  },
  {
    name: 'tiflash_core_writes',
    unit: 'B/s',
    expression: { low: '0.9 MB/s', mid: '2 MB/s', high: '6 MB/s' },
    title: tr('Writes that a core of TiFlash applies'),
    explanation: tr('No limit is published. Only the low end rests on a measurement.'),
    source: 'TiDB documentation: tiflash-performance-tuning-methods; the rest is an assumption of Regionwise',
  },
  {
    name: 'tiflash_write_cores',
    unit: 'cores',
    expression: 'write_rate * tiflash_data / data / tiflash_core_writes * 1 cores',
    title: tr('Cores that writes keep busy in TiFlash'),
    explanation: tr('Each replica applies every write to its table.'),
    source: derivedSource,
  },
  {
    name: 'tiflash_replica_storage',
    unit: 'B',
    expression: 'tiflash_storage / tiflash_replicas',
    title: tr('One TiFlash replica, on disks or in S3'),
    explanation: tr('Only the tables that have TiFlash replicas in the plan file count.'),
    source: derivedSource,
  },
  {
    name: 'tiflash_first_disk',
    unit: 'B',
    expression: '10 % * tiflash_replica_storage * tiflash_replicas / tiflash_count',
    title: tr('First disk of a TiFlash node, at least'),
    explanation: tr('With several disks, the latest data goes to the first: about a tenth of all.'),
    source: 'TiDB documentation: tiflash-configuration',
  },
  {
    name: 'tiflash_cache_share',
    unit: 'share',
    expression: 'min(80 % * compute_caches / tiflash_replica_storage, 1)',
    title: tr('Data that the Compute Nodes can cache'),
    explanation: tr('Of one replica. Data files get 80 % of a cache; queries read the rest from S3.'),
    source: 'TiFlash: storage.remote.cache.capacity, delta_rate, reserved_rate',
  },
];
