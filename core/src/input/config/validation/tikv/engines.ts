/**
 * Models TiKV's start-up checks of the storage engines and their folders. `since` and `until` limit a check to the
 * releases that have it. Sources: tikv/tikv, src/config/mod.rs; tikv/raft-engine, src/config.rs, sanitize.
 */
import { tr } from '../../../../base/messages/message';
import {
  type ConfigCheck,
  type ConfigCondition,
  forbidCombination,
  must,
  refusesToStart,
  when,
} from '../check';
import { numberOf, settingTextOf, statedKeys } from '../in-force';
import { constantTerm, coresTerm, formulaTerm, settingTerm } from '../terms';
import {
  boundCheck,
  incompatibleSettings,
  isExplicitlyOn,
  isOff,
  isOn,
  isPartitioned,
  isStated,
  isTitanEnabled,
  since,
  tenPerCore,
} from './conditions';

function differentFoldersCheck(
  first: string,
  second: string,
  ...extraConditions: readonly ConfigCondition[]
): ConfigCheck {
  const isSameFolder: ConfigCondition = {
    keys: [first, second],
    holds: (values) => {
      const [firstFolder, secondFolder] = [first, second].map((key) =>
        settingTextOf(values, key)?.replace(/\/$/, ''),
      );
      return Boolean(firstFolder) && firstFolder === secondFolder;
    },
  };
  return forbidCombination(
    [isSameFolder, ...extraConditions],
    refusesToStart(tr('{first} and {second} must be different folders', { first, second })),
  );
}

const forbidWithPartitioned = (condition: ConfigCondition, name: string) =>
  incompatibleSettings(condition, isPartitioned, name, 'partitioned-raft-kv');

const hasWalDir: ConfigCondition = {
  keys: ['rocksdb.wal-dir'],
  holds: (values) => Boolean(settingTextOf(values, 'rocksdb.wal-dir')),
};

/**
 * The checks of folders and of the partitioned engine (Partitioned Raft KV). TiKV runs these checks first, in
 * `TikvConfig::validate`.
 */
export const layoutChecks: readonly ConfigCheck[] = [
  ...since(
    'v5.1.0',
    differentFoldersCheck('raft-engine.dir', 'raftstore.raftdb-path'),
    differentFoldersCheck('raftdb.wal-dir', 'rocksdb.wal-dir', isOff('raft-engine.enable')),
  ),
  ...since('v7.2.0', forbidWithPartitioned(hasWalDir, 'rocksdb.wal-dir')),
  ...since(
    'v7.0.0',
    forbidWithPartitioned(isOff('raft-engine.enable'), 'raft-engine.enable: false'),
    forbidWithPartitioned(isTitanEnabled, 'Titan'),
  ),
  ...since('v7.3.0', forbidWithPartitioned(isOn('raftstore.use-delete-range'), 'raftstore.use-delete-range')),
];

/** Returns the checks of one RocksDB column family, such as `rocksdb.defaultcf`. */
function columnFamilyChecks(family: string): ConfigCheck[] {
  const [ribbonKey, formatKey] = [`${family}.ribbon-filter-above-level`, `${family}.format-version`];
  const rewriteKey = `${family}.titan.gc-merge-rewrite`;
  const isFormatBelow5: ConfigCondition = {
    keys: [formatKey],
    holds: (values) => !values.stated.has(formatKey) || numberOf(values, formatKey) < 5,
  };
  return [
    forbidCombination(
      [isStated(ribbonKey), isFormatBelow5],
      refusesToStart(tr('{ribbon} needs {format} 5', { ribbon: ribbonKey, format: formatKey })),
      {
        key: formatKey,
        value: 5,
      },
    ),
    ...since(
      'v6.1.1',
      forbidCombination(
        [isOn(rewriteKey)],
        refusesToStart(tr('{rewrite} is no longer supported', { rewrite: rewriteKey })),
      ),
    ),
  ];
}

const writeTitanSection = 'rocksdb.writecf.titan.';
const runModeKey = `${writeTitanSection}blob-run-mode`;

/**
 * Holds if Titan writes blobs for the write column family. Setting any other key in that Titan section has this effect
 * too: TiKV then fills the unset keys from Titan's general defaults, where `blob-run-mode` is `normal`.
 */
const writesBlobs: ConfigCondition = {
  keys: [runModeKey, writeTitanSection],
  holds: (values) =>
    values.stated.has(runModeKey)
      ? ['normal', 'fallback'].includes(settingTextOf(values, runModeKey) ?? '')
      : statedKeys(values, [writeTitanSection]).length > 0,
};

const [jobsKey, flushesKey] = ['rocksdb.max-background-jobs', 'rocksdb.max-background-flushes'];
const subCompactionsKey = 'rocksdb.max-sub-compactions';
const defaultJobCount = (coreCount: number) => Math.max(2, Math.min(9, Math.floor(coreCount) - 1));
const backgroundJobs = settingTerm(jobsKey, {
  fallback: formulaTerm('max(2, min(9, {a} − 1))', 'number', [coresTerm], defaultJobCount),
});
const subCompactions = settingTerm(subCompactionsKey, {
  fallback: formulaTerm(tr('for {a}'), 'number', [coresTerm], (coreCount) => {
    const jobCount = defaultJobCount(coreCount);
    return Math.max(1, Math.min(3, jobCount - Math.ceil(jobCount / 4) - 1));
  }),
});

/** Returns a check that a feature is not combined with `enable-unordered-write`. `db` is `rocksdb` or `raftdb`. */
const forbidWithUnorderedWrite = (db: string, key: string, condition = isOn(key)) =>
  incompatibleSettings(isOn(`${db}.enable-unordered-write`), condition, `${db}.enable-unordered-write`, key);

/** Holds for all engines but the partitioned one, which silently raises a `purge-threshold` that is too small. */
const enforcesPurgeThreshold: ConfigCondition = {
  keys: isPartitioned.keys,
  holds: (values) => !isPartitioned.holds(values),
};
const usesLogFormat1: ConfigCondition = {
  keys: ['raft-engine.format-version'],
  holds: (values) => numberOf(values, 'raft-engine.format-version') === 1,
};
const [recycleKey, prefillKey] = ['raft-engine.enable-log-recycle', 'raft-engine.prefill-for-recycle'];

export const engineChecks: readonly ConfigCheck[] = [
  ...['defaultcf', 'lockcf', 'writecf', 'raftcf'].flatMap((name) => columnFamilyChecks(`rocksdb.${name}`)),
  forbidCombination(
    [isStated('rocksdb.raftcf.write-buffer-limit')],
    refusesToStart(tr('rocksdb.raftcf takes no write-buffer-limit')),
  ),
  ...since(
    'v7.6.0',
    forbidCombination(
      [writesBlobs],
      refusesToStart(
        tr('{runMode} must be read-only, and is normal by default once its table has a key', {
          runMode: runModeKey,
        }),
      ),
      { key: runModeKey, value: 'read-only' },
    ),
  ),
  forbidWithUnorderedWrite('rocksdb', 'rocksdb.titan.enabled', isTitanEnabled),
  { ...forbidWithUnorderedWrite('rocksdb', 'rocksdb.enable-pipelined-write'), until: ['v6.0.0'] },
  { ...forbidWithUnorderedWrite('rocksdb', 'rocksdb.enable-multi-batch-write'), until: ['v6.0.0'] },
  ...[jobsKey, flushesKey].flatMap((key) =>
    since(
      'v5.4.0',
      // Since v7.5, 0 selects the default, so the minimum drops from 1 to 0.
      { ...boundCheck(key, '>=', constantTerm(1)), until: ['v7.5.0'] },
      boundCheck(key, '>=', constantTerm(0)),
      boundCheck(key, '<=', tenPerCore),
    ),
  ),
  ...[boundCheck(subCompactionsKey, '>=', constantTerm(1)), must(subCompactions, '<=', backgroundJobs)].map(
    (check) => ({
      ...check,
      since: ['v6.1.1'],
      until: ['v7.3.0'],
    }),
  ),
  ...columnFamilyChecks('raftdb.defaultcf'),
  forbidWithUnorderedWrite('raftdb', 'raftdb.titan.enabled', isExplicitlyOn('raftdb.titan.enabled')),
  forbidWithUnorderedWrite('raftdb', 'raftdb.enable-pipelined-write'),
  ...when(enforcesPurgeThreshold, must('raft-engine.purge-threshold', '>=', 'raft-engine.target-file-size')),
  ...since(
    'v7.0.0',
    forbidCombination(
      [usesLogFormat1, isOn(recycleKey)],
      refusesToStart(tr('raft-engine.format-version 1 needs {recycle} to be false', { recycle: recycleKey })),
      { key: recycleKey, value: false },
    ),
    forbidCombination(
      [isOn(prefillKey), isOff(recycleKey)],
      refusesToStart(tr('{prefill} needs {recycle}', { prefill: prefillKey, recycle: recycleKey })),
    ),
  ),
];
