/** PD's timestamps while a clock is wrong, and after it is set right. Raft counts ticks and notices nothing. */
import { defaultTso, startTso, updateTso } from '../../engines/placement/member/tso';
import type { Process } from './event-queue';
import type { Fault } from './faults';
import type { Stage } from './stage';

/** Plays the worse case, in which a PD with the wrong clock leads. */
export function* wrongClock(stage: Stage, fault: Fault, byMs: number): Process {
  const isWrong = () => [...fault.nodes].some(({ role }) => role === 'pd');
  if (!isWrong()) return;
  let tso = startTso(Number.NEGATIVE_INFINITY, stage.nowMs);
  let offsetMs = 0;
  let wasStanding = false;
  do {
    const wrong = isWrong();
    const before = updateTso(tso, stage.nowMs + offsetMs).state;
    offsetMs = wrong ? byMs : 0;
    tso = updateTso(before, stage.nowMs + offsetMs).state;
    const aheadMs = tso.physicalMs - (stage.nowMs + offsetMs);
    const isStanding = aheadMs > defaultTso.updateIntervalMs;
    if (tso.physicalMs - before.physicalMs > defaultTso.updateIntervalMs)
      stage.note('timeJumps', fault.failure, 'PD');
    else if (isStanding !== wasStanding)
      stage.note(isStanding ? 'timeStands' : 'timeRuns', fault.failure, 'PD');
    wasStanding = isStanding;
    const until = () => isWrong() !== wrong;
    if (isStanding) yield { ...stage.after(aheadMs), until };
    else if (wrong) yield { until };
  } while (offsetMs !== 0 || wasStanding);
}
