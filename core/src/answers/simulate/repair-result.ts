/** Reports what PD rebuilt, how long that took, and how the time depends on the amount of data. */

import { assumedFill } from '../../base/facts/assumed-fill';
import type { Description } from '../../model/description/describe';
import type { RepairResult } from '../../model/results/results';
import type { RepairOutcome as Repair } from '../../simulator/simulation/ledger';
import type { Ending } from './ending';

/** Returns the repair so far. It has no end if the simulation stopped, or PD lost its majority, during the repair. */
export function repairSoFar({ stage, isCutShort }: Ending): Repair {
  const repair = stage.ledger.outcome();
  const isStopped = (isCutShort && !stage.pd.patrol.isIdle) || !stage.pd.hasMajority;
  const isUnfinished = isStopped && stage.ledger.lacking().length > 0;
  return isUnfinished ? { ...repair, endsMs: undefined } : repair;
}

/** Returns the repair's result. If the data size is assumed, `roomUpTo` is the highest fill at which all copies fit. */
export function repairOf(ending: Ending, roomUpTo: number | undefined): RepairResult | null {
  const { cluster, obstacles, worst, last, healsMs, together } = ending;
  const repair = repairSoFar(ending);
  // While a failure lasts, a null result means that PD still has no majority.
  const { service } = healsMs === undefined ? last : worst;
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
    together,
    ...rangePart(cluster, repair, roomUpTo),
  };
}

type Range = NonNullable<RepairResult['range']>;

/** Returns the range of an uncertain repair. If an isolation level depends on unknown labels, PD may rebuild nothing. */
function rangePart(
  { data, openIsolation }: Description,
  repair: Repair,
  roomUpTo: number | undefined,
): { readonly range?: Range } {
  const { endsMs = null, bytes } = repair;
  const isOpen = openIsolation.length > 0;
  if (!data.isAssumed && !isOpen) return {};
  const range = data.isAssumed
    ? rangeOf(repair, roomUpTo)
    : { endsMs: { low: endsMs, high: endsMs }, bytes: { low: bytes, high: bytes } };
  if (!isOpen) return { range };
  return { range: { endsMs: { ...range.endsMs, high: null }, bytes: { ...range.bytes, low: 0 } } };
}

/** Scales the repair to the range of assumed fills. Regions keep their size, so more data takes proportionally longer. */
function rangeOf({ startsMs, endsMs, bytes }: Repair, roomUpTo = 1): Range {
  const endAt = (fill: number) => {
    if (startsMs === undefined || endsMs === undefined || fill > roomUpTo) return null;
    return Math.round(startsMs + ((endsMs - startsMs) * fill) / assumedFill.mid);
  };
  const bytesAt = (fill: number) => Math.round((bytes * fill) / assumedFill.mid);
  return {
    endsMs: { low: endAt(assumedFill.low), high: endAt(assumedFill.high) },
    bytes: { low: bytesAt(assumedFill.low), high: bytesAt(assumedFill.high) },
  };
}
