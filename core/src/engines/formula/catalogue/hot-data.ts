/**
 * Defines the formulas for how much of the hot (frequently read) data fits in the caches of TiKV and TiFlash.
 * Expressions also use the names of formulas and inputs from the other files in this folder.
 */
import { tr } from '../../../base/messages/message';
import { assumedSource, derivedSource, type Formula, type Input } from '../formula';

export const hotDataInputs: readonly Input[] = [
  {
    name: 'hot_data',
    unit: 'B',
    title: tr('Hot data, one replica before compression'),
  },
  {
    name: 'hot_data_share',
    unit: 'share',
    title: tr('Share of the data that is hot'),
  },
  {
    name: 'read_copies',
    unit: 'factor',
    title: tr('Replicas of a Region that are read'),
  },
  {
    name: 'read_stores',
    unit: 'count',
    title: tr('TiKV stores that serve reads'),
  },
  {
    name: 'read_caches',
    unit: 'B',
    title: tr('Block caches of the stores that serve reads'),
  },
];

export const hotDataFormulas: readonly Formula[] = [
  {
    name: 'data_block_share',
    unit: 'share',
    expression: { low: '67 %', mid: '85 %', high: '95 %' },
    title: tr('Part of a block cache that holds data'),
    explanation: tr('Index and filter blocks take the rest.'),
    source: assumedSource,
  },
  {
    name: 'hot_data_cache',
    unit: 'B',
    expression: 'hot_data * read_copies / data_block_share',
    title: tr('Block caches that would hold all hot data'),
    explanation: tr('All stores together. Blocks are cached uncompressed, on each store that reads them.'),
    source: 'RocksDB wiki: Block Cache',
  },
  {
    name: 'hot_cache_share',
    unit: 'share',
    expression: 'min(read_caches / hot_data_cache, 1)',
    title: tr('Hot data that the block caches hold'),
    explanation: tr('The rest is read from the page cache or the disk.'),
    source: derivedSource,
  },
  {
    name: 'hot_data_memory',
    unit: 'B',
    expression: 'hot_data_cache / read_stores / block_cache_share',
    title: tr('Memory of a TiKV to hold all hot data'),
    explanation: tr('With today’s number of stores, and the usual share of the memory for the block cache.'),
    source: derivedSource,
  },
  {
    name: 'tiflash_hot_cache_share',
    unit: 'share',
    expression: 'min(80 % * compute_caches / (tiflash_replica_storage * hot_data_share), 1)',
    title: tr('Hot data that the Compute Nodes can cache'),
    explanation: tr(
      'Of one compressed replica, if the tables in TiFlash are as hot as the rest. Data files get 80 % of a cache.',
    ),
    source: 'TiFlash: storage.remote.cache.capacity, delta_rate, reserved_rate',
  },
];
