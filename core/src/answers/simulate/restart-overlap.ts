/** Whether a rolling restart costs Regions their quorum. */

import { type Message, message, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import type { Fault } from '../../simulator/simulation/faults';
import { silences } from '../../simulator/simulation/script/script';
import type { Period, Stage } from '../../simulator/simulation/stage';

const messages = {
  overlap: tr(
    'The restart takes down another copy while a store is down. Up to {share} of the Regions have no quorum until the restarted store is back.',
  ),
  alone: tr(
    'The restart leaves up to {share} of the Regions without a quorum until the restarted store is back.',
  ),
};

function lastsAt({ fromMs, nodes, endedMs }: Fault, tMs: number): boolean {
  return fromMs <= tMs && (nodes.size > 0 || [...endedMs.values()].some((toMs) => toMs > tMs));
}

/** The periods in which more Regions have no quorum than just before the restart of a store, or just after it. */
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

/** Names the restart as the cause of an outage; nothing where it is none. */
export function restartCause(stage: Stage): Message | undefined {
  const [worst] = periodsHurtByRestart(stage).sort((a, b) => b.noQuorum - a.noQuorum);
  if (worst === undefined) return undefined;
  const overlaps = stage.faults.all.some(
    (fault) => !fault.isPlanned && silences(fault.failure) && lastsAt(fault, worst.tMs),
  );
  return message(overlaps ? messages.overlap : messages.alone, { share: printShare(worst.noQuorum) });
}
