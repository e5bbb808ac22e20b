/** Compares the resident memory of each role, as the plan gives it under `observed`, with what the budgets expect. */

import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import { roleName } from '../../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import type { Place } from '../../../base/text/tree/node';
import { gib } from '../../../base/units/factors';
import { printBytes } from '../../../base/units/print';
import type { Interval } from '../../../base/units/quantity';
import { sharedConfig } from '../../../input/config/component-maps';
import { type MemoryRole, memoryRoles } from '../../../input/formats/plan/plan';
import type { Description } from '../../description/describe';
import type { MemoryUse } from '../../results/budget';
import type { ProcessNeeds } from '../../sizing/memory/process-needs';
import { defaultLimitShare, earlyCollectionShare } from '../../sizing/memory/sessions';
import { neededOf } from '../../sizing/own-budget';
import { partNames } from '../part-names';
import { estimatedProcessesOf } from './loaded';

/** The comparison of observed and expected memory for one role. */
export interface ObservedMemory extends Omit<MemoryUse, 'sentence' | 'details'> {
  readonly role: MemoryRole;
  /** The position of the value in the plan. */
  readonly at: Place | undefined;
  /** The largest memory available to a process of this role. Undefined unless it is known for all of them. */
  readonly availableBytes: number | undefined;
  /** True if the use is above the expected range, and so high that the process could run out of memory. */
  readonly isRisk: boolean;
  readonly sentence: Message;
  /** Sentences that say which setting lowers the use, and which rare events can raise it. */
  readonly details: readonly Message[];
}

const sentences: Readonly<Record<MemoryUse['standing'], Template>> = {
  within: tr('{name} uses {observed} of memory, which is normal ({low} to {high}).'),
  above: tr('{name} uses {observed} of memory, more than expected ({low} to {high}).'),
  below: tr(
    '{name} uses {observed} of memory, less than expected ({low} to {high}). Its caches may not be full yet.',
  ),
  unknown: tr(
    '{name} uses {observed} of memory. To check whether that is normal, give `hardware.{role}.memory`.',
  ),
};

const messages = {
  aboveLimit: tr(
    '{name} uses {observed} of memory, more than its own limit of {limit}. The kernel may kill it.',
  ),
  nearLimit: tr(
    '{name} uses {observed} of memory, so near its limit of {limit} that it spends CPU on collecting garbage.',
  ),
  largest: tr(
    'An estimated {bytes} of the measured memory goes to {part}. To lower that, reduce `{setting}`, and measure again.',
  ),
  limit: tr('To lower {name}’s use, reduce its limit, `{setting}`.'),
  unexplained: tr('The files do not explain this use, so look for large queries or a leak.'),
  neededLimit: tr('To have room, TiDB needs a limit of at least {limit}.'),
  neededMemory: tr(
    'To have room, TiDB needs a limit of at least {limit}. It chooses that limit by default if it has {memory} of memory.',
  ),
  restore: tr('A point-in-time restore can add {bytes} (`import.memory-use-ratio`).'),
  sink: tr('A changefeed that lags can add {bytes} (`cdc.sink-memory-quota`).'),
  import: tr('For an import or a new index with global sort, TiDB recommends a server with at least 32 GiB.'),
  catchUp: tr('Changefeeds that catch up take far more: four of them took 29 GiB (pingcap/ticdc#1404).'),
};

/** For each role, the parts of its memory that a setting lowers: the formula, the name of the part, and the setting. */
const partsByRole: Readonly<Record<MemoryRole, readonly (readonly [string, Template, string])[]>> = {
  tikv: [
    ['block_cache', tr('the block cache'), 'storage.block-cache.capacity'],
    ['in_memory_engine', tr('the in-memory engine'), 'in-memory-engine.capacity'],
    ['blob_cache', tr('Titan’s blob cache'), 'rocksdb.defaultcf.titan.blob-cache-size'],
    ['tikv_memtables', partNames.memtables, 'rocksdb.defaultcf.write-buffer-size'],
    ['tikv_queries', partNames.queries, 'server.end-point-memory-quota'],
  ],
  tidb: [
    ['tidb_sessions', partNames.connections, 'instance.max_connections'],
    ['tidb_connections', partNames.connections, 'instance.max_connections'],
    ['statistics_cache', tr('the statistics cache'), 'tidb_stats_cache_mem_quota'],
    ['schema_cache', tr('the schema cache'), 'tidb_schema_cache_size'],
    ['tidb_queries', partNames.queries, 'tidb_mem_quota_query'],
  ],
  tiflash: [
    ['tiflash_queries', partNames.queries, 'profiles.default.max_memory_usage_for_all_queries'],
    ['tiflash_caches', tr('the index caches'), 'mark_cache_size'],
  ],
  ticdc: [['ticdc_buffers', tr('the buffers of changefeeds'), 'memory-quota']],
  tiproxy: [['tiproxy_connections', partNames.connections, 'proxy.conn-buffer-size']],
  pd: [],
};

/** The setting that limits the whole memory of a process, for the roles that have one. */
const limitSettings: Partial<Record<MemoryRole, string>> = {
  tikv: 'memory-usage-limit',
  tidb: 'tidb_server_memory_limit',
  tiflash: 'profiles.default.max_memory_usage_for_all_queries',
};

/** The smallest part worth lowering, as a fraction of the observed memory. */
const minPartShare = 0.1;

/** The fraction of its available memory above which a process is at risk. A process below it has room to double its use. */
const riskShare = 0.5;

/**
 * Returns one comparison for each role with an observed memory in the plan. If a role has several processes, the
 * expected range comes from the process with the highest need today.
 */
export const observedMemory = remembered((described: Description): readonly ObservedMemory[] =>
  memoryRoles.flatMap((role) => {
    const observed = described.demand.subject.plan?.observed[`${role}Memory`];
    if (observed === undefined) return [];
    const processes = estimatedProcessesOf(described, role);
    const [needs] = processes.map((budget) => budget.needs).sort((a, b) => b.bytes - a.bytes);
    if (needs === undefined) return [];
    const memorySizes = processes.map(({ instance }) => instance.resources.memoryBytes?.value);
    const observedBytes = observed.value.mid;
    const expectedBytes = role === 'tidb' ? residentRangeOf(needs) : neededOf(needs.parts);
    const { low, high } = expectedBytes;
    const comparison = observedBytes > high ? 'above' : observedBytes < low ? 'below' : 'within';
    // Some parts of the expected memory depend on the machine's memory size. If no file gives that size, they are
    // missing and `isComplete` is false. How much garbage TiDB may keep also depends on that size.
    const isOpen =
      role === 'tidb' ? needs.limitBytes === undefined && comparison === 'above' : !needs.isComplete;
    const standing = isOpen ? 'unknown' : comparison;
    const limitBytes = role === 'tidb' ? (needs.limitBytes ?? Infinity) : Infinity;
    const ofLimit =
      observedBytes > limitBytes
        ? messages.aboveLimit
        : observedBytes > earlyCollectionShare * limitBytes
          ? messages.nearLimit
          : undefined;
    const availableBytes = memorySizes.every((bytes) => bytes !== undefined)
      ? Math.max(...memorySizes)
      : undefined;
    // An import does not see the settings of TiKV, so its caches may have any size.
    const files = described.demand.subject.cluster;
    const isUnseen = role === 'tikv' && files.shown !== undefined && sharedConfig(files, role) === undefined;
    const advice = isUnseen ? undefined : settingToLower(role, needs, observedBytes);
    const room =
      ofLimit &&
      availableBytes !== undefined &&
      observedBytes <= availableBytes &&
      roomMessage(observedBytes, limitBytes, availableBytes);
    const cure = [
      advice?.sentence ?? (standing === 'above' && !isUnseen && message(messages.unexplained)),
      room,
    ].flatMap((one) => one || []);
    return {
      role,
      observedBytes,
      expectedBytes,
      limitBytes: needs.limitBytes ?? null,
      standing,
      setting: advice?.setting ?? null,
      at: observed.at,
      availableBytes,
      isRisk:
        observedBytes > limitBytes ||
        (standing === 'above' && observedBytes > riskShare * (availableBytes ?? 0)),
      sentence: message(ofLimit ?? sentences[standing], {
        limit: printBytes(needs.limitBytes ?? 0, 'binary'),
        role,
        name: roleName(role),
        observed: printBytes(observedBytes, 'binary'),
        low: printRoughBytes(low),
        high: printRoughBytes(high),
      }),
      details: [...(cure.length > 0 ? [paragraph(cure)] : []), ...peakMessagesOf(role, needs)],
    };
  }),
);

/**
 * Returns the resident memory that is ordinary for a TiDB. Go lets the heap grow to at least twice what is in use, and
 * TiDB lets garbage pile up until it is near its limit. On a quiet server, all parts are small together, and hold no garbage.
 */
function residentRangeOf({ parts, limitBytes }: ProcessNeeds): Interval {
  const needed = neededOf(parts);
  const high =
    limitBytes === undefined
      ? 2 * needed.high
      : Math.min(limitBytes, Math.max(needed.high, earlyCollectionShare * limitBytes));
  const low = Math.min(high, sum(parts.map(({ bytes }) => bytes.low)) / 2);
  return { low, mid: Math.min(high, 2 * needed.mid), high };
}

const printRoughBytes = (bytes: number) => printBytes(bytes, 'binary', 'rough');

/**
 * Returns the setting that lowers the largest part of the expected memory. If no part explains much of the observed
 * use, returns the setting that limits the whole process. A process that is near its limit never gets that setting,
 * because it would only collect garbage or cancel queries sooner.
 */
function settingToLower(role: MemoryRole, needs: ProcessNeeds, observedBytes: number) {
  const { sheet, isComplete, limitBytes = 0 } = needs;
  // An unknown limit may be near too.
  const isNearLimit = observedBytes > earlyCollectionShare * limitBytes;
  const [largest] = partsByRole[role]
    .filter(([, , setting]) => !isNearLimit || setting !== limitSettings[role])
    .map(([formula, part, setting]) => ({ setting, part, bytes: sheet.value(formula)?.mid ?? 0 }))
    .sort((a, b) => b.bytes - a.bytes);
  if (isComplete && largest !== undefined && largest.bytes > minPartShare * observedBytes) {
    const { setting, part, bytes } = largest;
    const args = { setting, part: message(part), bytes: printRoughBytes(Math.min(bytes, observedBytes)) };
    return { setting, sentence: message(messages.largest, args) };
  }
  const setting = isNearLimit ? undefined : limitSettings[role];
  return setting === undefined
    ? undefined
    : { setting, sentence: message(messages.limit, { setting, name: roleName(role) }) };
}

/** Says from which limit a TiDB with this use no longer collects garbage early, and which memory gives that limit. */
function roomMessage(observedBytes: number, limitBytes: number, memoryBytes: number): Message {
  const neededBytes = observedBytes / earlyCollectionShare;
  const print = (bytes: number) => printBytes(Math.ceil(bytes / gib) * gib, 'binary');
  const isDefault = Math.abs(limitBytes - defaultLimitShare * memoryBytes) < 1;
  return message(isDefault ? messages.neededMemory : messages.neededLimit, {
    limit: print(neededBytes),
    memory: print(neededBytes / defaultLimitShare),
  });
}

/** Returns the roles whose measured use is a risk, and could be right. More memory is their cure. */
export function rolesShortOfMemory(described: Description): MemoryRole[] {
  return observedMemory(described).flatMap(({ role, isRisk, observedBytes, availableBytes = 0 }) =>
    isRisk && observedBytes <= availableBytes ? role : [],
  );
}

/** Returns sentences about rare events that need extra memory. */
function peakMessagesOf(role: MemoryRole, { sheet }: ProcessNeeds): Message[] {
  const bytesOf = (formula: string) => sheet.value(formula)?.mid ?? 0;
  const peakMessage = (template: Template, bytes: number) =>
    bytes > 0 ? [message(template, { bytes: printRoughBytes(bytes) })] : [];
  switch (role) {
    case 'tikv':
      return [
        ...peakMessage(messages.restore, bytesOf('restore_peak')),
        // A TiKV has a cache of old values only if a changefeed reads from it.
        ...peakMessage(messages.sink, bytesOf('old_value_cache') > 0 ? bytesOf('sink_peak') : 0),
      ];
    case 'tidb':
      // Source: TiDB documentation, tidb-global-sort.
      return [message(messages.import)];
    case 'ticdc':
      return [message(messages.catchUp)];
    default:
      return [];
  }
}

/** Returns the measurements as the answer of `size` lists them. */
export function memoryUseOf(described: Description): Unrendered<MemoryUse>[] {
  return observedMemory(described).map(({ at: _, availableBytes: __, isRisk: ___, ...use }) => use);
}
