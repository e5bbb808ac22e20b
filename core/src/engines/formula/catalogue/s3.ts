/**
 * Defines the formulas for TiFlash on S3. Write Nodes upload new data to S3, so they build up a backlog while S3 is
 * down. Compute Nodes cache data from S3, so they must fetch it when they take over Regions from another node.
 * Expressions also use the names of formulas and inputs from the other files in this folder.
 */
import { tr } from '../../../base/messages/message';
import { derivedSource, type Formula, type Input } from '../formula';

export const s3Inputs: readonly Input[] = [
  { name: 'write_node_cores', unit: 'cores', title: tr('Cores of the smallest Write Node') },
  { name: 'write_node_room', unit: 'B', title: tr('Free space of the fullest Write Node') },
  { name: 'moved_share', unit: 'share', title: tr('Regions that change their Compute Node') },
  { name: 'fetching_nodes', unit: 'count', title: tr('Compute Nodes that take over Regions') },
  { name: 'fetching_caches', unit: 'B', title: tr('Caches of the Compute Nodes that take over Regions') },
];

export const s3Formulas: readonly Formula[] = [
  {
    name: 'write_node_rate',
    unit: 'B/s',
    expression: 'write_rate * tiflash_data / data / max(write_nodes, tiflash_replicas)',
    title: tr('Writes that reach one Write Node'),
    explanation: tr('Each replica applies the writes to its table, and a node holds at most one replica.'),
    source: derivedSource,
  },
  {
    name: 'backlog_per_byte',
    unit: 'factor',
    expression: { low: '0.4', mid: '1', high: '2' },
    title: tr('Space of a written byte until its upload'),
    explanation: tr('Compression saves space, and the Raft log holds the rows a second time.'),
    source: 'TiFlash: Segment.cpp, createNewStable; the bounds are an assumption of Regionwise',
  },
  {
    name: 'backlog_rate',
    unit: 'B/s',
    expression: 'write_node_rate * backlog_per_byte',
    title: tr('Growth of a Write Node’s disk without S3'),
    explanation: tr('New rows stay on the disk, because a merged file must be uploaded first.'),
    source: derivedSource,
  },
  {
    name: 'backlog_full_time',
    unit: 's',
    expression: 'write_node_room / backlog_rate',
    title: tr('Time until a Write Node’s disk is full without S3'),
    explanation: tr('The node may run out of memory or crash before that.'),
    source: 'pingcap/tiflash#10463, #10624',
  },
  {
    name: 'write_node_spare',
    unit: 'B/s',
    expression: 'write_node_cores / 1 cores * tiflash_core_writes - write_node_rate',
    title: tr('Speed at which a Write Node catches up'),
    explanation: tr('What it can apply, less what is written meanwhile.'),
    source: derivedSource,
  },
  {
    name: 'catch_up_ratio',
    unit: 'factor',
    expression: 'write_node_rate / max(write_node_spare, 10 % * write_node_rate)',
    title: tr('Time to catch up, for each hour without S3'),
    explanation: tr('Capped at ten hours, which means that the node barely keeps up with the writes.'),
    source: derivedSource,
  },
  {
    name: 'cold_data',
    unit: 'B',
    expression: 'min(moved_share * tiflash_replica_storage * hot_data_share, 80 % * fetching_caches)',
    title: tr('Data that Compute Nodes must fetch from S3'),
    explanation: tr('An upper bound, because only the columns that are read are fetched.'),
    source: 'TiDB: getTiFlashComputeRPCContextByConsistentHash; TiFlash: FileCache::get',
  },
  {
    name: 'fetch_speed',
    unit: 'B/s',
    expression: { low: '80 MB/s', mid: '200 MB/s', high: '625 MB/s' },
    title: tr('Speed at which a Compute Node fetches from S3'),
    explanation: tr('A user measured the low end, and TiFlash’s design document gives the high end.'),
    source: 'asktug.com/t/topic/1021671; TiFlash’s design document of its cloud-native architecture',
  },
  {
    name: 'warm_time',
    unit: 's',
    expression: 'cold_data / fetching_nodes / fetch_speed',
    title: tr('Time until cold caches are filled'),
    explanation: tr('The nodes fetch at the same time.'),
    source: derivedSource,
  },
];
