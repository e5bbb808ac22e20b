/** Reports what PD rebuilt, how long that took, and how the time depends on the amount of data. */

import { assumedFill } from '../../base/facts/assumed-fill';
import type { Description } from '../../model/description/describe';
import type { RepairResult } from '../../model/results/results';
import type { RepairOutcome as Repair } from '../../simulator/simulation/ledger';
import type { Ending } from './ending';

/**
 * Returns the repair so far. Its `endsMs` is undefined if copies were still missing when PD lost its majority, or
 * when the simulated time ran out while PD was still at work.
 */
export function repairSoFar({ stage, isCutShort }: Ending): Repair {
  const repair = stage.ledger.outcome();
  const isStopped = (isCutShort && !stage.pd.patrol.isIdle) || !stage.pd.hasMajority;
  const isUnfinished = isStopped && stage.ledger.lacking().length > 0;
  return isUnfinished ? { ...repair, endsMs: undefined } : repair;
}

/**
 * Returns the repair's result. If the data size is assumed, `maxSafeFill` is the highest disk fill at which all
 * copies fit.
 */
export function repairOf(ending: Ending, maxSafeFill: number | undefined): RepairResult | null {
  const { cluster, obstacles, worstPeriod, lastPeriod, healsMs, sameMachineShare } = ending;
  const repair = repairSoFar(ending);
  // The result is null if PD never began a repair because it lacked a majority. If the failure never heals, PD's
  // majority is read from the last period, and otherwise from the worst period.
  const { service } = healsMs === undefined ? lastPeriod : worstPeriod;
  if (service.pd === 'lost' && repair.startsMs === undefined) return null;
  return {
    startsMs: repair.startsMs ?? null,
    endsMs: repair.endsMs ?? null,
    bytes: repair.bytes,
    regions: Math.round(repair.regions),
    blockedBy: obstacles.map(({ reason, regions, isOfTiflash }) => ({
      reason,
      regions,
      ...(isOfTiflash && { tiflash: true as const }),
    })),
    together: sameMachineShare,
    ...rangeField(cluster, repair, maxSafeFill),
  };
}

type RepairRange = NonNullable<RepairResult['range']>;

/**
 * Returns the field `range` if the repair is uncertain. If an isolation level depends on unknown labels, PD may
 * rebuild nothing, so the range then includes 0 bytes and no end.
 */
function rangeField(
  { data, openIsolation }: Description,
  repair: Repair,
  maxSafeFill: number | undefined,
): { readonly range?: RepairRange } {
  const { endsMs = null, bytes } = repair;
  const isIsolationUnknown = openIsolation.length > 0;
  if (!data.isAssumed && !isIsolationUnknown) return {};
  const range = data.isAssumed
    ? rangeOf(repair, maxSafeFill)
    : { endsMs: { low: endsMs, high: endsMs }, bytes: { low: bytes, high: bytes } };
  if (!isIsolationUnknown) return { range };
  return { range: { endsMs: { ...range.endsMs, high: null }, bytes: { ...range.bytes, low: 0 } } };
}

/**
 * Scales the repair from the middle of the assumed disk fills to their low and high ends. Regions keep their size, so
 * more data takes proportionally longer.
 */
function rangeOf({ startsMs, endsMs, bytes }: Repair, maxSafeFill = 1): RepairRange {
  const endAt = (fill: number) => {
    if (startsMs === undefined || endsMs === undefined || fill > maxSafeFill) return null;
    return Math.round(startsMs + ((endsMs - startsMs) * fill) / assumedFill.mid);
  };
  const bytesAt = (fill: number) => Math.round((bytes * fill) / assumedFill.mid);
  return {
    endsMs: { low: endAt(assumedFill.low), high: endAt(assumedFill.high) },
    bytes: { low: bytesAt(assumedFill.low), high: bytesAt(assumedFill.high) },
  };
}
