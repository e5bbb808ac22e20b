/** Words that keys take. */
import type { Correction } from './correction';

/** TiKV reads these as a number or as the name of the variant in kebab case (`numeric_enum_serializing_mod`). */
const rocks = 'tikv: components/engine_rocks/src/config.rs, v5.0.0 to v8.5.7';
const redaction = 'tikv: components/log_wrappers/src/lib.rs, RedactOption, v8.2.0 and v8.3.0';

const compressions = ['no', 'snappy', 'zlib', 'bzip2', 'lz4', 'lz4hc', 'zstd', 'zstd-not-final', 'disable'];

export const words: readonly Correction[] = [
  {
    component: 'tikv',
    keys: /\.compaction-style$/,
    set: { enum: ['0', '1', '2', '3', 'level', 'universal', 'fifo', 'none'] },
    source: rocks,
  },
  {
    component: 'tikv',
    keys: /\.(?:compression-per-level|bottommost-level-compression)$/,
    set: { enum: compressions },
    source: rocks,
  },
  {
    // A list of its own, without `bzip2`.
    component: 'tikv',
    keys: /\.titan\.blob-file-compression$/,
    set: { enum: ['no', 'snappy', 'zlib', 'bz2', 'lz4', 'lz4hc', 'zstd', 'zstd-not-final'] },
    source: rocks,
  },
  {
    component: 'tikv',
    keys: /(?:^|[.-])perf-level$/,
    set: {
      enum: [
        ...['0', '1', '2', '3', '4', '5', '6'],
        ...['uninitialized', 'disable', 'enable-count', 'enable-time-except-for-mutex'],
        ...['enable-time-and-cpu-time-except-for-mutex', 'enable-time', 'out-of-bounds'],
      ],
    },
    source: 'tikv: components/engine_traits/src/perf_context.rs, v7.5.2',
  },
  {
    component: 'tikv',
    keys: /^raft-engine\.recovery-mode$/,
    set: {
      enum: [
        'absolute-consistency',
        'tolerate-tail-corruption',
        'tolerate-corrupted-tail-records',
        'tolerate-any-corruption',
      ],
    },
    source: 'raft-engine: src/config.rs, RecoveryMode and its serde alias',
  },
  {
    component: 'tikv',
    keys: /^security\.redact-info-log$/,
    set: {
      enum: ['false', 'true', 'off', 'on', 'marker'],
      wordsSince: { off: 'v8.3.0', on: 'v8.3.0', marker: 'v8.3.0' },
    },
    source: redaction,
  },
  {
    component: 'tikv',
    keys: /^security\.encryption\.data-encryption-method$/,
    set: { wordsSince: { 'sm4-ctr': 'v6.2.0' } },
    source: 'tikv: components/encryption/src/config.rs, v6.1.7 and v6.2.0',
  },
  {
    component: 'pd',
    keys: /^log\.format$/,
    set: { enum: ['text', 'json'] },
    source: 'pingcap/log: zap_text_encoder.go, in the revisions that PD v5.0.0 to v26.3.4 use',
  },
  {
    component: 'pd',
    keys: /^security\.redact-info-log$/,
    set: { wordsSince: { marker: 'v8.3.0' } },
    source: 'pd: pkg/utils/logutil/log.go, RedactInfoLogType, v8.2.0 and v8.3.0',
  },
  {
    component: 'tiflash',
    keys: /^security\.redact_info_log$/,
    set: {
      enum: ['false', 'true', 'no', 'yes', 'off', 'on', '0', '1', 'marker'],
      wordsSince: { marker: 'v8.2.0' },
    },
    source: 'tiflash: dbms/src/Common/TiFlashSecurity.h, v8.1.2 and v8.2.0',
  },
  {
    component: 'tiflash',
    keys: /^profiles\.default\.dt_compression_method$/,
    set: {
      enum: ['LZ4', 'LZ4HC', 'zstd', 'qpl', 'none', 'lightweight'],
      wordsSince: { qpl: 'v7.3.0', none: 'v8.4.0', lightweight: 'v8.4.0' },
    },
    source: 'tiflash: dbms/src/Interpreters/SettingsCommon.h, v6.0.0 to v8.5.7',
  },
];
