/** How long a query takes on the nodes that are there: round trips, work, and waiting for a CPU. */

import { assumed, derived, type Formula } from '../formula';
import { calibration } from '../generated/calibration';
import { fitted, fittedError, fittedSource } from './fitted';

const c = calibration.coefficients;
const breakdown = 'TiDB documentation: latency-breakdown';

export const latency: readonly Formula[] = [
  fitted('point_time', c.pointTime, 'ms', 'Time of a point get without load', '空载时点查的耗时'),
  fitted('range_time', c.rangeTime, 'ms', 'Time of a range scan without load', '空载时范围扫描的耗时'),
  fitted('key_time', c.keyTime, 'ms', 'Time of a written key without load', '空载时写入一个 key 的耗时'),
  fitted('commit_time', c.commitTime, 'ms', 'Time of a commit without load', '空载时提交的耗时'),
  fittedError(
    'latency_error',
    calibration.latencyError,
    { en: 'Error of the latency model', 'zh-cn': '延迟模型的误差' },
    {
      en: 'Of the 95th percentile, on machines that the fit has not seen.',
      'zh-cn': '在未参与拟合的机器上按 p95 测得。',
    },
  ),
  {
    name: 'tail_factor',
    unit: 'factor',
    // The 99th and 95th percentiles of the standard normal distribution.
    expression: `${((1 + c.tail) ** (2.326 / 1.645)).toFixed(2)} * release_factor * latency_error`,
    title: { en: 'From the mean to the 99th percentile', 'zh-cn': 'p99 与平均值之比' },
    explanation: {
      en: 'The reports give the 95th percentile. A log-normal tail is assumed beyond it.',
      'zh-cn': '报告只给出 p95，p99 按对数正态分布外推。',
    },
    source: fittedSource,
  },
  {
    name: 'busiest_cpu_use',
    unit: 'share',
    expression: 'max(tidb_use, tikv_cpu_use) * cpu_limit * cpu_skew',
    title: { en: 'CPU use of the busier of TiDB and TiKV', 'zh-cn': 'TiDB 与 TiKV 中较高的 CPU 使用率' },
    explanation: { en: 'Of all cores, with all nodes up.', 'zh-cn': '相对全部核数，所有节点可用时。' },
    source: derived,
  },
  {
    name: 'queue_length',
    unit: 'factor',
    // Dividing by zero leaves an overloaded cluster without a latency.
    expression: `busiest_cpu_use / (busiest_cpu_use < 1 ? 1 + ${c.batching} - busiest_cpu_use : 0)`,
    title: { en: 'Queue before the CPUs', 'zh-cn': 'CPU 排队长度' },
    explanation: {
      en: 'It holds up to full use. Beyond that, queues grow without end.',
      'zh-cn': '仅适用于 CPU 未跑满时；跑满后队列会无限增长。',
    },
    source: fittedSource,
  },
  {
    name: 'leader_trip',
    unit: 'ms',
    expression: 'leaders_near > 0 ? host_trip : widest_trip',
    title: { en: 'Round trip to a leader of TiKV or PD', 'zh-cn': '到 TiKV 或 PD leader 的往返延迟' },
    explanation: {
      en: 'The slowest queries find their leader in another place, unless rules keep the leaders in the application’s zone.',
      'zh-cn': '除非放置规则将 leader 固定在应用所在的可用区，否则最慢的查询需要访问位于其他位置的 leader。',
    },
    source: assumed,
  },
  {
    name: 'majority_trip',
    unit: 'ms',
    expression: 'replicas > 1 ? widest_trip : 0 ms',
    title: { en: 'Round trip from a leader to its majority', 'zh-cn': 'leader 到多数副本的往返延迟' },
    explanation: {
      en: 'Some leaders have no majority in their own place.',
      'zh-cn': '部分 leader 所在位置不具备多数副本。',
    },
    source: assumed,
  },
  {
    name: 'commit_phases',
    unit: 'count',
    expression: 'major_version < 5 ? 2 : 1',
    title: { en: 'Phases of a commit that the client waits for', 'zh-cn': '客户端需等待的提交阶段数' },
    explanation: {
      en: 'With async commit, the second phase follows the answer.',
      'zh-cn': '开启 Async Commit 后，第二阶段在返回之后进行。',
    },
    source: breakdown,
  },
  {
    name: 'read_latency',
    unit: 'ms',
    expression: `host_trip + leader_trip + (range_share + read_share > 0.01 ? leader_trip : 0 ms) + \
(range_share + read_share > 0.01 ? range_time * scan_factor : point_time) * (1 + ${c.readQueueing} * queue_length) * tail_factor`,
    title: { en: 'Latency of 99 % of the reads', 'zh-cn': '读语句的 p99 延迟' },
    explanation: {
      en: 'A scan needs a timestamp first. A follower that is read asks its leader, so it saves traffic but no round trip.',
      'zh-cn': '扫描需先获取时间戳。Follower Read 仍需询问 leader，只省流量，不省往返。',
    },
    source: breakdown,
  },
  {
    name: 'write_latency',
    unit: 'ms',
    expression: `host_trip + 3 * leader_trip + commit_phases * (leader_trip + majority_trip) + \
(commit_time + key_time * keys_per_write / commits_per_write) * (1 + ${c.writeQueueing} * queue_length) * tail_factor`,
    title: { en: 'Latency of 99 % of the writes', 'zh-cn': '写语句的 p99 延迟' },
    explanation: {
      en: 'A write with its commit: two timestamps, a read, and in each phase the leader and its majority.',
      'zh-cn': '含提交：两次取时间戳、一次读取，每个阶段访问 leader 并等待多数副本。',
    },
    source: breakdown,
  },
  {
    name: 'query_latency',
    unit: 'ms',
    expression: 'write_share > 0.01 ? max(read_latency, write_latency) : read_latency',
    title: { en: 'Latency of 99 % of the queries', 'zh-cn': '查询的 p99 延迟' },
    explanation: {
      en: 'That of the slowest class with more than 1 % of the queries.',
      'zh-cn': '取占比超过 1 % 的语句中最慢的一类。',
    },
    source: derived,
  },
];
