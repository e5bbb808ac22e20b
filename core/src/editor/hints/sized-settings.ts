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

/**
 * How a setting's value is read. `memory` and `disk` are in bytes. `share` is a fraction or a percentage of the memory,
 * but a number above 1 means bytes.
 */
type SettingUnit = 'memory' | 'memory in MiB' | 'share' | 'disk';

const settingUnits: Readonly<Partial<Record<ConfigComponent, Readonly<Record<string, SettingUnit>>>>> = {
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
    const unit = settingUnits[config.component]?.[key];
    if (unit === undefined || value === undefined) return [];
    const number = Math.max(0, numberOf(setting, config) ?? 0);
    const amount = unit === 'memory in MiB' ? number * 2 ** 20 : number;
    const isShare = unit === 'share' && amount <= 1;
    return [{ key, resource: unit === 'disk' ? 'disk' : 'memory', at: value, amount, isShare }];
  }),
);

/** Returns a setting's value as a number. `catalogueKey` describes the key, including the type of its value. */
function numberOf({ entry, key: catalogueKey }: Setting, config: ConfigMap): number | undefined {
  const { value } = entry;
  // TiFlash lists one capacity for each directory. A list of several capacities is skipped, because its directories may
  // be on different disks.
  if (value?.kind === 'sequence')
    return value.items.length === 1 ? parseReadableSize(asScalar(value.items[0])?.text ?? '') : undefined;
  if (catalogueKey.type !== 'string') return amountOf(entry, catalogueKey, config);
  const text = asScalar(value)?.text ?? '';
  return /^\d{1,2}%$/.test(text) ? Number.parseInt(text, 10) / 100 : parseReadableSize(text);
}
