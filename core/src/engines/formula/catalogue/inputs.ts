/**
 * Lists the general inputs of the sizing formulas. They are read or computed from the plan and the topology. Inputs
 * that belong to a single topic are in that topic's file.
 */

import { type SizedRole, sizedRoles } from '../../../base/facts/hardware';
import { roleName } from '../../../base/facts/roles';
import { tr } from '../../../base/messages/message';
import type { Input } from '../formula';

const inputList: readonly Input[] = [
  {
    name: 'data',
    unit: 'B',
    title: tr('Data, one replica before compression'),
  },
  { name: 'replicas', unit: 'count', title: tr('Replicas') },
  { name: 'stores', unit: 'count', title: tr('TiKV stores') },
  { name: 'tidb_servers', unit: 'count', title: tr('TiDB servers present') },
  {
    name: 'cpu_skew',
    unit: 'factor',
    title: tr('CPU use of the busiest node, relative to the mean'),
  },
  {
    name: 'zones',
    unit: 'count',
    title: tr('Failure domains of the widest level'),
  },
  {
    name: 'survive_zone',
    unit: 'count',
    title: tr('A whole failure domain may fail (1) or one machine (0)'),
  },
  { name: 'headroom', unit: 'share', title: tr('Headroom') },
  {
    name: 'low_space_ratio',
    unit: 'share',
    title: tr('Disk usage at which PD stops placing replicas'),
  },
  { name: 'reserve_share', unit: 'share', title: tr('Free space at which TiKV refuses writes') },
  { name: 'file_system_share', unit: 'share', title: tr('Space that the file system reserves') },
  { name: 'region_size', unit: 'B', title: tr('Region size') },
  {
    name: 'table_regions',
    unit: 'count',
    title: tr('Regions that tables and indexes need at least'),
  },
  { name: 'qps', unit: '/s', title: tr('QPS') },
  { name: 'major_version', unit: 'count', title: tr('Major version of TiDB') },
  { name: 'host_trip', unit: 'ms', title: tr('Round trip within a zone') },
  { name: 'point_wait', unit: 'ms', title: tr('Wait of a slow point get on the network') },
  { name: 'range_wait', unit: 'ms', title: tr('Wait of a slow range scan on the network') },
  { name: 'timestamp_wait', unit: 'ms', title: tr('Wait of a slow write for a timestamp') },
  { name: 'leader_trip', unit: 'ms', title: tr('Round trip of a slow write to the Region’s leader') },
  { name: 'commit_trip', unit: 'ms', title: tr('Longest round trip within a majority') },
  { name: 'point_share', unit: 'share', title: tr('Share of point gets') },
  { name: 'range_share', unit: 'share', title: tr('Share of range scans') },
  {
    name: 'read_share',
    unit: 'share',
    title: tr('Share of reads of unknown kind'),
  },
  { name: 'write_share', unit: 'share', title: tr('Share of writes') },
  {
    name: 'tiflash_data',
    unit: 'B',
    title: tr('Data of tables with TiFlash replicas, times replicas'),
  },
  {
    name: 'hot_share',
    unit: 'share',
    title: tr('Writes that go to one Region'),
  },
  { name: 'row_bytes', unit: 'B', title: tr('Size of a row') },
  {
    name: 'block_caches',
    unit: 'B',
    title: tr('Block caches of all stores'),
  },
  { name: 'tikv_disk_iops', unit: '/s', title: tr('IOPS of a TiKV’s disk') },
  {
    name: 'tikv_disk_bandwidth',
    unit: 'B/s',
    title: tr('Bandwidth of a TiKV’s disk'),
  },
  { name: 'connections', unit: 'count', title: tr('Connections of clients') },
  {
    name: 'tidb_connection_limit',
    unit: 'count',
    title: tr('Connections that a TiDB server accepts'),
  },
  { name: 'tiproxy_connection_limit', unit: 'count', title: tr('Connections that a TiProxy accepts') },
  { name: 'tikv_request_cores', unit: 'cores', title: tr('Cores that a TiKV may use for requests') },
  { name: 'machine_bandwidth', unit: 'B/s', title: tr('Bandwidth of a machine') },
  // The `size` command counts the needed nodes and machines in code, and supplies the results as these inputs.
  { name: 'tidb_for_load', unit: 'count', title: tr('TiDB servers that carry the load with one failure') },
  {
    name: 'tikv_for_disk',
    unit: 'count',
    title: tr('TiKV stores that hold all replicas with one failure'),
  },
  {
    name: 'tikv_for_load',
    unit: 'count',
    title: tr('TiKV stores that carry the load with one failure'),
  },
  {
    name: 'tiflash_for_disk',
    unit: 'count',
    title: tr('TiFlash nodes that hold all replicas with one failure'),
  },
  {
    name: 'tiflash_for_load',
    unit: 'count',
    title: tr('TiFlash nodes that carry the measured load with one failure'),
  },
  { name: 'machine_cores', unit: 'cores', title: tr('Cores of the machines') },
  { name: 'machine_memories', unit: 'B', title: tr('Memory of the machines') },
  { name: 'machine_disks', unit: 'B', title: tr('Disks of the machines') },
  { name: 'object_bytes', unit: 'B', title: tr('Data in S3') },
  { name: 's3_price', unit: 'USD/GB/month', title: tr('Price of S3') },
  {
    name: 'traffic_price',
    unit: 'USD/GB',
    title: tr('Price of traffic between zones'),
  },
  {
    name: 'failures_of_all',
    unit: '/year',
    title: tr('Failures of all machines and failure domains'),
  },
  { name: 'repair_time', unit: 'h', title: tr('Time of a repair') },
  { name: 'machine_price', unit: 'USD/h', title: tr('Price of the machines') },
  ...sizedRoles.flatMap((role) => nodeInputs(role)),
];

/** Returns the inputs for the hardware and the price of one node of a component. */
function nodeInputs(role: SizedRole): Input[] {
  const name = roleName(role);
  const commonInputs: Input[] = [
    {
      name: `${role}_node_cores`,
      unit: 'cores',
      title: tr('Cores of a {name} node', { name }),
    },
    {
      name: `${role}_node_memory`,
      unit: 'B',
      title: tr('Memory of a {name} node', { name }),
    },
    {
      name: `${role}_price`,
      unit: 'USD/h',
      title: tr('Price of a {name} node', { name }),
    },
  ];
  // TiKV's disk is not an input, because the formula `store_disk` can choose it.
  if (role === 'tikv') return commonInputs;
  return [
    ...commonInputs,
    {
      name: `${role}_node_disk`,
      unit: 'B',
      title: tr('Disk of a {name} node', { name }),
    },
  ];
}

export const generalInputs: ReadonlyMap<string, Input> = new Map(inputList.map((row) => [row.name, row]));
