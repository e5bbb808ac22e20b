/**
 * Defines the formulas for the number of nodes of each component, and for their total resources. The `size` command
 * counts nodes in code and supplies the results as inputs such as `tidb_for_load`, so that these formulas can explain
 * the counts. Expressions also use the names of formulas and inputs from the other files in this folder.
 */
import { tr } from '../../../base/messages/message';
import { derivedSource, type Formula } from '../formula';

const roleTitles = {
  tidb: tr('TiDB'),
  tikv: tr('TiKV'),
  pd: tr('PD'),
  tiflash: tr('TiFlash'),
} as const;

export const nodeCountFormulas: readonly Formula[] = [
  {
    name: 'tidb_count',
    unit: 'count',
    expression: 'tidb_for_load',
    title: tr('TiDB servers needed'),
    explanation: tr('Enough to carry the load with one server, or one failure domain, lost; at least two.'),
    source: 'TiDB documentation: hardware-and-software-requirements (at least 2)',
  },
  {
    name: 'tikv_stores_for_disk',
    unit: 'count',
    expression: 'tikv_for_disk',
    title: tr('TiKV stores for the data'),
    explanation: tr(
      'PD must find room for the replicas of a lost store without filling a disk beyond the headroom.',
    ),
    source: 'PD: replication.isolation-level, schedule.low-space-ratio',
  },
  {
    name: 'tikv_stores_for_load',
    unit: 'count',
    expression: 'tikv_for_load',
    title: tr('TiKV stores for the load'),
    explanation: tr('With one store, or one failure domain, lost.'),
    source: derivedSource,
  },
  {
    name: 'tikv_count',
    unit: 'count',
    expression: 'max(tikv_stores_for_disk, tikv_stores_for_load)',
    title: tr('TiKV stores needed'),
    explanation: tr('For data and load.'),
    source: derivedSource,
  },
  {
    name: 'pd_count',
    unit: 'count',
    expression: '3',
    title: tr('PD members needed'),
    explanation: tr(
      'Three members in separate failure domains keep their majority after the loss of one domain.',
    ),
    source: 'TiDB documentation: hardware-and-software-requirements (at least 3)',
  },
  {
    name: 'tiflash_storage',
    unit: 'B',
    expression: 'tiflash_data * disk_per_byte / tuned_space',
    title: tr('TiFlash’s data on disk'),
    explanation: tr('Columns with LZ4 take about what the rows take in TiKV.'),
    source: 'TiDB Cloud, size-your-cluster; pingcap/tiflash#3671 (53 GB against 51 GB)',
  },
  {
    name: 'tiflash_count',
    unit: 'count',
    expression: 'max(tiflash_for_disk, tiflash_for_load)',
    title: tr('TiFlash nodes needed'),
    explanation: tr('For the disk and the measured load, with one node lost; at least two.'),
    source: 'TiDB Cloud, size-your-cluster (which prints min where max is meant)',
  },
  ...(['cores', 'memory', 'disk'] as const).flatMap((resource) => resourceTotals(resource)),
];

/** Returns the formulas for the total of one resource: one for each component, and one for the whole cluster. */
function resourceTotals(resource: 'cores' | 'memory' | 'disk'): Formula[] {
  const unit = resource === 'cores' ? 'cores' : 'B';
  const resourceTitle = {
    cores: tr('Cores'),
    memory: tr('Memory'),
    disk: tr('Disk'),
  }[resource];
  // TiDB servers keep no data; their log disks are not counted.
  const roles = (['tidb', 'tikv', 'pd', 'tiflash'] as const).filter(
    (name) => resource !== 'disk' || name !== 'tidb',
  );
  const explanation = tr('All nodes that are needed.');
  const componentTotals = roles.map(
    (name): Formula => ({
      name: `${name}_${resource}`,
      unit,
      expression: `${name}_count * ${name === 'tikv' && resource === 'disk' ? 'store_disk' : `${name}_node_${resource}`}`,
      title: tr('{word} of {role}', { word: resourceTitle, role: roleTitles[name] }),
      explanation,
      source: derivedSource,
    }),
  );
  return [
    ...componentTotals,
    {
      name: `total_${resource}`,
      unit,
      expression: { cores: 'machine_cores', memory: 'machine_memories', disk: 'machine_disks' }[resource],
      title: tr('{word} of the cluster', { word: resourceTitle }),
      explanation: tr('All machines that are needed, shared ones once.'),
      source: derivedSource,
    },
  ];
}
