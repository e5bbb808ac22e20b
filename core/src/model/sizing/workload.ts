/** Converts the plan's data and queries into inputs of the formulas. */

import { sum } from '../../base/collections/sum';
import { type Message, message, type Template } from '../../base/messages/message';
import { exactly, type Interval } from '../../base/units/quantity';
import type { GivenValue } from '../../engines/formula/sheet';
import { dataMeasures, dataPerDiskByte, type SizeKind } from '../../input/formats/plan/other-sizes';
import type { Plan, Planned } from '../../input/formats/plan/plan';
import { assumptionTexts, sources } from './assumptions';
import { addsBytes, newDataRate } from './forecast/rates';
import { atEachEnd, sumIntervals, times } from './intervals';
import type { Measured, MeasuredValue } from './measured/measured';
import { indexOverheadBytes, tableBytes } from './tables/bytes';
import { tableInputs } from './tables/inputs';
import { type RegionSizing, type SizedTable, sizedTables } from './tables/regions';

export interface WorkloadInputs {
  /** The values by their names in the formulas, each with its source. */
  readonly given: ReadonlyMap<string, GivenValue>;
  readonly assumptions: readonly Message[];
  readonly tables: readonly SizedTable[];
  /** The fraction of the data that remains without the prefixes and padding of its index entries. */
  readonly payloadShare: number;
  readonly knowsData: boolean;
  /** True if there is no data yet, so that all of it comes from the growth. */
  readonly startsEmpty: boolean;
  /** True if the amount of data is only estimated from the used disk space. */
  readonly isDataFromUse: boolean;
  /** True if nothing gives the amount of data, so that a growth in bytes is taken to start from none. */
  readonly isAssumedEmpty: boolean;
  readonly knowsQueries: boolean;
}

export interface RegionSizes extends RegionSizing {
  /** The mean number of copies of a Region. */
  readonly copies: number;
}

/**
 * Returns the formula inputs for a workload. `sizes` is used to estimate the data size from a Region count or from disk
 * usage.
 */
export function workloadInputs(
  plan: Plan | undefined,
  measured: Measured,
  sizes: RegionSizes,
): WorkloadInputs {
  const { regionBytes, copies } = sizes;
  const given = new Map<string, GivenValue>();
  const assumptions: Message[] = [];
  const setInput = (name: string, value: Interval, source: Template) =>
    given.set(name, { value: onlyLowMidHigh(value), source });
  const data = logicalData(plan, measured, regionBytes, copies);
  if (data !== undefined) {
    setInput('data', data.value, data.source);
    assumptions.push(message(data.template));
  }
  setInput('new_data', newDataRate(plan, data?.value.mid ?? 0), sources.plan);
  const tables = sizedTables(plan?.workload.tables ?? [], data?.value.mid, sizes);
  const qps = plan?.workload.qps ?? plan?.observed.qps;
  const fromTables = tableInputs(tables, sizes, plan?.workload.tableCount?.value.mid, data?.keyBytes);
  for (const [name, input] of fromTables.given) given.set(name, input);
  assumptions.push(...fromTables.assumptions);
  if (qps !== undefined) setInput('qps', qps.value, sources.plan);
  assumptions.push(...setQueryMix(plan, setInput, qps !== undefined));
  const reads = given.get('read_share');
  // `restOf` ties the two uncertain shares together: whatever value is drawn for `write_share`, `read_share` is 1 minus
  // that value.
  if (reads !== undefined && reads.value.high > 0)
    given.set('read_share', { ...reads, restOf: 'write_share' });
  const writesPerSecond = (qps?.value.mid ?? 0) * (given.get('write_share')?.value.mid ?? 0);
  const ingest = plan?.observed.ingest?.value;
  // The measured bytes written per second, divided by the writes per second, give the size of a row with its indexes.
  if (ingest !== undefined && writesPerSecond > 0)
    setInput('indexed_row_bytes', times(ingest, exactly(1 / writesPerSecond)), sources.measured);
  return {
    tables,
    given,
    assumptions,
    payloadShare: data?.payloadShare ?? 1,
    knowsData: data !== undefined,
    startsEmpty: data?.template === assumptionTexts.startsEmpty,
    isAssumedEmpty: data?.template === assumptionTexts.startsEmpty && plan?.workload.data === undefined,
    isDataFromUse: data?.template === assumptionTexts.dataFromUse,
    knowsQueries: qps !== undefined,
  };
}

/** An estimate of the amount of data. `template` tells the user how it was made, and is listed among the assumptions. */
interface DataEstimate {
  readonly value: Interval;
  readonly source: Template;
  readonly template: Template;
  readonly payloadShare?: number;
  /** The bytes that Regions count beyond `value`. */
  readonly keyBytes?: Interval;
}

/** Growth is a factor of today's data. So an empty database counts as this many bytes, about as TiDB's own tables. */
const emptyDatabaseBytes = 1e6;

/** Returns the size of one copy of all data before compression. A growth in bytes is enough to know it. */
export function logicalData(
  plan: Plan | undefined,
  measured: Measured,
  regionBytes: number,
  copies: number,
): DataEstimate | undefined {
  const data = statedData(plan, measured, regionBytes, copies);
  // A share of disks of unknown size gives no amount, but it shows that there is data.
  const isEmpty = !data?.value.mid && !plan?.observed.storeUsed?.value.mid;
  return isEmpty && addsBytes(plan)
    ? {
        value: exactly(emptyDatabaseBytes),
        source: sources.assumption,
        template: assumptionTexts.startsEmpty,
      }
    : data;
}

/**
 * Returns the first of these that is available: PD's count, the plan's `workload.data`, the plan's tables, the number of
 * Regions, and the used disk space.
 */
function statedData(
  plan: Plan | undefined,
  { dataBytes, regions, usedBytes }: Measured,
  regionBytes: number,
  copies: number,
): DataEstimate | undefined {
  const fromUse = usedBytes && {
    ...dataOnDisk(times(usedBytes.value, exactly(1 / copies))),
    source: sourceOf(usedBytes),
  };
  // A dump replaces a size on disk by the same measure, so that a growth in bytes keeps its meaning.
  if (fromUse && usedBytes.isCounted && plan?.workload.dataFrom === 'sizeOnDisk')
    return { ...fromUse, template: assumptionTexts.dataCounted };
  if (dataBytes !== undefined) {
    return { value: exactly(dataBytes), source: sources.counted, template: assumptionTexts.dataCounted };
  }
  if (plan?.workload.data !== undefined) {
    const { data, dataFrom: kind = 'data' } = plan.workload;
    return {
      value: data.value,
      source: kind === 'data' ? sources.plan : sources.converted,
      template: dataMeasures[kind].assumption,
      keyBytes: keyBytesOf(data.value, kind),
    };
  }
  const sizes = plan?.workload.tables.map(tableBytes) ?? [];
  const tablesBytes =
    sizes.length > 0 && sizes.every((size) => size !== undefined) ? sumIntervals(sizes) : undefined;
  // Use the sum of the tables, unless the stores hold more than all copies of the uncompressed tables. In that case the
  // tables are only a part of the data.
  if (tablesBytes !== undefined && (usedBytes?.value.low ?? 0) <= tablesBytes.high * copies) {
    const payloadShare =
      1 - sum(plan?.workload.tables.map(indexOverheadBytes) ?? []) / (tablesBytes.mid || 1);
    return {
      value: tablesBytes,
      source: sources.plan,
      template: assumptionTexts.dataFromTables,
      payloadShare,
    };
  }
  if (regions !== undefined && tablesBytes === undefined) {
    const value = times(regions.value, exactly(regionBytes));
    return { value, source: sourceOf(regions), template: assumptionTexts.dataFromRegions };
  }
  return fromUse && { ...fromUse, template: assumptionTexts.dataFromUse };
}

/** Estimates the data from the bytes that one copy of it takes on disk. */
function dataOnDisk(diskBytes: Interval): { value: Interval; keyBytes: Interval } {
  const value = times(diskBytes, dataPerDiskByte);
  return { value, keyBytes: keyBytesOf(value, 'sizeOnDisk') };
}

/** Returns the number of Regions of which one copy takes `diskBytes`. It is rounded as the formula `regions_count` is. */
export function regionsOnDisk(diskBytes: number, regionBytes: number): number {
  const { value, keyBytes } = dataOnDisk(exactly(diskBytes));
  return Math.max(1, Math.ceil(value.mid / regionBytes) + Math.floor(keyBytes.mid / regionBytes));
}

/** Returns what Regions count beyond the `data` that was estimated from a measure. */
function keyBytesOf(data: Interval, kind: SizeKind): Interval {
  const { dataPerByte, regionBytesPerByte } = dataMeasures[kind];
  return atEachEnd((end) => data[end] * (regionBytesPerByte[end] / dataPerByte[end] - 1));
}

export function sourceOf({ isCounted }: MeasuredValue): Template {
  return isCounted ? sources.counted : sources.measured;
}

/**
 * Sets the shares of reads and writes through `setInput`. Returns an assumption if the shares are guessed and there
 * are queries.
 */
function setQueryMix(
  plan: Plan | undefined,
  setInput: (name: string, value: Interval, source: Template) => void,
  hasQueries: boolean,
): Message[] {
  const { statements, reads } = plan?.workload ?? {};
  const share = (planned: Planned<'share'> | undefined) => planned?.value ?? exactly(0);
  if (statements !== undefined) {
    setInput('point_share', share(statements.pointGet), sources.plan);
    setInput('range_share', share(statements.rangeScan), sources.plan);
    setInput('read_share', exactly(0), sources.plan);
    setInput('write_share', share(statements.write), sources.plan);
    return [];
  }
  const readShare = reads?.value ?? { low: 0.5, mid: 0.8, high: 0.95 };
  const source = reads === undefined ? sources.assumption : sources.plan;
  setInput('point_share', exactly(0), source);
  setInput('range_share', exactly(0), source);
  setInput('read_share', readShare, source);
  setInput(
    'write_share',
    { low: 1 - readShare.high, mid: 1 - readShare.mid, high: 1 - readShare.low },
    source,
  );
  return reads === undefined && hasQueries ? [message(assumptionTexts.readShare)] : [];
}

function onlyLowMidHigh({ low, mid, high }: Interval): Interval {
  return { low, mid, high };
}
