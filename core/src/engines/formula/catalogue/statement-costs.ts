/** Defines the formulas for the CPU time of each class of statement on TiDB and TiKV. */

import { queryFactors } from '../../../base/facts/query-costs';
import { type Template, tr } from '../../../base/messages/message';
import { assumed, constant, derived, type Formula } from '../formula';
import { calibration } from '../generated/calibration';
import { fitted, fittedError, fittedSource } from './fitted';

const c = calibration.coefficients;

export const statementCosts: readonly Formula[] = [
  {
    name: 'release_factor',
    unit: 'factor',
    expression: `major_version < 5 ? ${c.beforeV5} : 1`,
    title: tr('Extra work of old releases'),
    explanation: tr('Clustered indexes and async commit came with v5.0.'),
    source: fittedSource,
  },
  {
    name: 'scan_factor',
    unit: 'factor',
    expression: `major_version < 6 ? ${c.beforeV6} : 1`,
    title: tr('Extra work of range scans before v6.0'),
    explanation: tr('Benchmarks with range scans got faster with v6.0.'),
    source: fittedSource,
  },
  {
    name: 'mix_factor',
    unit: 'factor',
    expression: `1 + ${c.mixing} * min(write_share, 0.5)`,
    title: tr('Extra work of reads among writes'),
    explanation: tr(
      'Mixed benchmarks cost more than their parts. In none of them more than half of the queries write.',
    ),
    source: fittedSource,
  },
  {
    name: 'autocommit_share',
    unit: 'share',
    expression: { low: '0 %', mid: '0 %', high: '100 %' },
    title: tr('Share of the writes in autocommit'),
    explanation: tr('Each of them is a transaction of its own. workload.autocommit of the plan replaces it.'),
    source: assumed,
  },
  {
    name: 'keys_in_autocommit',
    unit: 'factor',
    expression: { low: '1.5', mid: '2.5', high: '3.5' },
    title: tr('Rows and index entries of a write in autocommit'),
    explanation: tr(
      'An update of a plain column has 1, an insert with one index 2, an update of an indexed column 3.',
    ),
    source: 'sysbench: oltp_update_non_index, oltp_insert, oltp_update_index',
  },
  {
    name: 'keys_per_write',
    unit: 'factor',
    expression: '(1 - autocommit_share) * 8 / 6 + autocommit_share * keys_in_autocommit',
    title: tr('Rows and index entries of a write'),
    explanation: tr('In a transaction, six writes have eight. BEGIN and COMMIT count as writes.'),
    source: 'sysbench: oltp_write_only',
  },
  {
    name: 'commits_per_write',
    unit: 'factor',
    expression: '(1 - autocommit_share) / 6 + autocommit_share',
    title: tr('Commits for each write'),
    explanation: tr('A transaction has six writes. In autocommit, each write commits.'),
    source: 'sysbench: oltp_write_only',
  },
  ...errorsOf('tidb', 'TiDB'),
  ...errorsOf('tikv', 'TiKV'),
  fittedError(
    'tidb_point_error',
    calibration.pointError,
    tr('Further error of a point get on TiDB'),
    tr(
      'Point gets vary more between machines than other queries. On the fastest ones they cost less than the common range allows.',
    ),
  ),
  ...costsOf('tidb', 'TiDB'),
  ...costsOf('tikv', 'TiKV'),
];

/** Returns the error factors of one component. They are separate because measuring TiDB says nothing about TiKV. */
function errorsOf(role: 'tidb' | 'tikv', name: string): Formula[] {
  return [
    fittedError(
      `${role}_cpu_error`,
      calibration.cpuError,
      tr('Error of the model of {name}’s CPU', { name }),
      tr(
        'On machines that the fit has not seen. The middle is cautious: nine of ten published clusters carry the load that it allows.',
      ),
    ),
    fittedError(
      `${role}_load_error`,
      calibration.loadError,
      tr('Error of {name}’s measured CPU at another load', { name }),
      tr('The CPU time of a query changes a little with the load.'),
    ),
  ];
}

function costsOf(role: 'tidb' | 'tikv', name: string): Formula[] {
  const title = (work: Template) => tr('{name}’s CPU time of {work}', { name, work });
  const cost = (what: string, micros: number, work: Template) =>
    fitted(`${role}_${what}_cost`, micros, 'us', title(work));
  // Reads saturate TiDB first, so the published peaks say nothing about TiKV's error.
  const pointError = role === 'tidb' ? ' * tidb_point_error' : '';
  return [
    cost('point', c[`${role}Point`], tr('a point get')),
    cost('range', c[`${role}Range`], tr('a range scan')),
    cost('key', c[`${role}Key`], tr('a written row or index entry')),
    cost('commit', c[`${role}Commit`], tr('a commit')),
    {
      name: `${role}_query_factor`,
      unit: 'factor',
      expression: constant(queryFactors.unknown[role]),
      title: tr('{name}’s work for a query, against sysbench', { name }),
      explanation: tr(
        'Applications take more than benchmarks, most of all without prepared statements. workload.costPerQuery of the plan narrows it.',
      ),
      source: role === 'tidb' ? 'TiDB documentation: performance-tuning-practices' : assumed,
    },
    {
      name: `${role}_read_cost`,
      unit: 'us',
      expression: `(1 - scans_of_reads) * ${role}_point_cost + scans_of_reads * ${role}_range_cost * scan_factor`,
      title: title(tr('a read')),
      explanation: tr(
        'Of unknown kind: ten point gets to four scans of a hundred rows. The plan’s statements replace it.',
      ),
      source: 'sysbench: oltp_read_only',
    },
    {
      name: `${role}_write_cost`,
      unit: 'us',
      expression: `(keys_per_write + ${role}_query_factor - 1) * ${role}_key_cost + commits_per_write * ${role}_commit_cost`,
      title: title(tr('a write')),
      explanation: tr(
        'Measured with three replicas. What a heavier statement adds counts once, not for each key.',
      ),
      source: derived,
    },
    {
      name: `${role}_cost`,
      unit: 'us',
      expression: `((point_share * ${role}_point_cost${pointError} + range_share * ${role}_range_cost * scan_factor + \
read_share * ${role}_read_cost) * mix_factor * ${role}_query_factor + write_share * ${role}_write_cost) * \
(1 + ${c.idleCores} cores / ${role}_node_cores) * release_factor * ${role}_cpu_error`,
      title: title(tr('a query')),
      explanation: tr('The mix of the plan. Small nodes get less done with each core.'),
      source: derived,
    },
    {
      name: `${role}_cores_modelled`,
      unit: 'cores',
      expression: `qps * ${role}_cost / cpu_limit * 1 cores`,
      title: tr('Cores of {name} by the model', { name }),
      explanation: tr('Queries times their CPU time, at the planned CPU use.'),
      source: derived,
    },
    {
      name: `${role}_cores_needed`,
      unit: 'cores',
      expression: `${role}_cores_modelled`,
      title: tr('Cores that {name} needs', { name }),
      explanation: tr('observed.{role}Cpu of the plan replaces the model.', { role }),
      source: derived,
    },
  ];
}
