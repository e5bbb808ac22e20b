/**
 * Computes how many Regions had no leader and for how long, and whether a rolling restart broke their quorum. A gap
 * is a time in which one simulated Region has no leader.
 */

import { type Message, message, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import type { SimulateResult } from '../../model/results/results';
import type { Fault } from '../../simulator/simulation/faults';
import type { Gap } from '../../simulator/simulation/gaps';
import { silences } from '../../simulator/simulation/script/script';
import { type SharePoint, shareCurve } from '../../simulator/simulation/shares';
import type { SimulationRun } from '../../simulator/simulation/simulation';
import type { Period, Stage } from '../../simulator/simulation/stage';

const messages = {
  overlap: tr(
    'The restart takes down another replica while a store is down. Up to {share} of the Regions have no quorum until the restarted store is back.',
  ),
  alone: tr(
    'The restart leaves up to {share} of the Regions without a quorum until the restarted store is back.',
  ),
};

/**
 * Returns the fraction of Regions without a quorum or a leader over time, up to the end of the last election. The
 * `corrections` account for Regions whose share of the data changed during a gap.
 */
export function unavailableOf({ stage }: SimulationRun): SharePoint[] {
  return shareCurve([[...stage.gaps.all, ...stage.gaps.corrections]]);
}

/** Returns a quantile (0..1) of the gaps' lengths in ms, or 0 without gaps. */
export function gapQuantileMs(gaps: readonly Gap[], quantile: number): number {
  const lengths = new Float64Array(gaps.map(({ fromMs, toMs }) => Math.round(toMs - fromMs))).sort();
  return lengths[Math.min(lengths.length - 1, Math.floor(quantile * lengths.length))] ?? 0;
}

/** Returns the gaps of the Regions that lost their leader and kept their quorum. */
export function electionsOf({ stage }: SimulationRun): Gap[] {
  return stage.gaps.all.filter(({ hasKeptQuorum, toMs }) => hasKeptQuorum && Number.isFinite(toMs));
}

/** Returns the percentiles of the time that Regions wait for a new leader, or null if there was no election. */
export function rtoOf(run: SimulationRun): SimulateResult['rtoMs'] {
  const gaps = electionsOf(run);
  return gaps.length === 0
    ? null
    : { p50: gapQuantileMs(gaps, 0.5), p99: gapQuantileMs(gaps, 0.99), max: gapQuantileMs(gaps, 1) };
}

/**
 * Returns true if a failure or restart affects any node at `tMs`. `nodes` are those that never recovered, and `endedMs`
 * says when the others did.
 */
function isActiveAt({ fromMs, nodes, endedMs }: Fault, tMs: number): boolean {
  return fromMs <= tMs && (nodes.size > 0 || [...endedMs.values()].some((toMs) => toMs > tMs));
}

/**
 * Finds the TiKV restarts that broke the quorum of some Regions, and returns their periods. A restart counts as the
 * cause if the share of Regions without a quorum (`noQuorum`) rises when the restart begins, or falls when it ends.
 */
function periodsHurtByRestart({ faults, periods }: Stage): Period[] {
  if (periods.every(({ noQuorum }) => noQuorum === 0)) return [];
  return faults.all.flatMap((fault) => {
    const affectsTikv = fault.failure.named.some(({ role }) => role === 'tikv');
    if (!fault.isPlanned || !affectsTikv) return [];
    const first = periods.findIndex(({ tMs }) => isActiveAt(fault, tMs));
    const last = periods.findLastIndex(({ tMs }) => isActiveAt(fault, tMs));
    const noQuorumIn = (index: number) => periods[index]?.noQuorum ?? 0;
    const isCause =
      noQuorumIn(first) > noQuorumIn(first - 1) ||
      (last + 1 < periods.length && noQuorumIn(last) > noQuorumIn(last + 1));
    return isCause ? periods.slice(first, last + 1) : [];
  });
}

/** Returns a message that names a restart as the cause of an outage, or undefined if no restart caused one. */
export function restartCause(stage: Stage): Message | undefined {
  const [worst] = periodsHurtByRestart(stage).sort((a, b) => b.noQuorum - a.noQuorum);
  if (worst === undefined) return undefined;
  const overlapsFailure = stage.faults.all.some(
    (fault) => !fault.isPlanned && silences(fault.failure) && isActiveAt(fault, worst.tMs),
  );
  return message(overlapsFailure ? messages.overlap : messages.alone, { share: printShare(worst.noQuorum) });
}
