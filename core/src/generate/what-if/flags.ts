/** Writes the workload flags of `size` into a proposal, which is a changed copy of a cluster's files. */

import { unreadHeadlines } from '../../answers/conditions/unread';
import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { intendedLevel } from '../../input/formats/schema/intended-word';
import type { Proposal } from '../../workspace/proposal/proposal';
import { removals } from '../plan/field';
import { flagEntries, type PlanFlags, planOfEntries } from '../plan/flags';
import { acceptedEdits, type ControlEdits } from './control-definition';
import { withControlEdits } from './rewrite';
import { withoutDumps } from './without-dumps';
import { dataControl, qpsControl } from './workload';

const messages = {
  level: tr('--survive: this cluster has no level “{level}”. Did you mean {near}?'),
};

/**
 * Returns the proposal with the values of the flags in its plan. Measurements are scaled along, as in *What if*, because
 * they would otherwise outrank the flags. The proposal's notes say so. With `namesFlag`, a refusal begins with the flag.
 */
export function withFlags(original: Proposal, flags: PlanFlags, namesFlag = true): Result<Proposal> {
  const entries = flagEntries(flags, namesFlag);
  if (!entries.ok) return entries;
  const { workload, objectives } = planOfEntries(entries.result).plan;
  const near = intendedLevel(objectives.survive, original.cluster);
  if (near !== undefined) return refused(messages.level, { level: objectives.survive?.value ?? '', near });
  const proposal = (workload.data && withoutDumps(original)) || original;
  const sideEffects: ControlEdits[] = [];
  for (const [figure, controlOf] of [
    [workload.data, dataControl],
    [workload.qps, qpsControl],
  ] as const) {
    if (figure === undefined) continue;
    const { refusal, write } = controlOf(proposal);
    if (refusal !== undefined) return { ok: false, problem: refusal };
    const written = write?.(figure.value.mid) ?? acceptedEdits({});
    if (!written.ok) return written;
    sideEffects.push(written.result);
  }
  const result = withControlEdits(proposal, {
    edits: sideEffects.flatMap(({ edits = [] }) => edits),
    notes: sideEffects.flatMap(({ notes = [] }) => notes),
    entries: [
      ...sideEffects.flatMap((effect) => effect.entries ?? []).filter(({ path }) => path[0] === 'observed'),
      ...entries.result,
      ...(workload.dataFrom === 'sizeOnDisk' ? removals('observed.storeUsed') : []),
    ],
  });
  // The edits move the lines of the plan, so a value that is still unread is reported with its line in the user's file.
  const stillUnread = result.ok ? result.result.plan?.unread : undefined;
  const unread = original.plan?.unread.find(({ key }) => stillUnread?.some((value) => value.key === key));
  return unread === undefined ? result : { ok: false, problem: unreadHeadlines(unread)[0] };
}
