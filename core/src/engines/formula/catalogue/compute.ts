/**
 * Defines the formulas for the cores that queries need, and for each component's utilisation. Expressions also refer to
 * formulas and inputs from the other files in this folder.
 */
import { tr } from '../../../base/messages/message';
import { assumedSource, derivedSource, type Formula } from '../formula';
import { latencyFormulas } from './latency';
import { autocommitFormulas, statementCostFormulas } from './statement-costs';

/** The highest CPU utilisation to plan for, as a fraction. */
export const cpuLimit = 0.8;

/** The formulas that both profiles share. */
export const sharedCpuFormulas: readonly Formula[] = [
  ...autocommitFormulas,
  {
    name: 'tso_rate',
    unit: '/s',
    expression: 'qps * (point_share + range_share + read_share + 2 * write_share)',
    title: tr('Timestamps requested from PD'),
    explanation: tr(
      'One for a read, two for a transaction that writes; TiDB asks for many at once. Point gets by primary key in autocommit need none, which is not counted here.',
    ),
    source: 'TiDB documentation: latency-breakdown',
  },
  {
    name: 'tso_limit',
    unit: '/s',
    expression: { low: '1070000/1 s', mid: '1070000/1 s', high: '5240000/1 s' },
    title: tr('Timestamps that one PD leader can allocate'),
    explanation: tr('Measured with one client; the protocol’s own limit is 262,144 each 50 ms.'),
    source: 'tikv/pd: pd-tso-bench; pd-configuration-file, tso-update-physical-interval',
  },
  {
    name: 'pd_tso_use',
    unit: 'share',
    expression: 'tso_rate / tso_limit',
    title: tr('Use of PD’s timestamps'),
    explanation: tr('Only the PD leader allocates timestamps.'),
    source: derivedSource,
  },
  {
    name: 'tikv_region_use',
    unit: 'share',
    expression: 'peers_per_store / peers_comfortable',
    title: tr('Regions per store, relative to the tuning threshold of 30,000'),
    explanation: tr('Beyond it TiKV needs tuning or larger Regions.'),
    source: 'TiDB documentation: massive-regions-best-practices',
  },
  {
    name: 'tikv_disk_use',
    unit: 'share',
    expression: 'storage_per_store_with_headroom / store_disk',
    title: tr('Use of TiKV’s disks, headroom counted'),
    explanation: tr('Above 100 % the headroom is not kept.'),
    source: derivedSource,
  },
];

/** The `textbook` profile assumes a fixed QPS for each server. "The text" is TiDB's guidance on capacity planning. */
export const textbookCpuFormulas: readonly Formula[] = [
  {
    name: 'tidb_qps_per_server',
    unit: '/s',
    expression: { low: '5000/1 s', mid: '7500/1 s', high: '10000/1 s' },
    title: tr('QPS of one TiDB server'),
    explanation: tr('The range comes from TiDB’s capacity-planning text. The QPS depends on the statements.'),
    source: 'TiDB capacity-planning text: 5,000–10,000 QPS a server',
  },
  {
    name: 'tidb_servers_for_load',
    unit: 'count',
    expression: 'qps / tidb_qps_per_server',
    title: tr('TiDB servers that the load keeps busy'),
    explanation: tr('Without a reserve for failures.'),
    source: 'TiDB capacity-planning text',
  },
  {
    name: 'tidb_use',
    unit: 'share',
    expression: 'qps / (tidb_servers * tidb_qps_per_server)',
    title: tr('Use of the TiDB servers'),
    explanation: tr('With all servers up.'),
    source: 'TiDB capacity-planning text',
  },
];

/** The `physical` profile computes cores from the CPU time of each class of statement. */
export const physicalCpuFormulas: readonly Formula[] = [
  {
    name: 'cpu_limit',
    unit: 'share',
    expression: `${100 * cpuLimit} %`,
    title: tr('CPU use to plan for'),
    explanation: tr('Above it waiting times grow faster than the load.'),
    source: assumedSource,
  },
  ...statementCostFormulas,
  ...latencyFormulas,
  {
    name: 'tidb_servers_for_load',
    unit: 'count',
    expression: 'tidb_cores_needed / tidb_node_cores',
    title: tr('TiDB servers that the load keeps busy'),
    explanation: tr('Without a reserve for failures.'),
    source: derivedSource,
  },
  {
    name: 'tidb_use',
    unit: 'share',
    expression: 'tidb_cores_needed / (tidb_servers * tidb_node_cores)',
    title: tr('Use of the TiDB servers'),
    explanation: tr('As a share of the planned CPU use, with all servers up.'),
    source: derivedSource,
  },
  {
    name: 'tikv_cpu_use',
    unit: 'share',
    expression: 'tikv_cores_needed / (stores * tikv_node_cores)',
    title: tr('Use of TiKV’s cores'),
    explanation: tr('As a share of the planned CPU use, with all stores up.'),
    source: derivedSource,
  },
  {
    name: 'tikv_hot_cores',
    unit: 'cores',
    // The extra work of an application's statement is in its reads, which go to other Regions.
    expression: `qps * write_share * hot_share * (keys_per_write * tikv_key_cost + commits_per_write * tikv_commit_cost) * \
tikv_cpu_error / 2 / cpu_limit * 1 cores`,
    title: tr('Cores for the Region that takes all inserts'),
    explanation: tr(
      'Rows with rising keys all go to the last Region. The store of its leader does about half of the work.',
    ),
    source: 'TiDB documentation: troubleshoot-hot-spot-issues, auto-random',
  },
  {
    name: 'pd_query_cost',
    unit: 'us',
    expression: { low: '14 us', mid: '25 us', high: '46 us' },
    title: tr('CPU time of PD’s leader for a query'),
    explanation: tr(
      'With a million QPS the leader used 46 cores, and 14 after tuning. The middle value is between them.',
    ),
    source: 'TiDB documentation: best-practices-on-public-cloud',
  },
  {
    name: 'pd_cores_needed',
    unit: 'cores',
    expression: 'qps * pd_query_cost / cpu_limit * 1 cores',
    title: tr('Cores that PD’s leader needs'),
    explanation: tr('At the planned CPU use. Other members do not help.'),
    source: derivedSource,
  },
];
