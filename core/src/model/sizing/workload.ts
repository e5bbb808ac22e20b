/** Converts the plan's data and queries into inputs of the formulas. */

import { type Message, message, type Template } from '../../base/messages/message';
import { exactly, type Interval } from '../../base/units/quantity';
import type { GivenValue } from '../../engines/formula/sheet';
import { dataPerDiskByte, otherSizes } from '../../input/formats/plan/other-sizes';
import type { Plan, Planned } from '../../input/formats/plan/plan';
import { assumed, sources } from './assumptions';
import { growthRate } from './growing';
import { add, atEachEnd, times } from './intervals';
import type { Measured, Measurement } from './measured';
import { tableBytes } from './tables/bytes';
import { tableInputs } from './tables/inputs';
import { type RegionLimits, type SizedTable, sizedTables } from './tables/regions';

export interface WorkloadInputs {
  readonly given: ReadonlyMap<string, GivenValue>;
  readonly assumptions: readonly Message[];
  readonly tables: readonly SizedTable[];
  readonly knowsData: boolean;
  readonly knowsQueries: boolean;
}

export interface RegionSizes extends RegionLimits {
  /** The mean number of copies of a Region. */
  readonly copies: number;
}

/** Returns the inputs. `sizes` is needed to estimate the data if only measurements give it. */
export function workloadInputs(
  plan: Plan | undefined,
  measured: Measured,
  sizes: RegionSizes,
): WorkloadInputs {
  const { regionBytes, copies } = sizes;
  const given = new Map<string, GivenValue>();
  const assumptions: Message[] = [];
  const give = (name: string, value: Interval, source: Template) =>
    given.set(name, { value: plain(value), source });
  const data = logicalData(plan, measured, regionBytes, copies);
  if (data !== undefined) {
    give('data', data.value, data.source);
    assumptions.push(message(data.template));
  }
  give('new_data', newData(plan, data?.value.mid ?? 0), sources.plan);
  const tables = sizedTables(plan?.workload.tables ?? [], data?.value.mid, sizes);
  const qps = plan?.workload.qps ?? plan?.observed.qps;
  const ofTables = tableInputs(tables, regionBytes);
  for (const [name, one] of ofTables.given) given.set(name, one);
  assumptions.push(...ofTables.assumptions);
  if (qps !== undefined) give('qps', qps.value, sources.plan);
  assumptions.push(...giveMix(plan, give, qps !== undefined));
  const reads = given.get('read_share');
  if (reads !== undefined && reads.value.high > 0)
    given.set('read_share', { ...reads, restOf: 'write_share' });
  const writes = (qps?.value.mid ?? 0) * (given.get('write_share')?.value.mid ?? 0);
  const ingest = plan?.observed.ingest?.value;
  if (ingest !== undefined && writes > 0)
    give('indexed_row_bytes', times(ingest, exactly(1 / writes)), sources.measured);
  return {
    tables,
    given,
    assumptions,
    knowsData: data !== undefined,
    knowsQueries: qps !== undefined,
  };
}

/** Returns the growth of the data in bytes a second. */
function newData(plan: Plan | undefined, data: number): Interval {
  const growth = plan?.workload.growth;
  return growth === undefined ? exactly(0) : atEachEnd((end) => growthRate(data, growth, end));
}

interface Data {
  readonly value: Interval;
  readonly source: Template;
  readonly template: Template;
}

/**
 * Returns the size of one copy of all data before compression: from PD's count, the plan, its tables, or other
 * measurements.
 */
export function logicalData(
  plan: Plan | undefined,
  { dataBytes, regions, usedBytes }: Measured,
  regionBytes: number,
  copies: number,
): Data | undefined {
  if (dataBytes !== undefined) {
    return { value: exactly(dataBytes), source: sources.counted, template: assumed.dataCounted };
  }
  if (plan?.workload.data !== undefined) {
    const { data, dataFrom } = plan.workload;
    return dataFrom === undefined
      ? { value: data.value, source: sources.plan, template: assumed.indexesIncluded }
      : { value: data.value, source: sources.converted, template: otherSizes[dataFrom].assumption };
  }
  const sizes = plan?.workload.tables.map(tableBytes) ?? [];
  const listed = sizes.length > 0 && sizes.every((size) => size !== undefined) ? add(sizes) : undefined;
  // If the stores hold more than the uncompressed tables would, the tables are only a part of the data.
  if (listed !== undefined && (usedBytes?.value.low ?? 0) <= listed.high * copies) {
    return { value: listed, source: sources.plan, template: assumed.dataFromTables };
  }
  if (regions !== undefined && listed === undefined) {
    const value = times(regions.value, exactly(regionBytes));
    return { value, source: sourceOf(regions), template: assumed.dataFromRegions };
  }
  if (usedBytes === undefined) return undefined;
  const value = times(times(usedBytes.value, exactly(1 / copies)), dataPerDiskByte);
  return { value, source: sourceOf(usedBytes), template: assumed.dataFromUse };
}

export function sourceOf({ isCounted }: Measurement): Template {
  return isCounted ? sources.counted : sources.measured;
}

function giveMix(
  plan: Plan | undefined,
  give: (name: string, value: Interval, source: Template) => void,
  matters: boolean,
): Message[] {
  const { statements, reads } = plan?.workload ?? {};
  const share = (planned: Planned<'share'> | undefined) => planned?.value ?? exactly(0);
  if (statements !== undefined) {
    give('point_share', share(statements.pointGet), sources.plan);
    give('range_share', share(statements.rangeScan), sources.plan);
    give('read_share', exactly(0), sources.plan);
    give('write_share', share(statements.write), sources.plan);
    return [];
  }
  const known = reads?.value ?? { low: 0.5, mid: 0.8, high: 0.95 };
  const source = reads === undefined ? sources.assumption : sources.plan;
  give('point_share', exactly(0), source);
  give('range_share', exactly(0), source);
  give('read_share', known, source);
  give('write_share', { low: 1 - known.high, mid: 1 - known.mid, high: 1 - known.low }, source);
  return reads === undefined && matters ? [message(assumed.mix)] : [];
}

/** Returns a quantity as a plain interval, without its tags. */
function plain({ low, mid, high }: Interval): Interval {
  return { low, mid, high };
}
