/** Lists the settings that give a process a part of its machine's memory or disk. */

import { remembered } from '../../base/collections/remembered';
import type { Place } from '../../base/text/tree/node';
import { asScalar } from '../../base/text/tree/walk';
import { parseReadableSize } from '../../base/units/bytes';
import type { ConfigMap } from '../../input/config/maps';
import { allSettingsOf, type Setting } from '../../input/config/setting';
import { amountOf } from '../../input/config/value';
import type { ConfigComponent } from '../../input/schemas/config/catalogue';

export interface SizedSetting {
  readonly key: string;
  readonly resource: 'memory' | 'disk';
  /** The place of the setting's value. */
  readonly at: Place;
  /** The size in bytes or, if `isShare` is true, a fraction of the memory that the process sees. */
  readonly amount: number;
  readonly isShare: boolean;
}

/** The unit of a setting. `memory` and `disk` are bytes. `share` is a fraction or percentage of memory, or bytes above 1. */
type Kind = 'memory' | 'memory in MiB' | 'share' | 'disk';

const kinds: Readonly<Partial<Record<ConfigComponent, Readonly<Record<string, Kind>>>>> = {
  tikv: {
    'storage.block-cache.capacity': 'memory',
    'memory-usage-limit': 'memory',
    'storage.memory-quota': 'memory',
    'server.grpc-memory-pool-quota': 'memory',
    'server.end-point-memory-quota': 'memory',
    'raft-engine.memory-limit': 'memory',
    'rocksdb.write-buffer-limit': 'memory',
    'rocksdb.defaultcf.write-buffer-size': 'memory',
    'rocksdb.writecf.write-buffer-size': 'memory',
    'rocksdb.lockcf.write-buffer-size': 'memory',
    'rocksdb.defaultcf.titan.blob-cache-size': 'memory',
    'in-memory-engine.capacity': 'memory',
    'resolved-ts.memory-quota': 'memory',
    'cdc.sink-memory-quota': 'memory',
    'cdc.old-value-cache-memory-quota': 'memory',
    'raftstore.capacity': 'disk',
    'storage.reserve-space': 'disk',
    'raft-engine.purge-threshold': 'disk',
  },
  tidb: {
    'instance.tidb_server_memory_limit': 'share',
    'instance.tidb_stats_cache_mem_quota': 'memory',
    'performance.server-memory-quota': 'memory',
    'mem-quota-query': 'memory',
    'tikv-client.copr-cache.capacity-mb': 'memory in MiB',
  },
  pd: { 'pd-server.server-memory-limit': 'share', 'quota-backend-bytes': 'disk' },
  tiflash: {
    'profiles.default.max_memory_usage_for_all_queries': 'share',
    'profiles.default.max_memory_usage': 'share',
    mark_cache_size: 'memory',
    minmax_index_cache_size: 'memory',
    delta_index_cache_size: 'memory',
    'storage.main.capacity': 'disk',
    'storage.latest.capacity': 'disk',
    'storage.temp.capacity': 'disk',
    'storage.remote.cache.capacity': 'disk',
  },
  'tiflash-learner': { 'memory-usage-limit': 'memory', 'storage.reserve-space': 'disk' },
  ticdc: {
    'memory-limit-percentage': 'share',
    'gc-tuner-memory-threshold': 'memory',
    'per-table-memory-quota': 'memory',
    'sorter.cache-size-in-mb': 'memory in MiB',
  },
};

/** Returns the sized settings of a map. The amount is 0 if the value is unreadable, or means "default" or "no limit". */
export const sizedSettings = remembered((config: ConfigMap): readonly SizedSetting[] =>
  allSettingsOf(config).flatMap((setting): SizedSetting[] => {
    const { key, value } = setting.entry;
    const kind = kinds[config.component]?.[key];
    if (kind === undefined || value === undefined) return [];
    const number = Math.max(0, numberOf(setting, config) ?? 0);
    const amount = kind === 'memory in MiB' ? number * 2 ** 20 : number;
    const isShare = kind === 'share' && amount <= 1;
    return [{ key, resource: kind === 'disk' ? 'disk' : 'memory', at: value, amount, isShare }];
  }),
);

function numberOf({ entry, key }: Setting, config: ConfigMap): number | undefined {
  const { value } = entry;
  // TiFlash has one capacity for each directory. Several directories may be on different disks, so they are skipped.
  if (value?.kind === 'sequence')
    return value.items.length === 1 ? parseReadableSize(asScalar(value.items[0])?.text ?? '') : undefined;
  if (key.type !== 'string') return amountOf(entry, key, config);
  const text = asScalar(value)?.text ?? '';
  return /^\d{1,2}%$/.test(text) ? Number.parseInt(text, 10) / 100 : parseReadableSize(text);
}
