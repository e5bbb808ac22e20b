/** Defaults, and the releases that deprecated or removed a key. */
import type { SourceKey } from '../compile';
import type { Correction } from './correction';

type Default = SourceKey['default'];

/** The value at first, then each later one with its release; a release that ends in `only` speaks for its line alone. */
function history(
  first: string | number | boolean,
  ...later: readonly (readonly [string, string | number | boolean])[]
): Default {
  return [
    { since: null, value: first },
    ...later.map(([release, value]) => {
      const since = release.replace(' only', '');
      return since === release ? { since, value } : { since, value, line: since.replace(/\.\d+$/, '') };
    }),
  ];
}

const tikvConfigs = 'tikv: Default of the structs below TikvConfig, every release from v5.0.0 to v8.5.7';
const tikvValidate = 'tikv: TikvConfig::validate with the default flow control and store-io-pool-size';
const pdConfig =
  'pd: server/config/config.go and pkg/schedule/config/config.go, every release from v5.0.0 to v26.3.4';
const settings = 'tiflash: dbms/src/Interpreters/Settings.h, v5.0.0 to v26.3.7';

const values: readonly (readonly [string, RegExp, Default, string])[] = [
  ['tikv', /^rocksdb\.track-and-verify-wals-in-manifest$/, history(false, ['v8.0.0', true]), tikvConfigs],
  ['tikv', /^raftstore\.raft-log-gc-tick-interval$/, history('10s', ['v5.2.4', '3s']), tikvConfigs],
  ['tikv', /^server\.heavy-load-threshold$/, history(300, ['v5.3.2', 75]), tikvConfigs],
  ['tikv', /^server\.forward-max-connections-per-address$/, history(2, ['v5.0.1', 4]), tikvConfigs],
  ['tikv', /^storage\.flow-control\.l0-files-threshold$/, history(9, ['v5.2.2', 20]), tikvConfigs],
  [
    'tikv',
    /^storage\.io-rate-limit\.(?:im|ex)port-priority$/,
    history('low', ['v5.1.1', 'medium']),
    tikvConfigs,
  ],
  ['tikv', /^raftstore\.region-compact-redundant-rows-percent$/, 20, tikvConfigs],
  // The next three are what the validation leaves in force: it overwrites the defaults of the structs.
  ['tikv', /^raftstore\.store-low-priority-pool-size$/, 0, tikvValidate],
  ['tikv', /^rocksdb\.\w+\.disable-write-stall$/, true, tikvValidate],
  ['tikv', /^raft-engine\.batch-compression-threshold$/, history('8KiB', ['v8.1.0', '4KiB']), tikvValidate],
  ['pd', /^lease$/, history(3, ['v7.5.7 only', 5], ['v8.5.2', 5]), pdConfig],
  ['pd', /^tso-save-interval$/, history('3s', ['v7.5.7 only', '5s'], ['v8.5.2', '5s']), pdConfig],
  ['pd', /^schedule\.split-scatter-schedule-limit$/, 0, pdConfig],
  ['pd', /^schedule\.max-movable-hot-peer-size$/, 512, pdConfig],
  [
    'pd',
    /^dashboard\.enable-telemetry$/,
    history(true, ['v6.1.5 only', false], ['v6.5.1 only', false], ['v6.6.0', false]),
    pdConfig,
  ],
  [
    'tiflash',
    /\.dt_segment_force_merge_delta_rows$/,
    history(10_000_000, ['v5.0.1', 400_000], ['v5.4.0', 134_217_728]),
    settings,
  ],
  [
    'tiflash',
    /\.dt_bg_gc_check_interval$/,
    history(600, ['v5.4.1 only', 5], ['v5.4.2 only', 60], ['v6.0.0', 5], ['v6.1.1', 60]),
    settings,
  ],
  [
    'tiflash',
    /\.dt_bg_gc_max_segments_to_check_every_round$/,
    history(15, ['v5.3.2 only', 100], ['v5.4.1', 100]),
    settings,
  ],
  [
    'tiflash',
    /\.dt_read_thread_count_scale$/,
    history(1, ['v7.1.4 only', 2], ['v7.5.1 only', 2], ['v8.0.0', 2]),
    settings,
  ],
];

export const defaults: readonly Correction[] = [
  ...values.map(([component, keys, value, source]) => ({ component, keys, set: { default: value }, source })),
  {
    component: 'tikv',
    keys: /^resource-control\.enabled$/,
    set: { since: 'v6.6.0', lts: undefined, default: history(false, ['v7.0.0', true]) },
    source: 'tikv: components/resource_control/src/lib.rs, v6.6.0 and v7.0.0',
  },
  {
    // Since v7.0 an alias of the new name, never dropped.
    component: 'tikv',
    keys: /^server\.snap-max-write-bytes-per-sec$/,
    set: { removed: undefined, lts: undefined, deprecated: 'v7.0.0' },
    source: 'tikv: src/server/config.rs, v7.1.5 and v8.5.7, serde alias',
  },
  {
    component: 'tiflash',
    keys: /^raft\.storage_engine$/,
    set: { deprecated: undefined, removed: 'v8.4.0' },
    source: 'tiflash: dbms/src/Server/RaftConfigParser.cpp, v8.3.0 and v8.4.0',
  },
  {
    // The collection of garbage checks and compacts instead.
    component: 'tikv',
    keys: /^raftstore\.(?:region-compact-|check-then-compact-|compaction-filter-enabled$)/,
    set: { deprecated: ['v7.5.7', 'v8.5.4'] },
    source: 'tikv: components/raftstore/src/store/config.rs, v7.5.6, v7.5.7, v8.5.3 and v8.5.4',
  },
];
