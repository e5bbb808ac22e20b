/**
 * Defines the formulas for query latency on the existing nodes: round trips, execution time, and waiting for a CPU.
 * Expressions also use the names of formulas and inputs from the other files in this folder.
 */

import { tr } from '../../../base/messages/message';
import { derivedSource, type Formula } from '../formula';
import { calibration } from '../generated/calibration';
import { fittedCoefficient, fittedError, fittedSource } from './fitted';

/** The constants that were fitted to published benchmarks. */
const { coefficients } = calibration;
const latencyBreakdownSource = 'TiDB documentation: latency-breakdown';

export const latencyFormulas: readonly Formula[] = [
  fittedCoefficient('point_time', coefficients.pointTime, 'ms', tr('Time of a point get without load')),
  fittedCoefficient('range_time', coefficients.rangeTime, 'ms', tr('Time of a range scan without load')),
  fittedCoefficient('key_time', coefficients.keyTime, 'ms', tr('Time of a written key without load')),
  fittedCoefficient('commit_time', coefficients.commitTime, 'ms', tr('Time of a commit without load')),
  fittedError(
    'latency_error',
    calibration.latencyError,
    tr('Error of the latency model'),
    tr('Measured for the 95th percentile, on machines that were not used to fit the model.'),
  ),
  {
    name: 'tail_factor',
    unit: 'factor',
    // `coefficients.tail` is the share by which the 95th percentile exceeds the mean. The exponent extends that to
    // the 99th: 2.326 and 1.645 are the 99th and 95th percentiles of the standard normal distribution.
    expression: `${((1 + coefficients.tail) ** (2.326 / 1.645)).toFixed(2)} * release_factor * latency_error`,
    title: tr('Ratio of the 99th percentile to the mean'),
    explanation: tr('The reports give the 95th percentile. A log-normal tail is assumed beyond it.'),
    source: fittedSource,
  },
  {
    name: 'busiest_cpu_use',
    unit: 'share',
    expression: 'max(tidb_use, tikv_cpu_use) * cpu_limit * cpu_skew',
    title: tr('CPU use of the busier of TiDB and TiKV'),
    explanation: tr('Of all cores, with all nodes up.'),
    source: derivedSource,
  },
  {
    name: 'queue_length',
    unit: 'factor',
    // Batches grow with the load, so `coefficients.batching` keeps the queue finite as CPU use nears 100 %. From 100 %
    // on, the expression divides by zero on purpose, so that the latency has no value.
    expression: `busiest_cpu_use / (busiest_cpu_use < 1 ? 1 + ${coefficients.batching} - busiest_cpu_use : 0)`,
    title: tr('Length of the CPU queue'),
    explanation: tr('This applies below 100 % CPU use. Beyond that, queues grow without limit.'),
    source: fittedSource,
  },
  {
    name: 'majority_trip',
    unit: 'ms',
    expression: 'replicas > 1 ? commit_trip : 0 ms',
    title: tr('Round trip from a leader to its majority'),
    explanation: tr('A commit waits for the nearest majority, and under DR auto-sync for both sites.'),
    source: latencyBreakdownSource,
  },
  {
    name: 'commit_phases',
    unit: 'count',
    expression: 'major_version < 5 ? 2 : 1',
    title: tr('Phases of a commit that the client waits for'),
    explanation: tr('With async commit, the second phase runs after the reply to the client.'),
    source: latencyBreakdownSource,
  },
  {
    name: 'write_wait',
    unit: 'ms',
    // These are the hops of a write in `model/network/hops.ts`, spelled out so that a plan can replace a part.
    expression: 'leader_trip + commit_phases * (timestamp_wait + leader_trip + majority_trip)',
    title: tr('Wait of a slow write on the network'),
    explanation: tr(
      'An update reads its row. Each phase of its commit needs a timestamp, the leader and its majority. The sites are the slowest that over 1 % of the writes have.',
    ),
    source: latencyBreakdownSource,
  },
  {
    name: 'extra_read_time',
    unit: 'ms',
    expression:
      'max(0, tidb_query_factor - 1) * tidb_read_cost + max(0, tikv_query_factor - 1) * tikv_read_cost',
    title: tr('Time that an application’s read takes longer than sysbench’s'),
    explanation: tr('A query waits for its own extra CPU time on TiDB and on TiKV.'),
    source: derivedSource,
  },
  {
    name: 'extra_write_time',
    unit: 'ms',
    expression:
      'max(0, tidb_query_factor - 1) * tidb_key_cost + max(0, tikv_query_factor - 1) * tikv_key_cost',
    title: tr('Time that an application’s write takes longer than sysbench’s'),
    explanation: tr('A query waits for its own extra CPU time on TiDB and on TiKV.'),
    source: derivedSource,
  },
  {
    name: 'read_latency',
    unit: 'ms',
    // If more than 1 % of the queries may be scans, a scan sets the 99th percentile. Otherwise a point get does.
    expression: `host_trip + (range_share + read_share > 0.01 ? range_wait : point_wait) + \
((range_share + read_share > 0.01 ? range_time * scan_factor : point_time) + extra_read_time) * (1 + ${coefficients.readQueueing} * queue_length) * tail_factor`,
    title: tr('Latency of 99 % of the reads'),
    explanation: tr(
      'A scan needs a timestamp first, which takes up to two round trips. A follower asks the leader before it serves a read.',
    ),
    source: latencyBreakdownSource,
  },
  {
    name: 'write_latency',
    unit: 'ms',
    expression: `host_trip + write_wait + \
(commit_time + key_time * keys_per_write / commits_per_write + extra_write_time) * (1 + ${coefficients.writeQueueing} * queue_length) * tail_factor`,
    title: tr('Latency of 99 % of the writes'),
    explanation: tr(
      'A write with its commit: the way to TiDB, the waits on the network, and the work of the servers.',
    ),
    source: latencyBreakdownSource,
  },
  {
    name: 'query_latency',
    unit: 'ms',
    expression: 'write_share > 0.01 ? max(read_latency, write_latency) : read_latency',
    title: tr('Latency of 99 % of the queries'),
    explanation: tr(
      'The latency of the slowest kind of statement that makes up more than 1 % of the queries.',
    ),
    source: derivedSource,
  },
];
