/** Writes the wanted values into copies of the files of a cluster. */

import { type Message, message, type Template } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { composeEdits } from '../../base/text/edit/compose-edits';
import { applyEdits } from '../../base/text/edit/edit';
import type { Edit } from '../../base/text/tree/node';
import { planPath } from '../../input/formats/plan/edit';
import { withPlanEntries } from '../../input/formats/plan/entries';
import type { InputFile } from '../../workspace/files';
import { knobsOf } from './controls';
import type { Changed, Wanted } from './knob';

const blocked: Template = { en: 'The plan cannot be edited.', 'zh-cn': '无法修改规划文件。' };

export interface Rewritten {
  /** All files afterwards, a new plan among them. */
  readonly files: readonly InputFile[];
  /** To the texts as they were: `at.block.path` says of which file. A file that does not exist yet has an empty text. */
  readonly edits: readonly Edit[];
  readonly notes: readonly Message[];
}

export function rewrite(files: readonly InputFile[], changed: Changed, wanted: Wanted): Result<Rewritten> {
  const entries = knobsOf(changed).flatMap(({ key, present, write }) => {
    const value = wanted[key];
    const made = value === undefined || value === present ? undefined : write(value);
    return made?.ok ? (made.result.entries ?? []) : [];
  });
  if (entries.length === 0) return { ok: true, result: { files, edits: [], notes: [] } };
  const path = changed.plan?.path ?? planPath(changed.cluster.path);
  const old = files.find((file) => file.path === path) ?? { path, text: '' };
  const newText = withPlanEntries(old.text, entries);
  if (newText === undefined) return { ok: false, problem: message(blocked) };
  const edits = composeEdits(path, old.text, [
    [{ at: { block: { path, text: old.text, start: 0 }, from: 0, to: old.text.length }, newText }],
  ]);
  const plan = { ...old, text: applyEdits(old.text, edits) };
  return { ok: true, result: { files: [...files.filter((file) => file !== old), plan], edits, notes: [] } };
}
