/** CPU time of a statement on TiDB and TiKV, by its class. */

import { queryFactors } from '../../../base/facts/query-costs';
import { assumed, constant, derived, type Formula } from '../formula';
import { calibration } from '../generated/calibration';
import { fitted, fittedError, fittedSource } from './fitted';

const c = calibration.coefficients;

export const statementCosts: readonly Formula[] = [
  {
    name: 'release_factor',
    unit: 'factor',
    expression: `major_version < 5 ? ${c.beforeV5} : 1`,
    title: { en: 'Extra work of old releases', 'zh-cn': '旧版本的额外开销' },
    explanation: {
      en: 'Clustered indexes and async commit came with v5.0.',
      'zh-cn': '聚簇索引与 Async Commit 自 v5.0 引入。',
    },
    source: fittedSource,
  },
  {
    name: 'scan_factor',
    unit: 'factor',
    expression: `major_version < 6 ? ${c.beforeV6} : 1`,
    title: { en: 'Extra work of range scans before v6.0', 'zh-cn': 'v6.0 之前范围扫描的额外开销' },
    explanation: {
      en: 'Benchmarks with range scans got faster with v6.0.',
      'zh-cn': '含范围扫描的测试自 v6.0 起明显变快。',
    },
    source: fittedSource,
  },
  {
    name: 'mix_factor',
    unit: 'factor',
    expression: `1 + ${c.mixing} * min(write_share, 0.5)`,
    title: { en: 'Extra work of reads among writes', 'zh-cn': '读写混合时读的额外开销' },
    explanation: {
      en: 'Mixed benchmarks cost more than their parts. In none of them more than half of the queries write.',
      'zh-cn': '混合负载的开销高于各部分之和；已有测试的写占比均不超过一半。',
    },
    source: fittedSource,
  },
  {
    name: 'autocommit_share',
    unit: 'share',
    expression: { low: '0 %', mid: '0 %', high: '100 %' },
    title: { en: 'Share of the writes in autocommit', 'zh-cn': '自动提交的写语句占比' },
    explanation: {
      en: 'Each of them is a transaction of its own. workload.autocommit of the plan replaces it.',
      'zh-cn': '每条语句单独构成一个事务。规划文件给出 workload.autocommit 时以其为准。',
    },
    source: assumed,
  },
  {
    name: 'keys_in_autocommit',
    unit: 'factor',
    expression: { low: '1.5', mid: '2.5', high: '3.5' },
    title: {
      en: 'Rows and index entries of a write in autocommit',
      'zh-cn': '每条自动提交的写语句涉及的行与索引项',
    },
    explanation: {
      en: 'An update of a plain column has 1, an insert with one index 2, an update of an indexed column 3.',
      'zh-cn': '更新非索引列为 1，带一个索引的插入为 2，更新索引列为 3。',
    },
    source: 'sysbench: oltp_update_non_index, oltp_insert, oltp_update_index',
  },
  {
    name: 'keys_per_write',
    unit: 'factor',
    expression: '(1 - autocommit_share) * 8 / 6 + autocommit_share * keys_in_autocommit',
    title: { en: 'Rows and index entries of a write', 'zh-cn': '每条写语句涉及的行与索引项' },
    explanation: {
      en: 'In a transaction, six writes have eight. BEGIN and COMMIT count as writes.',
      'zh-cn': '显式事务中每六条写语句涉及八项，BEGIN 与 COMMIT 也计为写语句。',
    },
    source: 'sysbench: oltp_write_only',
  },
  {
    name: 'commits_per_write',
    unit: 'factor',
    expression: '(1 - autocommit_share) / 6 + autocommit_share',
    title: { en: 'Commits for each write', 'zh-cn': '每条写语句对应的提交次数' },
    explanation: {
      en: 'A transaction has six writes. In autocommit, each write commits.',
      'zh-cn': '显式事务按六条写语句计；自动提交时每条语句提交一次。',
    },
    source: 'sysbench: oltp_write_only',
  },
  ...errorsOf('tidb', 'TiDB'),
  ...errorsOf('tikv', 'TiKV'),
  fittedError(
    'tidb_point_error',
    calibration.pointError,
    { en: 'Further error of a point get on TiDB', 'zh-cn': 'TiDB 点查开销的额外误差' },
    {
      en: 'Point gets vary more between machines than other queries. On the fastest ones they cost less than the common range allows.',
      'zh-cn': '点查开销在不同机器间的差异大于其他查询；在最快的机器上低于通用的误差范围。',
    },
  ),
  ...costsOf('tidb', 'TiDB'),
  ...costsOf('tikv', 'TiKV'),
];

/** Each component has its own: a measurement of one settles nothing of the other. */
function errorsOf(role: 'tidb' | 'tikv', name: string): Formula[] {
  return [
    fittedError(
      `${role}_cpu_error`,
      calibration.cpuError,
      { en: `Error of the model of ${name}’s CPU`, 'zh-cn': `${name} CPU 模型的误差` },
      {
        en: 'On machines that the fit has not seen. The middle is cautious: nine of ten published clusters carry the load that it allows.',
        'zh-cn': '在未参与拟合的机器上测得。中间值偏保守：九成公开集群能承载按此算出的负载。',
      },
    ),
    fittedError(
      `${role}_load_error`,
      calibration.loadError,
      {
        en: `Error of ${name}’s measured CPU at another load`,
        'zh-cn': `${name} 实测 CPU 换算到其他负载的误差`,
      },
      {
        en: 'The CPU time of a query changes a little with the load.',
        'zh-cn': '单个查询的 CPU 时间随负载略有变化。',
      },
    ),
  ];
}

function costsOf(role: 'tidb' | 'tikv', name: string): Formula[] {
  const title = (en: string, zh: string) => ({
    en: `${name}’s CPU time of ${en}`,
    'zh-cn': `${zh}的 ${name} CPU 时间`,
  });
  const cost = (what: string, micros: number, en: string, zh: string) =>
    fitted(`${role}_${what}_cost`, micros, 'us', title(en, zh).en, title(en, zh)['zh-cn']);
  // Reads fill TiDB first, so the published peaks say nothing about TiKV's error.
  const pointError = role === 'tidb' ? ' * tidb_point_error' : '';
  return [
    cost('point', c[`${role}Point`], 'a point get', '点查'),
    cost('range', c[`${role}Range`], 'a range scan', '范围扫描'),
    cost('key', c[`${role}Key`], 'a written row or index entry', '写入一行或一个索引项'),
    cost('commit', c[`${role}Commit`], 'a commit', '提交'),
    {
      name: `${role}_query_factor`,
      unit: 'factor',
      expression: constant(queryFactors.unknown[role]),
      title: {
        en: `${name}’s work for a query, against sysbench`,
        'zh-cn': `${name} 单个查询的开销（相对 sysbench）`,
      },
      explanation: {
        en: 'Applications take more than benchmarks, most of all without prepared statements. workload.costPerQuery of the plan narrows it.',
        'zh-cn':
          '实际业务的开销高于基准测试，未使用预处理语句时尤其明显。可用规划文件的 workload.costPerQuery 缩小范围。',
      },
      source: role === 'tidb' ? 'TiDB documentation: performance-tuning-practices' : assumed,
    },
    {
      name: `${role}_read_cost`,
      unit: 'us',
      expression: `(1 - scans_of_reads) * ${role}_point_cost + scans_of_reads * ${role}_range_cost * scan_factor`,
      title: title('a read', '读语句'),
      explanation: {
        en: 'Of unknown kind: ten point gets to four scans of a hundred rows. The plan’s statements replace it.',
        'zh-cn': '类型未知时按十次点查、四次百行扫描计。可用规划文件的 statements 细化。',
      },
      source: 'sysbench: oltp_read_only',
    },
    {
      name: `${role}_write_cost`,
      unit: 'us',
      expression: `(keys_per_write + ${role}_query_factor - 1) * ${role}_key_cost + commits_per_write * ${role}_commit_cost`,
      title: title('a write', '写语句'),
      explanation: {
        en: 'Measured with three replicas. What a heavier statement adds counts once, not for each key.',
        'zh-cn': '在三副本下测得。较重语句的额外开销只计一次，不随 key 数增加。',
      },
      source: derived,
    },
    {
      name: `${role}_cost`,
      unit: 'us',
      expression: `((point_share * ${role}_point_cost${pointError} + range_share * ${role}_range_cost * scan_factor + \
read_share * ${role}_read_cost) * mix_factor * ${role}_query_factor + write_share * ${role}_write_cost) * \
(1 + ${c.idleCores} cores / ${role}_node_cores) * release_factor * ${role}_cpu_error`,
      title: title('a query', '平均每查询'),
      explanation: {
        en: 'The mix of the plan. Small nodes get less done with each core.',
        'zh-cn': '按规划的语句比例。小规格节点的单核效率较低。',
      },
      source: derived,
    },
    {
      name: `${role}_cores_modelled`,
      unit: 'cores',
      expression: `qps * ${role}_cost / cpu_limit * 1 cores`,
      title: { en: `Cores of ${name} by the model`, 'zh-cn': `模型估算的 ${name} 核数` },
      explanation: {
        en: 'Queries times their CPU time, at the planned CPU use.',
        'zh-cn': '查询数乘以 CPU 时间，按规划的使用率。',
      },
      source: derived,
    },
    {
      name: `${role}_cores_needed`,
      unit: 'cores',
      expression: `${role}_cores_modelled`,
      title: { en: `Cores that ${name} needs`, 'zh-cn': `${name} 所需核数` },
      explanation: {
        en: `observed.${role}Cpu of the plan replaces the model.`,
        'zh-cn': `规划文件给出 observed.${role}Cpu 时以实测为准。`,
      },
      source: derived,
    },
  ];
}
