/**
 * Defines the formulas for the number of Regions and their overhead on TiKV and PD. Expressions also use the names of
 * formulas and inputs from the other files in this folder.
 */
import { tr, trAs } from '../../../base/messages/message';
import type { Formula, Input } from '../formula';

export const regionInputs: readonly Input[] = [
  {
    name: 'extra_regions',
    unit: 'count',
    title: tr('Regions added by small tables and short keys'),
  },
];

export const regionFormulas: readonly Formula[] = [
  {
    name: 'region_fill',
    unit: 'share',
    expression: { low: '50 %', mid: '100 %', high: '100 %' },
    title: tr('Fill of a Region'),
    explanation: tr(
      'A Region that has just split is half full. The middle value counts full Regions, as TiDB’s guides do.',
    ),
    source: 'TiKV: coprocessor.region-split-size',
  },
  {
    name: 'regions_count',
    unit: 'count',
    expression: 'max(ceil(data / (region_size * region_fill) + extra_regions), table_regions, 1)',
    title: trAs('quantity', 'Regions'),
    explanation: tr(
      'The uncompressed data size divided by the Region size. Small tables and partitions add Regions unless PD merges them.',
    ),
    source: 'TiKV: coprocessor.region-split-size (96 MiB, from v8.4.0 256 MiB); TiDB: split-table',
  },
  {
    name: 'growing_regions',
    unit: 'count',
    expression: 'data / (region_size * region_fill) + extra_regions',
    title: tr('The Regions that grow with the data'),
    explanation: tr(
      'Even an empty table has a Region, so a small database has more Regions than its data fills.',
    ),
    source: 'TiKV: coprocessor.region-split-size',
  },
  {
    name: 'peers_per_store',
    unit: 'count',
    expression: 'regions_count * replicas / stores',
    title: tr('Peers on each TiKV store'),
    explanation: tr('Every Region has a peer on as many stores as it has replicas.'),
    source: 'PD: replication.max-replicas',
  },
  {
    name: 'peers_comfortable',
    unit: 'count',
    expression: '30000',
    title: tr('Peers that one store carries without tuning'),
    explanation: tr(
      'A rule of thumb, no hard limit: hibernated Regions cost little, and larger Regions lower the number.',
    ),
    source: 'TiDB documentation: massive-regions-best-practices; tikv/tikv#1440',
  },
  {
    name: 'peers_most',
    unit: 'count',
    expression: '100000',
    title: tr('Peers with which a store becomes slow'),
    explanation: tr('Above it users saw requests take seconds when many Regions woke at once.'),
    source: 'TiDB documentation: massive-regions-best-practices; pingcap/tidb-map, case 612',
  },
  {
    name: 'peer_memory',
    unit: 'B',
    expression: { low: '10 KiB', mid: '48 KiB', high: '56 KiB' },
    title: tr('Memory of a peer'),
    explanation: tr('No formula is published; this is what users and maintainers observed.'),
    source: 'tikv/tikv#17072, #16243, #13042',
  },
  {
    name: 'memory_peers',
    unit: 'B',
    expression: 'peers_per_store * peer_memory',
    title: tr('Memory of the peers on a store'),
    explanation: tr('On top of block cache and memtables.'),
    source: 'tikv/tikv#17072, #16243, #13042',
  },
  {
    name: 'region_heartbeats',
    unit: '/s',
    expression: 'regions_count / 60 s + stores / 10 s',
    title: tr('Heartbeats to PD'),
    explanation: tr('Each leader reports its Region every 60 s, each store itself every 10 s.'),
    source: 'TiKV: raftstore.pd-heartbeat-tick-interval, pd-store-heartbeat-tick-interval',
  },
  {
    name: 'pd_region_memory',
    unit: 'B',
    expression: {
      low: 'regions_count * 2.1 KiB',
      mid: 'regions_count * 2.7 KiB',
      high: 'regions_count * 3.5 KiB',
    },
    title: tr('PD’s memory for Regions'),
    explanation: tr('Measured on a PD without clients, with up to 500,000 Regions.'),
    source: 'PD v8.5.0, measured by Regionwise; the bounds are an assumption',
  },
];
