/**
 * Describes how each program, such as TiKV or PD, reacts to an unknown configuration key or an invalid value, and
 * which keys TiUP overrides with command-line flags.
 */
import { atLeast } from '../../../base/facts/versions';
import type { ConfigComponent, ConfigKey } from './catalogue';

/**
 * The keys for which a value outside the bounds prevents the program from starting. Each comment names the source in
 * the program's code.
 */
const strictlyBoundedKeys: Readonly<Partial<Record<ConfigComponent, RegExp>>> = {
  // tikv: the `validate` functions of src/config, components/raftstore/src/store/config.rs and src/server/config.rs.
  // TiKV never calls the `validate` of `split`.
  tikv: /^(?:raftstore\.(?!max-entry-cache-warmup)|server\.(?!heavy-load|grpc-concurrency)|gc\.|pd\.|import\.memory-use-ratio|storage\.scheduler-worker|resource-metering\.|resolved-ts\.|causal-ts\.|log\.file\.max-size|pessimistic-txn\.|log-backup\.(?:max-flush|min-ts|initial-scan)|(?:rocks|raft)db\.\w+\.(?:block-size|format-version)$)/,
  // pd: ScheduleConfig.Validate, PDServerConfig.Validate and pkg/encryption/config.go
  pd: /^(?:schedule\.(?!slow-store-)|pd-server\.flow-round-by-digit$|security\.encryption\.)/,
  // tidb: Config.Valid, and setGlobalVars in cmd/tidb-server
  tidb: /^(?:max-index-length|index-limit|table-column-count-limit|log\.file\.max-size|instance\.(?:plugin_audit|tidb_memory_usage)|performance\.(?:txn-total|txn-entry|stats-load)|transaction-summary\.|tikv-client\.)/,
  // tiproxy: Config.Check
  tiproxy: /./,
};

/** Returns whether a program refuses to start if this key's value is outside its bounds. */
export function refusesRange(component: ConfigComponent, key: string, version = ''): boolean {
  if (component === 'tikv' && key === 'server.grpc-raft-conn-num') return atLeast(version, 'v8.5.7');
  return strictlyBoundedKeys[component]?.test(key) ?? false;
}

/**
 * Matches TiKV's keys whose bounds depend on other settings or on the machine at start-up. The code in
 * `input/config/validation` checks those bounds.
 */
const separatelyValidatedKeys =
  /^(?:readpool\.|coprocessor\.region-bucket|in-memory-engine\.|server\.grpc-concurrency$|rocksdb\.(?:max-background-|\w+\.num-levels$))/;

export function hasSeparateRangeCheck(component: ConfigComponent, key: string): boolean {
  return component === 'tikv' && separatelyValidatedKeys.test(key);
}

/** Matches TiKV's signed integers. Many of RocksDB's keys are signed, so all of them are treated as signed. */
const signedKeys =
  /^(?:rocksdb\.|raftdb\.|server\.(?:max-grpc-send-msg-len|grpc-concurrent-stream)$|storage\.block-cache\.num-shard-bits$|pd\.retry-max-count$)/;

/**
 * Matches TiDB's unsigned integers that it refuses if they are negative: those of 32 bits, and those with an upper bound.
 * In the others, its decoder turns a negative number into a very large one (BurntSushi/toml, unifyInt).
 */
const unsignedKeysOfTidb =
  /^(?:tidb-max-reuse-|max-server-connections|log\.record-plan-in|instance\.(?:ddl_slow_threshold|tidb_record_plan_in|max_connections)|performance\.txn-(?:total|entry)-size|transaction-summary\.transaction-summary-)/;

/** Returns whether TiKV or TiDB cannot decode a negative number for the key. */
export function isUnsigned({ component, key, type }: ConfigKey): boolean {
  if (component === 'tidb') return unsignedKeysOfTidb.test(key);
  return component === 'tikv' && (type === 'size' || (type === 'int' && !signedKeys.test(key)));
}

/** Returns whether a program takes 0 for "not set", whatever the key's bounds are. Most programs in Go do. */
export function takesZeroAsUnset({ component, key }: ConfigKey): boolean {
  if (component === 'tidb') return !refusesRange(component, key) || key === 'log.file.max-size';
  return component !== 'tikv' && component !== 'tiflash-learner';
}

/** What a configuration is checked against: the program, its version, and its deployer (`tiup` or `operator`). */
interface CheckTarget {
  readonly component: ConfigComponent;
  readonly version: string;
  readonly deployer: string;
}

/**
 * Returns whether a program rejects an unknown key.
 * - TiKV does since v5.0, but only in the configuration check that TiUP runs.
 * - TiDB did in the same check before v6.2. It now discards the check's result (config.go, InitializeConfig).
 * - TiFlash did before v26.3, with any deployer, for keys under `profiles.default` (Settings.cpp, set).
 */
export function refusesUnknown({ component, version, deployer }: CheckTarget, key: string): boolean {
  if (component === 'tiflash') return key.startsWith('profiles.default.') && !atLeast(version, 'v26.3.0');
  // PD rejects only this key. It has removed the setting but still checks for it (config.go,
  // migrateConfigurationFromFile).
  if (component === 'pd') return key === 'pd-server.trace-region-flow';
  if (deployer !== 'tiup') return false;
  // TiKV misses unknown keys in `raftstore` and `raft-engine`, because its decoder, serde, does not report them for
  // flattened structs.
  if (component === 'tikv') return atLeast(version, 'v5.0.0') && !/^(?:raftstore|raft-engine)\./.test(key);
  return component === 'tidb' && !atLeast(version, 'v6.2.0');
}

/**
 * Returns whether Regionwise's catalogue lists all keys of the section that `key` is in. Only then is an unlisted key
 * certain not to exist.
 */
export function isCatalogueComplete(component: ConfigComponent, key: string): boolean {
  switch (component) {
    case 'tikv':
    case 'pd':
    case 'tidb':
    case 'tiproxy':
    case 'tiflash-learner':
      return true;
    case 'tiflash':
      return key.startsWith('profiles.default.');
    case 'ticdc':
      return false;
  }
}

/**
 * The keys that TiUP's start scripts pass as flags, which override the file. Each maps to the instance's field that
 * supplies the flag, or to '' if TiUP derives the flag from the whole topology.
 */
const flagFields: Readonly<Partial<Record<ConfigComponent, Readonly<Record<string, string>>>>> = {
  pd: {
    name: 'name',
    'data-dir': 'data_dir',
    'client-urls': 'client_port',
    'advertise-client-urls': 'advertise_client_addr',
    'peer-urls': 'peer_port',
    'advertise-peer-urls': 'advertise_peer_addr',
    'initial-cluster': '',
    'log.file.filename': 'log_dir',
  },
  tikv: {
    'server.addr': 'port',
    'server.advertise-addr': 'advertise_addr',
    'server.status-addr': 'status_port',
    'server.advertise-status-addr': 'advertise_status_addr',
    'storage.data-dir': 'data_dir',
    'pd.endpoints': '',
    'log.file.filename': 'log_dir',
    'log-file': 'log_dir',
  },
  tidb: {
    host: 'listen_host',
    port: 'port',
    path: '',
    store: '',
    'advertise-address': 'advertise_address',
    'status.status-port': 'status_port',
    'log.file.filename': 'log_dir',
    'log.slow-query-file': 'log_dir',
  },
  ticdc: { addr: 'port', 'advertise-addr': 'host', 'data-dir': 'data_dir', 'log-file': 'log_dir' },
};

/**
 * Returns the instance's field that TiUP sets a key from. Returns '' if TiUP derives the value from the whole
 * topology, and undefined if TiUP does not set the key.
 */
export function fieldBehindFlag(component: ConfigComponent, key: string): string | undefined {
  const fields = flagFields[component] ?? {};
  return Object.hasOwn(fields, key) ? fields[key] : undefined;
}
