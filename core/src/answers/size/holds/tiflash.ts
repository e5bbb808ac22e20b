/**
 * Says what TiFlash holds if no file gives the size of its tables. The figures come from the disk budgets of one trial
 * table, so they agree with the verdict once the plan lists real tables.
 */

import { sum } from '../../../base/collections/sum';
import { advisedShapes } from '../../../base/facts/hardware';
import { message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { printBytes, printEstimatedBytes, printHardwareBytes, printNumber } from '../../../base/units/print';
import { spaceBudgetsOf } from '../../../model/budgets/disk/space';
import type { Description } from '../../../model/description/describe';
import type { CapacityStatement } from '../../../model/results/size-result';
import { instancesOf } from '../../../model/sizing/components';
import { familiesOf } from '../../../model/sizing/families';
import { computeCacheBytes } from '../../../model/sizing/tiflash/compute-cache';
import { tiflashSum } from './arithmetic';
import { type AssumedValue, assumedDisks, storesWithoutDisk, withAssumed } from './assumed-hardware';
import { askingWords, type HoldingWords, sharedWords } from './wording';

const messages = {
  holds: tr('Holds about {bytes}'),
  holdsTables: tr('Holds about {bytes} of tables'),
  tables: tr('about {bytes} of tables'),
  room: tr('Room for {bytes} of tables'),
  perTerabyte: tr('{bytes} in S3 per TB of tables'),
  cache: tr('{bytes} of cache'),
  replicas: tr('The number of TiFlash replicas is assumed to be {count} for each table.'),
  bucket: tr('S3: {bytes} per TB of tables'),
  bucketSum: tr(
    '1 TB × {count} (replicas) × {factor} (bytes in S3 for a byte of data, estimated) = {bytes}.',
  ),
  caches: tr('Caches: {bytes}'),
  noCache: tr('No cache'),
  cacheSum: tr(
    'That is the sum of `storage.remote.cache.capacity`. Queries read from S3 what no cache holds.',
  ),
};

const trialBytes = 1e12;

/** The replicas with which a table outlasts the loss of one TiFlash node. */
const usualReplicas = 2;

/** Returns one holding for each kind of TiFlash node that the cluster has. Empty if TiFlash's data is known. */
export function tiflashHoldings(described: Description): Unrendered<CapacityStatement>[] {
  const { subject, sheet } = described.demand;
  if (subject.shapes.tiflash.count === 0 || sheet.value('tiflash_storage')?.mid) return [];
  const kinds = [
    ['tiflash', diskWords],
    ['tiflash-write', bucketWords],
    ['tiflash-compute', cacheWords],
  ] as const;
  return kinds.flatMap(([component, wordsOf]) => {
    const { length } = instancesOf(subject.cluster, component);
    const words = length > 0 ? wordsOf(described, Math.min(length, usualReplicas)) : undefined;
    return words === undefined ? [] : [{ component, of: 'data', assumed: [], ...words }];
  });
}

/** Describes the cluster with the trial table. `factor` is the stored bytes of one replica for each byte of data. */
function withTrialTable(described: Description, copies: number, assumed: readonly AssumedValue[] = []) {
  const trial = withAssumed(described, assumed, [
    { name: 'trial', size: printBytes(trialBytes), tiflash: copies },
  ]);
  return { trial, factor: (trial.demand.sheet.value('tiflash_storage')?.mid ?? 0) / (trialBytes * copies) };
}

function diskWords(
  described: Description,
  copies: number,
): (HoldingWords & { assumed?: string[] }) | undefined {
  const { subject } = described.demand;
  const lacking = storesWithoutDisk(subject, 'tiflash');
  const [store] = lacking;
  const { trial, factor } = withTrialTable(described, copies, assumedDisks(subject, 'tiflash'));
  const disks = spaceBudgetsOf(trial, 0).filter(({ components }) => components.includes('tiflash'));
  const bytes =
    trialBytes * Math.min(...disks.map(({ totalBytes, leastBytes }) => (totalBytes ?? 0) / leastBytes));
  if (!(bytes > 0 && Number.isFinite(bytes))) return store && askingWords('disk', store);
  const family = familiesOf(subject.cluster, subject.plan).data;
  const args = { bytes: printBytes(bytes, family, 'rough') };
  const [amount, figure] = [message(messages.tables, args), message(messages.holds, args)];
  const arithmetic = [
    message(messages.replicas, { count: copies }),
    tiflashSum(trial, { bytes, copies, factor }, family),
  ];
  const brief = message(messages.room, args);
  if (store === undefined)
    return { amount, titles: [message(messages.holdsTables, args), brief], arithmetic };
  const size = printBytes(advisedShapes.physical.tiflash.diskBytes);
  const condition =
    lacking.length === subject.shapes.tiflash.count ? sharedWords.ifDisk : sharedWords.ifOtherDisks;
  return {
    amount,
    titles: [message(condition, { figure, size }), message(sharedWords.assumed, { headline: brief })],
    assumed: [size],
    unknown: { resource: 'disk', node: store.id },
    arithmetic: [message(sharedWords.recommended), ...arithmetic],
  };
}

/** A bucket has no limit, so its holding is the space that a table takes in it. */
function bucketWords(described: Description, count: number): HoldingWords {
  const { factor } = withTrialTable(described, count);
  const stored = trialBytes * count * factor;
  const bytes = printBytes(stored, 'decimal', 'rough');
  return {
    amount: message(messages.bucket, { bytes }),
    titles: [
      message(messages.bucket, { bytes }),
      message(messages.perTerabyte, { bytes: printEstimatedBytes(stored, 'decimal') }),
    ],
    arithmetic: [
      message(messages.replicas, { count }),
      message(messages.bucketSum, { count, factor: printNumber(factor), bytes }),
    ],
  };
}

function cacheWords({ demand: { subject } }: Description): HoldingWords {
  const nodes = instancesOf(subject.cluster, 'tiflash-compute');
  const bytes = sum(nodes.map((node) => computeCacheBytes(subject.cluster, node)));
  const amount = message(bytes === 0 ? messages.noCache : messages.caches, {
    bytes: printHardwareBytes(bytes),
  });
  const brief = bytes === 0 ? [] : [message(messages.cache, { bytes: printHardwareBytes(bytes) })];
  return { amount, titles: [amount, ...brief], arithmetic: [message(messages.cacheSum)] };
}
