/**
 * Defines the formulas for the cost of each class of statement, which is its CPU time on TiDB and on TiKV. The
 * expressions also use formulas and inputs from the other files in this folder.
 */

import { queryFactors } from '../../../base/facts/query-costs';
import { type Template, tr } from '../../../base/messages/message';
import { assumedSource, constantExpression, derivedSource, type Formula } from '../formula';
import { calibration } from '../generated/calibration';
import { fittedCoefficient, fittedError, fittedSource } from './fitted';

/** The constants that were fitted to published benchmarks. */
const { coefficients } = calibration;

const applicationsSource = tr('measured applications, and TiDB documentation: performance-tuning-practices');

/** The traffic between zones also uses these, so both profiles have them. */
export const autocommitFormulas: readonly Formula[] = [
  {
    name: 'autocommit_share',
    unit: 'share',
    expression: { low: '0 %', mid: '0 %', high: '100 %' },
    title: tr('Share of the writes in autocommit'),
    explanation: tr(
      'Each of them is a transaction of its own. workload.autocommit in the plan file replaces this estimate.',
    ),
    source: assumedSource,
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
];

export const statementCostFormulas: readonly Formula[] = [
  {
    name: 'release_factor',
    unit: 'factor',
    expression: `major_version < 5 ? ${coefficients.beforeV5} : 1`,
    title: tr('Extra work of old releases'),
    explanation: tr('Clustered indexes and async commit came with v5.0.'),
    source: fittedSource,
  },
  {
    name: 'scan_factor',
    unit: 'factor',
    expression: `major_version < 6 ? ${coefficients.beforeV6} : 1`,
    title: tr('Extra work of range scans before v6.0'),
    explanation: tr('Benchmarks with range scans got faster with v6.0.'),
    source: fittedSource,
  },
  {
    name: 'mix_factor',
    unit: 'factor',
    expression: `1 + ${coefficients.mixing} * min(write_share, 0.5)`,
    title: tr('Extra work of reads among writes'),
    explanation: tr(
      'Mixed benchmarks cost more than their parts. In all of them, at most half of the queries are writes.',
    ),
    source: fittedSource,
  },
  {
    name: 'keys_per_write',
    unit: 'factor',
    expression: '(1 - autocommit_share) * 8 / 6 + autocommit_share * keys_in_autocommit',
    title: tr('Rows and index entries of a write'),
    explanation: tr(
      'A transaction of six writes changes eight rows and index entries. BEGIN and COMMIT count as writes.',
    ),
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
  ...errorFormulasOf('tidb', 'TiDB'),
  ...errorFormulasOf('tikv', 'TiKV'),
  fittedError(
    'tidb_point_error',
    calibration.pointError,
    tr('Further error of a point get on TiDB'),
    tr(
      'Point gets vary more between machines than other queries. On the fastest ones they cost less than the common range allows.',
    ),
  ),
  ...costFormulasOf('tidb', 'TiDB'),
  ...costFormulasOf('tikv', 'TiKV'),
];

/**
 * Returns the factors for the uncertainty of one component's CPU time. Each component has its own, because a
 * measurement of TiDB says nothing about TiKV.
 */
function errorFormulasOf(role: 'tidb' | 'tikv', displayName: string): Formula[] {
  return [
    fittedError(
      `${role}_cpu_error`,
      calibration.cpuError,
      tr('Error of the model of {name}’s CPU', { name: displayName }),
      tr(
        'Measured on machines that were not used to fit the model. The middle value is cautious: nine of ten published clusters carry the load that it allows.',
      ),
    ),
    fittedError(
      `${role}_load_error`,
      calibration.loadError,
      tr('Error of {name}’s measured CPU at another load', { name: displayName }),
      tr('The CPU time of a query changes a little with the load.'),
    ),
  ];
}

/** Returns the formulas for one component's CPU time for each class of statement, and for the cores that it needs. */
function costFormulasOf(role: 'tidb' | 'tikv', displayName: string): Formula[] {
  const costTitle = (statementTitle: Template) =>
    tr('{name}’s CPU time of {work}', { name: displayName, work: statementTitle });
  const fittedCost = (statementClass: string, micros: number, statementTitle: Template) =>
    fittedCoefficient(`${role}_${statementClass}_cost`, micros, 'us', costTitle(statementTitle));
  // Only TiDB has an extra error for point gets. In read benchmarks TiDB reaches its limit before TiKV does, so the
  // published peak rates cannot show such an error for TiKV.
  const pointErrorTerm = role === 'tidb' ? ' * tidb_point_error' : '';
  return [
    fittedCost('point', coefficients[`${role}Point`], tr('a point get')),
    fittedCost('range', coefficients[`${role}Range`], tr('a range scan')),
    fittedCost('key', coefficients[`${role}Key`], tr('a written row or index entry')),
    fittedCost('commit', coefficients[`${role}Commit`], tr('a commit')),
    {
      name: `${role}_query_factor`,
      unit: 'factor',
      expression: constantExpression(queryFactors.unknown[role]),
      title: tr('{name}’s CPU cost of a query, relative to sysbench', { name: displayName }),
      explanation: tr(
        'Applications join tables and read through indexes, and most do not reuse prepared statements. workload.costPerQuery in the plan file narrows the range.',
      ),
      source: applicationsSource,
    },
    {
      name: `${role}_read_cost`,
      unit: 'us',
      expression: `(1 - scans_of_reads) * ${role}_point_cost + scans_of_reads * ${role}_range_cost * scan_factor`,
      title: costTitle(tr('a read')),
      explanation: tr(
        'Reads of unknown kind count as ten point gets for every four scans of 100 rows. workload.statements in the plan file replaces this mix.',
      ),
      source: 'sysbench: oltp_read_only',
    },
    {
      name: `${role}_write_cost`,
      unit: 'us',
      expression: `(keys_per_write + ${role}_query_factor - 1) * ${role}_key_cost + commits_per_write * ${role}_commit_cost`,
      title: costTitle(tr('a write')),
      explanation: tr(
        'Measured with three replicas. The extra work of a heavier statement counts once, not for each key.',
      ),
      source: derivedSource,
    },
    {
      name: `${role}_cost`,
      unit: 'us',
      expression: `((point_share * ${role}_point_cost${pointErrorTerm} + range_share * ${role}_range_cost * scan_factor + \
read_share * ${role}_read_cost) * mix_factor * ${role}_query_factor + write_share * ${role}_write_cost) * \
(1 + ${coefficients.idleCores} cores / ${role}_node_cores) * release_factor * ${role}_cpu_error`,
      title: costTitle(tr('a query')),
      explanation: tr(
        'Weighted by the workload’s mix of statements. Small nodes get less done with each core.',
      ),
      source: derivedSource,
    },
    {
      name: `${role}_cores_modelled`,
      unit: 'cores',
      expression: `qps * ${role}_cost / cpu_limit * 1 cores`,
      title: tr('Cores of {name} by the model', { name: displayName }),
      explanation: tr('Queries times their CPU time, at the planned CPU use.'),
      source: derivedSource,
    },
    {
      name: `${role}_cores_needed`,
      unit: 'cores',
      expression: `${role}_cores_modelled`,
      title: tr('Cores that {name} needs', { name: displayName }),
      explanation: tr('observed.{role}Cpu in the plan file replaces the model.', { role }),
      source: derivedSource,
    },
  ];
}
