/** How many Regions were without a leader, and for how long. */

import type { SimulateResult } from '../../model/results/results';
import type { Gap } from '../../simulator/simulation/gaps';
import { type SharePoint, shareCurve } from '../../simulator/simulation/shares';
import type { SimulationRun } from '../../simulator/simulation/simulation';

/** The share of the Regions without a quorum or a leader. Elections under way at the end are followed to theirs. */
export function unavailableOf({ stage }: SimulationRun): SharePoint[] {
  return shareCurve([[...stage.gaps.all, ...stage.gaps.corrections]]);
}

/** The length in ms that `share` of the gaps stay within; 0 without gaps. */
export function gapMs(gaps: readonly Gap[], share: number): number {
  const lengths = new Float64Array(gaps.map(({ fromMs, toMs }) => Math.round(toMs - fromMs))).sort();
  return lengths[Math.min(lengths.length - 1, Math.floor(share * lengths.length))] ?? 0;
}

/** Of the Regions that lost their leader and kept their quorum. */
export function electionsOf({ stage }: SimulationRun): Gap[] {
  return stage.gaps.all.filter(({ isElection, toMs }) => isElection && Number.isFinite(toMs));
}

export function rtoOf(run: SimulationRun): SimulateResult['rtoMs'] {
  const gaps = electionsOf(run);
  return gaps.length === 0 ? null : { p50: gapMs(gaps, 0.5), p99: gapMs(gaps, 0.99), max: gapMs(gaps, 1) };
}
