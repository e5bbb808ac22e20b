/** Computes how many Regions had no leader and for how long, and whether a rolling restart broke their quorum. */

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
    'The restart takes down another copy while a store is down. Up to {share} of the Regions have no quorum until the restarted store is back.',
  ),
  alone: tr(
    'The restart leaves up to {share} of the Regions without a quorum until the restarted store is back.',
  ),
};

/** Returns the fraction of Regions without a quorum or a leader over time, up to the end of the last election. */
export function unavailableOf({ stage }: SimulationRun): SharePoint[] {
  return shareCurve([[...stage.gaps.all, ...stage.gaps.corrections]]);
}

/** Returns the `share` quantile of the gaps' lengths in ms, or 0 without gaps. */
export function gapMs(gaps: readonly Gap[], share: number): number {
  const lengths = new Float64Array(gaps.map(({ fromMs, toMs }) => Math.round(toMs - fromMs))).sort();
  return lengths[Math.min(lengths.length - 1, Math.floor(share * lengths.length))] ?? 0;
}

/** Returns the gaps of the Regions that lost their leader and kept their quorum. */
export function electionsOf({ stage }: SimulationRun): Gap[] {
  return stage.gaps.all.filter(({ isElection, toMs }) => isElection && Number.isFinite(toMs));
}

export function rtoOf(run: SimulationRun): SimulateResult['rtoMs'] {
  const gaps = electionsOf(run);
  return gaps.length === 0 ? null : { p50: gapMs(gaps, 0.5), p99: gapMs(gaps, 0.99), max: gapMs(gaps, 1) };
}

function lastsAt({ fromMs, nodes, endedMs }: Fault, tMs: number): boolean {
  return fromMs <= tMs && (nodes.size > 0 || [...endedMs.values()].some((toMs) => toMs > tMs));
}

/** Returns the periods in which more Regions lack a quorum than just before or just after the restart of a store. */
function periodsHurtByRestart({ faults, periods }: Stage): Period[] {
  if (periods.every(({ noQuorum }) => noQuorum === 0)) return [];
  return faults.all.flatMap((fault) => {
    const isOfStore = fault.failure.named.some(({ role }) => role === 'tikv');
    if (!fault.isPlanned || !isOfStore) return [];
    const first = periods.findIndex(({ tMs }) => lastsAt(fault, tMs));
    const last = periods.findLastIndex(({ tMs }) => lastsAt(fault, tMs));
    const share = (at: number) => periods[at]?.noQuorum ?? 0;
    const isCause =
      share(first) > share(first - 1) || (last + 1 < periods.length && share(last) > share(last + 1));
    return isCause ? periods.slice(first, last + 1) : [];
  });
}

/** Returns a message that names a restart as the cause of an outage, or undefined if no restart caused one. */
export function restartCause(stage: Stage): Message | undefined {
  const [worst] = periodsHurtByRestart(stage).sort((a, b) => b.noQuorum - a.noQuorum);
  if (worst === undefined) return undefined;
  const overlaps = stage.faults.all.some(
    (fault) => !fault.isPlanned && silences(fault.failure) && lastsAt(fault, worst.tMs),
  );
  return message(overlaps ? messages.overlap : messages.alone, { share: printShare(worst.noQuorum) });
}
