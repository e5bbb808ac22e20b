/** Writes the wanted values into a draft, one after the other, and reads each back. */

import { tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { refused } from '../../base/result';
import { changeBetween, checkEdits, type FileChange } from '../../base/text/edit/checked-edits';
import { isBrokenPlan, planPath } from '../../input/formats/plan/edit';
import { type PlanEntry, withPlanEntries } from '../../input/formats/plan/entries';
import { changedFiles, type InputFile } from '../../workspace/files';
import { nodeKeys, type Wanted, type WhatIfKey, type Writing, workloadKeys } from './control-definition';
import { controlFor } from './control-for';
import { type Draft, reopened, textIn } from './draft';
import { readBackProblem } from './read-back';

const messages = {
  none: tr('The cluster has no value “{key}”.'),
  broken: tr('{path} has a syntax error, so nothing can be written into it. Correct it first.'),
  lost: tr('With this value the files would no longer describe a whole cluster.'),
};

/**
 * The order of writing. New nodes are copies of present ones, so hardware comes first. Sliders change most often, and
 * come last.
 */
const order: readonly WhatIfKey[] = ['disk', 'memory', ...nodeKeys, 'replicas', ...workloadKeys];

export type Setting = readonly [key: WhatIfKey, value: number];

/** Returns the wanted values that differ from the present ones, in the order in which they are written. */
export function settingsOf(draft: Draft, wanted: Wanted): Setting[] {
  return order.flatMap((key): Setting[] => {
    const value = wanted[key];
    return value === undefined || value === controlFor(draft, key)?.present ? [] : [[key, value]];
  });
}

/**
 * Returns the draft with one more value. Refuses if the edited files would not have that value, or would have a new
 * error.
 */
export function withSetting(draft: Draft, [key, value]: Setting): Result<Draft> {
  const control = controlFor(draft, key);
  if (control === undefined) return refused(messages.none, { key });
  if (control.refusal !== undefined) return { ok: false, problem: control.refusal };
  const writing = control.write(value);
  if (!writing.ok) return writing;
  const after = withWriting(draft, writing.result);
  const problem = after.ok ? readBackProblem(draft, after.result, control, value) : undefined;
  return problem === undefined ? after : { ok: false, problem };
}

/** Applies the edits and entries, and returns the draft after reading its files again. */
export function withWriting(draft: Draft, writing: Writing): Result<Draft> {
  const { entries = [], notes = [] } = writing;
  const checked = checkEdits(
    writing.edits ?? [],
    draft.workspace.files.map(({ parsed }) => parsed),
  );
  if (!checked.ok) return checked;
  const edited = changedFiles(draft.files, checked.result);
  const planned = planChanges(edited, draft.plan?.path ?? planPath(draft.cluster.path), entries);
  if (!planned.ok) return planned;
  const after = reopened(draft, changedFiles(edited, planned.result), draft.workspace.files);
  if (after === undefined) return refused(messages.lost);
  const changes = [...draft.changes, ...checked.result, ...planned.result];
  return { ok: true, result: { ...after, changes, notes: [...draft.notes, ...notes] } };
}

function planChanges(
  files: readonly InputFile[],
  path: string,
  entries: readonly PlanEntry[],
): Result<FileChange[]> {
  if (entries.length === 0) return { ok: true, result: [] };
  const text = textIn(files, path);
  if (isBrokenPlan(text)) return refused(messages.broken, { path });
  const after = withPlanEntries(path, text, entries);
  return after.ok ? { ok: true, result: [changeBetween(path, text, after.result)] } : after;
}
