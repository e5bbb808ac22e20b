/** Holds the effects that the keys of several components share. */

import { tr } from '../../../base/messages/message';
import { type IsWorse, never, oneOf, type SettingEffect, uncounted } from './effect';

type Family = (isWorse: IsWorse) => SettingEffect;

export const logLevel = (): SettingEffect =>
  uncounted(
    ['disk'],
    oneOf('debug', 'trace'),
    tr('At the level debug, logs take many times the disk space, and writing them costs CPU.'),
    { rules: ['tikv/logs-on-data-disk'] },
  );

export const logRetention = (): SettingEffect =>
  uncounted(['disk'], never, tr('It decides how much disk space the logs take.'));

export const threads: Family = (isWorse) =>
  uncounted(
    ['cpu'],
    isWorse,
    tr('With too few threads, requests wait and throughput falls, even while other cores are idle.'),
  );

export const backgroundWork = (): SettingEffect =>
  uncounted(['cpu'], never, tr('It changes how much CPU the server’s background work takes.'));

export const queues: Family = (isWorse) =>
  uncounted(
    ['latency'],
    isWorse,
    tr('It limits how many requests run or wait at once, so a low value throttles the throughput.'),
  );

export const batches = (): SettingEffect =>
  uncounted(
    ['cpu', 'latency'],
    never,
    tr('It changes how work is batched, which trades latency against CPU and throughput.'),
  );

export const rateLimit: Family = (isWorse) =>
  uncounted(
    ['latency'],
    isWorse,
    tr(
      'Above this rate, the server throttles its work and requests slow down, whatever its hardware can do.',
    ),
  );

export const memoryUse: Family = (isWorse) =>
  uncounted(['memory'], isWorse, tr('The higher it is, the more memory the server can take.'));

export const cacheSize: Family = (isWorse) =>
  uncounted(['memory'], isWorse, tr('A larger cache takes more memory, and a smaller one slows requests.'));

export const goCollector = (): SettingEffect =>
  uncounted(
    ['memory', 'cpu'],
    never,
    tr('It changes when the server frees memory, which trades memory against CPU.'),
  );

export const noticesFailure: Family = (isWorse) =>
  uncounted(
    ['availability'],
    isWorse,
    tr('It decides how long requests wait for a failed server before they fail or go elsewhere.'),
  );

export const shutdown: Family = (isWorse) =>
  uncounted(
    ['availability'],
    isWorse,
    tr('It gives connections time to finish or move before a server stops, and lengthens each restart.'),
  );

export const requestLimit = (): SettingEffect =>
  uncounted(['availability'], never, tr('The server refuses a request that exceeds this limit.'));

export const networkCompression = (): SettingEffect =>
  uncounted(['traffic', 'cpu'], never, tr('Compression cuts the network traffic, and costs CPU.'));

export const encryption = (): SettingEffect =>
  uncounted(['cpu'], never, tr('Encryption of the stored data costs a few per cent of CPU.'));

export const snapshots: Family = (isWorse) =>
  uncounted(
    ['repair'],
    isWorse,
    tr('It limits how fast a store sends or receives snapshots, so it can slow a repair or a scale-out.'),
  );

export const resourceControl = (): SettingEffect =>
  uncounted(['latency'], never, tr('It decides which requests resource control throttles under load.'));

export const forDevelopers: Family = (isWorse) =>
  uncounted(
    ['safety', 'availability'],
    isWorse,
    tr('It is meant for tests and repairs, and can stop the server or damage data.'),
  );

export const statistics = (): SettingEffect =>
  uncounted(
    ['memory', 'cpu'],
    never,
    tr('It changes how TiDB collects and loads statistics, which takes memory and CPU.'),
  );

export const queryPlans = (): SettingEffect =>
  uncounted(['cpu'], never, tr('It changes how queries are planned or run, and so the CPU that they take.'));

export const diagnostics: Family = (isWorse) =>
  uncounted(['cpu', 'memory'], isWorse, tr('Collecting more diagnostic data takes more CPU and memory.'));

export const generalLog: Family = (isWorse) =>
  uncounted(
    ['disk', 'latency'],
    isWorse,
    tr('A log of every statement slows the queries, and can fill TiDB’s disk.'),
  );

export const locks: Family = (isWorse) =>
  uncounted(['latency'], isWorse, tr('It changes how long transactions wait for each other’s locks.'));

export const schemaChanges: Family = (isWorse) =>
  uncounted(['availability'], isWorse, tr('If all TiDB have it off, schema changes never finish.'));

export const writeStall: Family = (isWorse) =>
  uncounted(
    ['latency'],
    isWorse,
    tr('It decides when TiKV throttles or stalls writes while compaction is behind.'),
  );

export const changefeedGarbage: Family = (isWorse) =>
  uncounted(
    ['disk'],
    isWorse,
    tr(
      'A stopped changefeed holds back garbage collection for this long, and old versions fill TiKV’s disks.',
    ),
  );

export const lateGarbage: Family = (isWorse) =>
  uncounted(
    ['disk'],
    isWorse,
    tr('If garbage collection falls behind, old versions take disk space and slow the reads.'),
  );

export const diskCompression = (): SettingEffect =>
  uncounted(['disk', 'cpu'], never, tr('Stronger compression saves disk space, and costs CPU.'));
