/** Writes the workload flags of `size` into a proposal, which is a changed copy of a cluster's files. */

import { unreadHeadlines } from '../../answers/conditions/unread';
import { isFileSystemOf } from '../../base/facts/hardware';
import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { printShare } from '../../base/units/print';
import { scaleAmounts } from '../../edits/observed';
import { isTiKV } from '../../input/cluster/cluster';
import { intendedLevel, unknownRebuiltLevel } from '../../input/formats/schema/intended-word';
import { describeCluster } from '../../model/description/describe';
import { dataChangeOf } from '../../model/sizing/measured/data-change';
import type { PlannedCluster } from '../../workspace/plans';
import { editNote } from '../../workspace/proposal/note';
import type { Proposal } from '../../workspace/proposal/proposal';
import { removals } from '../plan/field';
import { flagEntries, givesAmount, type PlanFlags, planOfEntries } from '../plan/flags';
import { outgrownRebuild } from '../plan/goal-fields';
import { acceptedEdits, type ControlEdits } from './control-definition';
import { withGrowthInBytes } from './growth-in-rows';
import { withControlEdits, withControlValue } from './rewrite';
import { withoutDumps } from './without-dumps';
import { dataControl, measuredToday, qpsControl } from './workload';

const messages = {
  level: tr('{flag}: this cluster has no level “{level}”. Did you mean {near}?'),
  noAsOf: tr('Events need the day on which the figures of the plan file were true. Add --set asOf=DATE.'),
  tables: tr('The used space was measured on today’s tables, so it is scaled to {share} of that.'),
  counted: tr(
    'The saved pd-ctl output gives the used space of the stores, so the amount of data in --set does not change it.',
  ),
};

interface FlagOptions {
  /** If true, a refusal begins with the flag. */
  readonly namesFlag?: boolean;
  /** If true, a dump of the stores outranks the flags, because the answer needs the states of the stores. */
  readonly keepsDumps?: boolean;
  /** The same cluster as a proposal, if its files are a later version of today's. */
  readonly measured?: PlannedCluster | undefined;
}

/**
 * Returns the proposal with the values of the flags in its plan. Measurements are scaled along, as in *What if*, because
 * they would otherwise outrank the flags. The proposal's notes say so.
 */
export function withFlags(
  original: Proposal,
  typed: PlanFlags,
  { namesFlag = true, keepsDumps = false, measured }: FlagOptions = {},
): Result<Proposal> {
  const { flags, notes: growthNotes } = withGrowthInBytes(typed, original.plan);
  const entries = flagEntries(flags, namesFlag);
  if (!entries.ok) return entries;
  const { asOf, workload, objectives, hardware } = planOfEntries(entries.result).plan;
  if (workload.events?.length && (asOf ?? original.plan?.asOf) === undefined) return refused(messages.noAsOf);
  const near = intendedLevel(objectives.survive, original.cluster);
  const flag = flags.survive === undefined ? '--set objectives.survive' : '--survive';
  if (near !== undefined)
    return refused(messages.level, { flag, level: objectives.survive?.value ?? '', near });
  const unknownLevel = unknownRebuiltLevel(objectives.rebuild, original.cluster);
  if (unknownLevel !== undefined) return { ok: false, problem: unknownLevel };
  const setsTables = entries.result.some(({ path }) => path[0] === 'workload' && path[1] === 'tables');
  const diskBytes = hardware.get('tikv')?.disks[0]?.size?.value.mid;
  const proposal = keepsDumps
    ? original
    : pastDumps(original, workload.data !== undefined || setsTables, diskBytes);
  const newDay = givesAmount(entries.result) ? measuredToday(proposal, entries.result) : [];
  // The amount of a later day outranks a dump.
  const replacesDump =
    keepsDumps &&
    newDay.length > 0 &&
    describeCluster(proposal.cluster, proposal.plan).demand.forecast.data.firstDay < 0;
  const sideEffects: ControlEdits[] = [{ notes: growthNotes }];
  for (const [figure, controlOf] of [
    [workload.data, (one: Proposal) => dataControl(one, { movesDay: false })],
    [workload.qps, qpsControl],
  ] as const) {
    if (figure === undefined) continue;
    const { refusal, write } = controlOf(proposal);
    if (refusal !== undefined && !keepsDumps) return { ok: false, problem: refusal };
    if (refusal !== undefined && replacesDump) continue;
    const written = refusal
      ? acceptedEdits({ notes: [editNote('problem', messages.counted)] })
      : (write?.(figure.value.mid) ?? acceptedEdits({}));
    if (!written.ok) return written;
    sideEffects.push(written.result);
  }
  const flagged = withControlEdits(
    proposal,
    {
      edits: sideEffects.flatMap(({ edits = [] }) => edits),
      ...(workload.qps && { triesQps: true }),
      notes: sideEffects.flatMap(({ notes = [] }) => notes),
      entries: [
        ...newDay,
        ...sideEffects.flatMap((effect) => effect.entries ?? []).filter(({ path }) => path[0] === 'observed'),
        ...entries.result,
        ...(objectives.rebuild ? [] : outgrownRebuild(original.plan, objectives.survive)),
        ...(workload.dataFrom === 'sizeOnDisk' ? removals('observed.storeUsed') : []),
      ],
    },
    measured,
  );
  const result =
    flagged.ok && setsTables && !givesAmount(entries.result)
      ? withNewTables(proposal, flagged.result)
      : flagged;
  // The edits move the lines of the plan, so a value that is still unread is reported with its line in the user's file.
  const stillUnread = result.ok ? result.result.plan?.unread : undefined;
  const unread = original.plan?.unread.find(({ key }) => stillUnread?.some((value) => value.key === key));
  return unread === undefined ? result : { ok: false, problem: unreadHeadlines(unread)[0] };
}

/**
 * Returns the proposal without a dump of the stores, if that would outrank other data or other disks. A size within a
 * tenth of the dumped ones describes today, because a file system has less room than its disk.
 */
function pastDumps(original: Proposal, changesData: boolean, diskBytes: number | undefined): Proposal {
  const resizes =
    diskBytes !== undefined &&
    [...(original.cluster.running?.storeOf ?? [])].some(
      ([store, { capacityBytes }]) =>
        isTiKV(store) && capacityBytes?.value && !isFileSystemOf(capacityBytes.value, diskBytes),
    );
  const proposal = changesData || resizes ? withoutDumps(original) : undefined;
  // The plan now has the dumped size of each machine, and those would outrank the new size too.
  const resized = proposal && resizes ? withControlValue(proposal, ['disk', diskBytes]) : undefined;
  return resized?.ok ? resized.result : (proposal ?? original);
}

/** Returns `after` with the amounts that its tables take, if the amounts of `before` were measured. */
function withNewTables(before: Proposal, after: Proposal): Result<Proposal> {
  const { demand } = describeCluster(before.cluster, before.plan);
  const change = demand.subject.measured.usedBytes?.isCounted ? undefined : dataChangeOf(demand, after.plan);
  if (change === undefined) return { ok: true, result: after };
  return withControlEdits(after, {
    edits: scaleAmounts(describeCluster(after.cluster, after.plan), change),
    notes: [editNote('assumption', messages.tables, { share: printShare(change.stored) })],
  });
}
