/**
 * Says what PD does about a cut that lasts. It replaces a replica that the Region's leader reports as down, once it has
 * not heard from that store itself for `max-store-down-time`. Source: tikv/pd pkg/schedule/checker/rule_checker.go.
 */

import { message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { printDuration } from '../../../base/units/print';
import { repairDelayMs } from '../../../model/description/failures/repair-delay';
import type { Reach } from '../../../model/network/reach';
import type { CutRepair } from '../../../model/results/network/cut-result';
import type { Period } from '../../../simulator/simulation/stage';
import { withForwarding } from '../../cuts/forwarding';
import { repairStop } from '../../judge/repair-problem';
import type { Ending } from '../ending';

const messages = {
  starts: tr(
    'After {time}, PD marks the stores beyond the cut as Down, and starts to rebuild their replicas where the rules allow.',
  ),
  prevent: tr(
    'To prevent this rebuild, turn on pd.enable-forwarding in TiKV’s configuration, which is separate from TiDB’s setting.',
  ),
  noTarget: tr(
    'After {time}, PD marks the stores beyond the cut as Down, but finds no other store for their replicas. Those catch up when the link is back.',
  ),
  heard: tr(
    'Every store still reports to PD’s leader. A replica that the cut separates from its leader catches up when the link is back.',
  ),
};

/** Returns what PD starts to do, or undefined unless a cut outlasts its waiting time. */
export function cutRepairOf(ending: Ending): Unrendered<CutRepair> | undefined {
  const { stage, described } = ending;
  const long = longCutIn(stage.periods, repairDelayMs(described));
  if (long === undefined) return waitOfCutOffStores(ending);
  if (long.reach.leading.length === 0 || repairStop(described)) return undefined;
  const { reach, startsMs } = long;
  const seatsThatMiss = ({ leading, unheardBy }: Reach) =>
    leading.filter((seat) => unheardBy(seat).length > 0).length;
  const count = seatsThatMiss(reach);
  // Under DR auto-sync, writes stay blocked for as long as PD hears the DR centre.
  const canPrevent =
    described.requests.drAutoSync === undefined && seatsThatMiss(withForwarding(reach)) === 0;
  if (count === 0) return { startsMs: null, isCertain: true, sentence: message(messages.heard) };
  return {
    startsMs,
    isCertain: count === reach.leading.length && reach.uncertainRoles.every((role) => role === 'tidb'),
    sentence: paragraph([
      message(messages.starts, { time: printDuration(startsMs) }),
      ...(canPrevent ? [message(messages.prevent)] : []),
    ]),
  };
}

/** Covers stores that were cut off from all others, became Down, and returned before PD had rebuilt any replica. */
function waitOfCutOffStores({
  stage,
  described,
  healsMs,
  worstPeriod,
}: Ending): Unrendered<CutRepair> | undefined {
  const down = stage.events.find(({ what }) => what === 'down');
  const period = down && stage.periods.findLast(({ tMs }) => tMs <= down.tMs);
  if (!down || !period?.reach || healsMs === undefined || stage.ledger.repairs.length > 0) return undefined;
  if (worstPeriod.noQuorum > 0 || period.reach.leading.length === 0 || repairStop(described))
    return undefined;
  const sentence = message(messages.noTarget, { time: printDuration(down.tMs) });
  return { startsMs: null, isCertain: true, sentence };
}

/** Returns the state in which links have first been cut for `delayMs` on end. */
function longCutIn(periods: readonly Period[], delayMs: number) {
  let sinceMs: number | undefined;
  for (const [index, { reach, tMs }] of periods.entries()) {
    sinceMs = reach?.situation.cuts.length ? (sinceMs ?? tMs) : undefined;
    const endsMs = periods[index + 1]?.tMs ?? Number.POSITIVE_INFINITY;
    if (reach && sinceMs !== undefined && endsMs > sinceMs + delayMs)
      return { reach, startsMs: sinceMs + delayMs };
  }
  return undefined;
}
