/**
 * Models TiKV's checks of the storage engines and their folders. Sources: tikv/tikv, src/config/mod.rs;
 * tikv/raft-engine, src/config.rs, sanitize.
 */
import { tr } from '../../../../base/messages/message';
import { type ConfigCheck, type ConfigCondition, must, never, refuses, when } from '../check';
import { numberOf, statedKeys, wordOf } from '../in-force';
import { constant, cores, derived, setting } from '../terms';
import {
  bound,
  clash,
  isOff,
  isOn,
  isPartitioned,
  isStated,
  isSwitchedOn,
  since,
  tenPerCore,
  titan,
} from './conditions';

function apart(first: string, second: string, ...more: readonly ConfigCondition[]): ConfigCheck {
  const isSame: ConfigCondition = {
    keys: [first, second],
    holds: (values) => {
      const [one, other] = [first, second].map((key) => wordOf(values, key)?.replace(/\/$/, ''));
      return Boolean(one) && one === other;
    },
  };
  return never(
    [isSame, ...more],
    refuses(tr('{first} and {second} must be different folders', { first, second })),
  );
}

const notPartitioned = (condition: ConfigCondition, name: string) =>
  clash(condition, isPartitioned, name, 'partitioned-raft-kv');

const hasWalDir: ConfigCondition = {
  keys: ['rocksdb.wal-dir'],
  holds: (values) => Boolean(wordOf(values, 'rocksdb.wal-dir')),
};

/** The checks that `TikvConfig::validate` makes first. */
export const layoutChecks: readonly ConfigCheck[] = [
  ...since(
    'v5.1.0',
    apart('raft-engine.dir', 'raftstore.raftdb-path'),
    apart('raftdb.wal-dir', 'rocksdb.wal-dir', isOff('raft-engine.enable')),
  ),
  ...since('v7.2.0', notPartitioned(hasWalDir, 'rocksdb.wal-dir')),
  ...since(
    'v7.0.0',
    notPartitioned(isOff('raft-engine.enable'), 'raft-engine.enable: false'),
    notPartitioned(titan, 'Titan'),
  ),
  ...since('v7.3.0', notPartitioned(isOn('raftstore.use-delete-range'), 'raftstore.use-delete-range')),
];

function familyChecks(family: string): ConfigCheck[] {
  const [ribbon, format] = [`${family}.ribbon-filter-above-level`, `${family}.format-version`];
  const rewrite = `${family}.titan.gc-merge-rewrite`;
  const isOld: ConfigCondition = {
    keys: [format],
    holds: (values) => !values.set.has(format) || numberOf(values, format) < 5,
  };
  return [
    never([isStated(ribbon), isOld], refuses(tr('{ribbon} needs {format} 5', { ribbon, format })), {
      key: format,
      value: 5,
    }),
    ...since('v6.1.1', never([isOn(rewrite)], refuses(tr('{rewrite} is no longer supported', { rewrite })))),
  ];
}

const writeTitan = 'rocksdb.writecf.titan.';
const runMode = `${writeTitan}blob-run-mode`;

/** If any key of the table is set, serde fills the other keys from the general default, whose mode is `normal`. */
const writesBlobs: ConfigCondition = {
  keys: [runMode, writeTitan],
  holds: (values) =>
    values.set.has(runMode)
      ? ['normal', 'fallback'].includes(wordOf(values, runMode) ?? '')
      : statedKeys(values, [writeTitan]).length > 0,
};

const [jobsKey, flushesKey] = ['rocksdb.max-background-jobs', 'rocksdb.max-background-flushes'];
const subKey = 'rocksdb.max-sub-compactions';
const jobsOf = (count: number) => Math.max(2, Math.min(9, Math.floor(count) - 1));
const jobs = setting(jobsKey, { fallback: derived('max(2, min(9, {a} − 1))', 'number', [cores], jobsOf) });
const subCompactions = setting(subKey, {
  fallback: derived(tr('for {a}'), 'number', [cores], (count) => {
    const all = jobsOf(count);
    return Math.max(1, Math.min(3, all - Math.ceil(all / 4) - 1));
  }),
});

const notUnordered = (db: string, key: string, condition = isOn(key)) =>
  clash(isOn(`${db}.enable-unordered-write`), condition, `${db}.enable-unordered-write`, key);

/** The partitioned engine silently raises a threshold that is too small, so only the other engine rejects it. */
const keepsThreshold: ConfigCondition = {
  keys: isPartitioned.keys,
  holds: (values) => !isPartitioned.holds(values),
};
const isFirstFormat: ConfigCondition = {
  keys: ['raft-engine.format-version'],
  holds: (values) => numberOf(values, 'raft-engine.format-version') === 1,
};
const [recycle, prefill] = ['raft-engine.enable-log-recycle', 'raft-engine.prefill-for-recycle'];

export const engineChecks: readonly ConfigCheck[] = [
  ...['defaultcf', 'lockcf', 'writecf', 'raftcf'].flatMap((name) => familyChecks(`rocksdb.${name}`)),
  never(
    [isStated('rocksdb.raftcf.write-buffer-limit')],
    refuses(tr('rocksdb.raftcf takes no write-buffer-limit')),
  ),
  ...since(
    'v7.6.0',
    never(
      [writesBlobs],
      refuses(
        tr('{runMode} must be read-only, and is normal by default once its table has a key', { runMode }),
      ),
      { key: runMode, value: 'read-only' },
    ),
  ),
  notUnordered('rocksdb', 'rocksdb.titan.enabled', titan),
  { ...notUnordered('rocksdb', 'rocksdb.enable-pipelined-write'), until: ['v6.0.0'] },
  { ...notUnordered('rocksdb', 'rocksdb.enable-multi-batch-write'), until: ['v6.0.0'] },
  ...[jobsKey, flushesKey].flatMap((key) =>
    since(
      'v5.4.0',
      // Since v7.5, 0 selects the default.
      { ...bound(key, '>=', constant(1)), until: ['v7.5.0'] },
      bound(key, '>=', constant(0)),
      bound(key, '<=', tenPerCore),
    ),
  ),
  ...[bound(subKey, '>=', constant(1)), must(subCompactions, '<=', jobs)].map((check) => ({
    ...check,
    since: ['v6.1.1'],
    until: ['v7.3.0'],
  })),
  ...familyChecks('raftdb.defaultcf'),
  notUnordered('raftdb', 'raftdb.titan.enabled', isSwitchedOn('raftdb.titan.enabled')),
  notUnordered('raftdb', 'raftdb.enable-pipelined-write'),
  ...when(keepsThreshold, must('raft-engine.purge-threshold', '>=', 'raft-engine.target-file-size')),
  ...since(
    'v7.0.0',
    never(
      [isFirstFormat, isOn(recycle)],
      refuses(tr('raft-engine.format-version 1 needs {recycle} to be false', { recycle })),
      { key: recycle, value: false },
    ),
    never([isOn(prefill), isOff(recycle)], refuses(tr('{prefill} needs {recycle}', { prefill, recycle }))),
  ),
];
