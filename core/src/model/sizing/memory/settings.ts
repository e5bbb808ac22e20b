/** The settings and versions that replace a default of the memory formulas. */

import { remembered } from '../../../base/collections/remembered';
import type { Role } from '../../../base/facts/roles';
import { atLeast } from '../../../base/facts/versions';
import { tr } from '../../../base/messages/message';
import { asMap, entries } from '../../../base/text/tree/walk';
import type { Override } from '../../../engines/formula/sheet';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { amountIn, type InstanceSettings, instanceSettings } from '../../../input/config/instance-settings';
import { isPartitionedEngine } from '../../../input/config/storage-engine';
import { partitionedShare } from './cache-bytes';
import { statedCache } from './stated-cache';

const readers = { tikv: ofTiKV, tidb: ofTiDB, tiflash: ofTiFlash, tiproxy: ofTiProxy };

/** The formulas that the settings of an instance replace. A value that cannot be read counts as not set. */
export const memorySettings = remembered((cluster: Cluster) => {
  const byRole = new Map<Role, (instance: Instance) => readonly Override[]>();
  for (const role of ['tikv', 'tidb', 'tiflash', 'tiproxy'] as const) {
    const settingsOf = instanceSettings(cluster, role);
    const shared = readers[role](settingsOf(undefined));
    byRole.set(role, (instance) => (hasOwnSettings(instance) ? readers[role](settingsOf(instance)) : shared));
  }
  return (instance: Instance) => byRole.get(instance.role)?.(instance) ?? [];
});

/** Most instances set nothing but their labels, and a keystroke may look at a thousand. */
export function hasOwnSettings({ config }: Instance): boolean {
  const map = asMap(config);
  return map !== undefined && entries(map).some(({ key }) => !key.text.startsWith('server'));
}

function set(name: string, expression: string, key: string): Override {
  return { name, expression, source: tr('topology: {key}', { key }) };
}

function byVersion(name: string, expression: string, version: string): Override {
  const source = tr('default of {version}', { version });
  return { name, expression, source };
}

/** For keys where 0 means the default. */
function sizes({ stated }: InstanceSettings, keys: Readonly<Record<string, string>>): Override[] {
  const overrides: Override[] = [];
  for (const [name, key] of Object.entries(keys)) {
    const bytes = amountIn(stated(key));
    if (bytes) overrides.push(set(name, `${bytes} B`, key));
  }
  return overrides;
}

/** Source: TiKV, src/config/mod.rs. The later of two overrides counts. */
function ofTiKV(settings: InstanceSettings): Override[] {
  const own = sizes(settings, {
    tikv_memory_limit: 'memory-usage-limit',
    default_write_buffer: 'rocksdb.defaultcf.write-buffer-size',
    write_write_buffer: 'rocksdb.writecf.write-buffer-size',
    lock_write_buffer: 'rocksdb.lockcf.write-buffer-size',
  });
  const cache = statedCache(settings);
  if (cache !== undefined) own.push(set('block_cache', `${cache.bytes} B`, cache.key));
  if (!isPartitionedEngine(settings.stated('storage.engine'))) return own;
  // Each Region has memtables of its own there, so they fill their common limit.
  return [
    set('block_cache_share', `${partitionedShare}`, 'storage.engine'),
    set('tikv_memtables', 'min(20 % * memory_seen, 8 GiB)', 'storage.engine'),
    set('tikv_memory_limit', 'max(block_cache / 60 %, tikv_memtables / 20 % * 75 %)', 'storage.engine'),
    ...sizes(settings, { tikv_memtables: 'rocksdb.write-buffer-limit' }),
    ...own,
  ];
}

/** Source: TiDB documentation, configure-memory-usage. */
function ofTiDB(settings: InstanceSettings): Override[] {
  const { version, stated } = settings;
  const key = 'tikv-client.copr-cache.capacity-mb';
  const cache = amountIn(stated(key));
  const own = cache === undefined ? [] : [set('coprocessor_cache', `${cache} MiB`, key)];
  if (atLeast(version, 'v6.5.0')) return own;
  const [quota] = sizes(settings, { tidb_memory_limit: 'performance.server-memory-quota' });
  return [...own, quota ?? byVersion('tidb_memory_limit', 'memory_seen', version)];
}

/** The limit is a share below 1, else bytes; 0 is none. Source: TiDB documentation, tiflash-configuration. */
function ofTiFlash(settings: InstanceSettings): Override[] {
  const { version, stated } = settings;
  const key = 'profiles.default.max_memory_usage_for_all_queries';
  const limit = amountIn(stated(key));
  const overrides = sizes(settings, {
    mark_cache: 'mark_cache_size',
    minmax_cache: 'minmax_index_cache_size',
  });
  if (!atLeast(version, 'v7.0.0') && !overrides.some(({ name }) => name === 'mark_cache'))
    overrides.push(byVersion('mark_cache', '5 GiB', version));
  if (limit === undefined) {
    if (!atLeast(version, 'v6.6.0')) overrides.push(byVersion('tiflash_limit_share', '100 %', version));
  } else if (limit < 1) overrides.push(set('tiflash_limit_share', `${limit || 1}`, key));
  else overrides.push(set('tiflash_memory_limit', `${limit} B`, key));
  return overrides;
}

function ofTiProxy(settings: InstanceSettings): Override[] {
  return sizes(settings, { proxy_buffer: 'proxy.conn-buffer-size' });
}
