/** Reports what PD rebuilt, how long that took, and how the time depends on the amount of data. */

import { fillsAround } from '../../base/facts/assumed-fill';
import { isStore } from '../../input/cluster/cluster';
import type { Description } from '../../model/description/describe';
import type { RepairResult } from '../../model/results/results';
import type { RepairTotals } from '../../simulator/simulation/ledger';
import { harmedByFailover, podTroubleOf } from '../diagnosis/advice/pod-trouble';
import type { Ending } from './ending';

/**
 * Returns the repair so far. Its `endsMs` is undefined if the repair stopped with copies still missing. A repair stops
 * when PD loses its majority, or when the simulated time runs out while PD is still at work.
 */
export function repairSoFar({ stage, isCutShort }: Ending): RepairTotals {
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
  const { described, obstacles, worstPeriod, lastPeriod, healsMs, sameMachineShare } = ending;
  const repair = repairSoFar(ending);
  // The result is null if PD never began a repair because it lacked a majority. After a heal, the last period no longer
  // shows the failure, so look at the worst period instead.
  const { service } = healsMs === undefined ? lastPeriod : worstPeriod;
  if (service.pd === 'lost' && repair.startsMs === undefined) return null;
  return {
    startsMs: repair.startsMs ?? null,
    endsMs: repair.endsMs ?? null,
    ...(repair.endsByReturn && { endsByReturn: true }),
    bytes: repair.bytes,
    regions: Math.round(repair.regions),
    blockedBy: obstacles.map(({ reason, regions, isOfTiflash }) => ({
      reason,
      regions,
      ...(isOfTiflash && { tiflash: true as const }),
    })),
    together: sameMachineShare,
    ...podsField(ending),
    ...rangeField(described, repair, maxSafeFill),
  };
}

/** Returns what the scheduler leaves open, because the simulation moves only replicas. */
function podsField({ script, stage, healsMs, lastPeriod, worstPeriod }: Ending): Pick<RepairResult, 'pods'> {
  const pods =
    lastPeriod.domains.length === 0 && healsMs !== undefined
      ? podTroubleOf(script.described, worstPeriod.domains, stage.faults.longestMs)
      : podTroubleOf(script.described, lastPeriod.domains);
  if (pods === undefined || pods.suspectedZones.length > 0) return {};
  if (pods.isOver) return harmedByFailover(pods).length > 0 ? { pods: 'displaced' } : {};
  return pods.sets.some(({ set, failoverPods, room }) => isStore(set) && room(failoverPods) < failoverPods)
    ? { pods: 'pending' }
    : {};
}

type RepairRange = NonNullable<RepairResult['range']>;

/**
 * Returns the field `range`, with low and high estimates, if the repair is uncertain. There are two causes:
 * - The data size is assumed.
 * - A rule's isolation level depends on unknown labels. PD may then rebuild nothing, so the range includes a repair
 *   that moves 0 bytes and never ends.
 */
function rangeField(
  { data, openIsolation }: Description,
  repair: RepairTotals,
  maxSafeFill: number | undefined,
): { readonly range?: RepairRange } {
  const { endsMs = null, bytes } = repair;
  const isIsolationUnknown = openIsolation.length > 0;
  if (!data.isAssumed && !isIsolationUnknown) return {};
  // Until the stores return, PD moves as much as its pace allows, whatever the amount of data is.
  const range =
    data.assumedFill && !repair.endsByReturn
      ? rangeOf(repair, data.assumedFill, maxSafeFill)
      : { endsMs: { low: endsMs, high: endsMs }, bytes: { low: bytes, high: bytes } };
  if (!isIsolationUnknown) return { range };
  return { range: { endsMs: { ...range.endsMs, high: null }, bytes: { ...range.bytes, low: 0 } } };
}

/**
 * Scales the repair, which was simulated with the middle estimate of the disk fill, to the low and high estimates.
 * Regions keep their size, so more data takes proportionally longer.
 */
function rangeOf(
  { startsMs, endsMs, bytes }: RepairTotals,
  assumedFill: number,
  maxSafeFill = 1,
): RepairRange {
  const fills = fillsAround(assumedFill);
  const endAt = (fill: number) => {
    if (startsMs === undefined || endsMs === undefined || fill > maxSafeFill) return null;
    return Math.round(startsMs + ((endsMs - startsMs) * fill) / fills.mid);
  };
  const bytesAt = (fill: number) => Math.round((bytes * fill) / fills.mid);
  return {
    endsMs: { low: endAt(fills.low), high: endAt(fills.high) },
    bytes: { low: bytesAt(fills.low), high: bytesAt(fills.high) },
  };
}
