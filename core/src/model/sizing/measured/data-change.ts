/**
 * Decides how the measured amounts change if a proposal has other tables or another amount of data than today. A
 * measurement is of today's tables, so it only says how much space a byte of data takes.
 */

import { sum } from '../../../base/collections/sum';
import type { DataChange } from '../../../input/cluster/cluster';
import type { Plan, PlannedTable } from '../../../input/formats/plan/plan';
import { assumptionTexts } from '../assumptions';
import type { Demand } from '../demand';
import { partlyScaled } from '../forecast/growing';
import { indexOverheadBytes, tableBytes } from '../tables/bytes';
import { isDumpOutdated } from './measured';

/** Returns the change from `today` to the plan of a proposal. It is undefined if that plan has measurements of its own. */
export function dataChangeOf(today: Demand, proposed: Plan | undefined): DataChange | undefined {
  const { cluster, plan, measured } = today.subject;
  if (plan === undefined || proposed === undefined) return undefined;
  const [before, after] = [plan, proposed].map(({ workload }) => workload.data?.value.mid);
  const isOnDisk = plan.workload.dataFrom === 'sizeOnDisk';
  const withFactors = (data: number, payload: number, amount: (stored: number) => number) => {
    if (data === 1) return undefined;
    const stored = partlyScaled(today.sheet, 'stored', payload);
    return { data, stored, regions: partlyScaled(today.sheet, 'regions', data), amount: amount(stored) };
  };
  // A dump outranks the amounts of both plans.
  if (!measured.usedBytes?.isCounted || isDumpOutdated(cluster, proposed)) {
    if (!(plan.observed.storeUsed || isOnDisk) || !hasSameMeasurement(today, proposed)) return undefined;
    if (before !== after)
      return before && after && plan.observed.storeUsed
        ? withFactors(after / before, after / before, () => 1)
        : undefined;
  }
  const data = tablesFactor(today, proposed, (table) => tableBytes(table)?.mid ?? 0);
  const payload = tablesFactor(
    today,
    proposed,
    (one) => (tableBytes(one)?.mid ?? 0) - indexOverheadBytes(one),
  );
  return withFactors(data, payload, (stored) => (isOnDisk ? stored : data));
}

/** Returns true if a plan has today's used space, as a share or in bytes, and its day. */
function hasSameMeasurement({ subject: { plan, measuredOn } }: Demand, proposed: Plan): boolean {
  const diskBytes = (measuredOn.diskBytes ?? 1) / (measuredOn.tikv.count || 1);
  const [before = 0, after = 0] = [plan, proposed].map((one) => {
    const used = one?.observed.storeUsed?.value;
    return used && used.mid * (used.dimension === 'share' ? diskBytes : 1);
  });
  return plan?.asOf?.value === proposed.asOf?.value && Math.abs(after - before) <= 0.001 * before;
}

/**
 * Returns the factor by which the proposed tables change today's data. A size that today's plan lacks describes today.
 * A table that is no longer listed frees space only if the list was all the data.
 */
function tablesFactor({ subject }: Demand, proposed: Plan, bytesOf: (table: PlannedTable) => number): number {
  const { plan, workload } = subject;
  const [todays, tables] = [plan?.workload.tables ?? [], proposed.workload.tables];
  const listedBytes = sum(todays.map(bytesOf));
  if (listedBytes === 0) return 1;
  const isWholeList = workload.assumptions.some(
    ({ template }) => template === assumptionTexts.dataFromTables,
  );
  const keyOf = ({ name }: PlannedTable, index: number) => name?.value.toLowerCase() ?? index;
  const namesakeIn = (list: readonly PlannedTable[], table: PlannedTable, index: number) =>
    list.find((one, at) => keyOf(one, at) === keyOf(table, index));
  const added = tables.map((table, index) => {
    const old = namesakeIn(todays, table, index);
    if (old === undefined) return bytesOf(table);
    return bytesOf(old) && bytesOf(table) ? bytesOf(table) - bytesOf(old) : 0;
  });
  const dropped = todays.filter(
    (table, index) => isWholeList && namesakeIn(tables, table, index) === undefined,
  );
  const totalBytes = Math.max(listedBytes, isWholeList ? 0 : (workload.given.get('data')?.value.mid ?? 0));
  // A proposal that lists no tables at all says nothing about them.
  return tables.length === 0 ? 1 : 1 + (sum(added) - sum(dropped.map(bytesOf))) / totalBytes;
}
