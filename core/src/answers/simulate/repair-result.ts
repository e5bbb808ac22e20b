/** What PD rebuilt, how long it took, and how that changes with the amount of data. */

import { assumedFill } from '../../base/facts/assumed-fill';
import type { Description } from '../../model/description/describe';
import type { RepairResult } from '../../model/results/results';
import type { RepairOutcome as Repair } from '../../simulator/simulation/ledger';
import type { Ending } from './ending';

/** What PD has rebuilt; without an end where the time was up, or PD lost its majority, while it was at it. */
export function repairSoFar({ stage, isCutShort }: Ending): Repair {
  const repair = stage.ledger.outcome();
  const isStopped = (isCutShort && !stage.pd.patrol.isIdle) || !stage.pd.hasMajority;
  const isUnfinished = isStopped && stage.ledger.lacking().length > 0;
  return isUnfinished ? { ...repair, endsMs: undefined } : repair;
}

/** `roomUpTo`: how full disks may be for all copies to find room, where the amount of data is assumed. */
export function repairOf(ending: Ending, roomUpTo: number | undefined): RepairResult | null {
  const { cluster, obstacles, worst, last, healsMs, together } = ending;
  const repair = repairSoFar(ending);
  // While a failure lasts, null means that PD is still without its majority.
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

/** Where an isolation level depends on labels that nobody knows, PD may as well rebuild nothing. */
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

/** Regions keep their size, so that PD takes longer as there are more of them. */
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
