/** Writes the wanted values into a draft, one after the other, and reads each back. */

import { groupBy } from '../../base/collections/maps';
import type { Template } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { composeEdits } from '../../base/text/edit/compose-edits';
import type { Edit } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { isBrokenPlan, planPath } from '../../input/formats/plan/edit';
import { type PlanEntry, withPlanEntries } from '../../input/formats/plan/entries';
import type { InputFile } from '../../workspace/files';
import { type Draft, editedFiles, reopened, textIn } from './draft';
import { nodeKeys, refused, type Wanted, type WhatIfKey, type Writing, workloadKeys } from './knob';
import { knobOf } from './knobs';
import { unwanted } from './read-back';

const messages = {
  none: { en: 'The cluster has no value “{key}”.', 'zh-cn': '该集群没有“{key}”这一项。' },
  broken: {
    en: '{path} has a syntax error, so nothing can be written into it. Correct it first.',
    'zh-cn': '{path} 有语法错误，无法写入。请先修正。',
  },
  blocked: {
    en: '{key} cannot be written: the plan has an alias, a list or a single value above it. Edit the plan there.',
    'zh-cn': '无法写入 {key}：规划文件中其上级是别名、列表或单个值。请手动修改该处。',
  },
  lost: {
    en: 'With this value the files would no longer describe a whole cluster.',
    'zh-cn': '使用该值后，文件将不再描述一个完整的集群。',
  },
} satisfies Record<string, Template>;

/** New nodes are copies of present ones, so hardware comes first. Sliders move most often, and come last. */
const order: readonly WhatIfKey[] = ['disk', 'memory', ...nodeKeys, 'replicas', ...workloadKeys];

export type Setting = readonly [key: WhatIfKey, value: number];

/** Those of the wanted values that differ from the present ones, in the order in which they are written. */
export function settingsOf(draft: Draft, wanted: Wanted): Setting[] {
  return order.flatMap((key): Setting[] => {
    const value = wanted[key];
    return value === undefined || value === knobOf(draft, key)?.present ? [] : [[key, value]];
  });
}

/** The draft with one more value. Refuses where the files would not have that value afterwards, or something else would change. */
export function withSetting(draft: Draft, [key, value]: Setting): Result<Draft> {
  const knob = knobOf(draft, key);
  if (knob === undefined) return refused(messages.none, { key });
  if (knob.refusal !== undefined) return { ok: false, problem: knob.refusal };
  const writing = knob.write(value);
  if (!writing.ok) return writing;
  const after = withWriting(draft, writing.result);
  const problem = after.ok ? unwanted(draft, after.result, knob, value) : undefined;
  return problem === undefined ? after : { ok: false, problem };
}

/** The draft after these edits and entries, read anew. */
export function withWriting(draft: Draft, writing: Writing): Result<Draft> {
  const { entries = [], notes = [] } = writing;
  const edits = distinct(writing.edits ?? []);
  const edited = editedFiles(draft.files, edits);
  const planned = planEdits(edited, draft.plan?.path ?? planPath(draft.cluster.path), entries);
  if (!planned.ok) return planned;
  const after = reopened(draft, editedFiles(edited, planned.result), draft.workspace.files);
  if (after === undefined) return refused(messages.lost);
  const rounds = [...draft.rounds, edits, planned.result];
  return { ok: true, result: { ...after, rounds, notes: [...draft.notes, ...notes] } };
}

/** All rounds of a draft, as edits to the texts of `files`. */
export function editsOf(files: readonly InputFile[], { rounds }: Draft): Edit[] {
  const byPath = rounds.map((round) => groupBy(round, ({ at }) => at.block.path));
  return [...new Set(byPath.flatMap((round) => [...round.keys()]))].flatMap((path) =>
    composeEdits(
      path,
      textIn(files, path),
      byPath.map((round) => round.get(path) ?? []),
    ),
  );
}

/** Pods of a set, and instances with one anchor, ask for the same edit. Of new lines at one place the deeper come first. */
function distinct(edits: readonly Edit[]): Edit[] {
  const depth = ({ newText }: Edit) => /^(?:\r?\n)?( *)/.exec(newText)?.[1]?.length ?? 0;
  const keyOf = ({ at, newText }: Edit) =>
    `${at.block.path} ${absolute(at).from} ${at.from === at.to ? newText : ''}`;
  return [...new Map(edits.map((edit) => [keyOf(edit), edit])).values()].sort((a, b) => depth(b) - depth(a));
}

function planEdits(files: readonly InputFile[], path: string, entries: readonly PlanEntry[]): Result<Edit[]> {
  if (entries.length === 0) return { ok: true, result: [] };
  const text = textIn(files, path);
  if (isBrokenPlan(text)) return refused(messages.broken, { path });
  const after = withPlanEntries(text, entries);
  if (after === undefined) return refused(messages.blocked, { key: entries[0]?.path.join('.') ?? '' });
  return { ok: true, result: [changedLines(path, text, after)] };
}

/** One edit from the first line that differs to the last. */
function changedLines(path: string, text: string, after: string): Edit {
  const [old, now] = [text.split(/(?<=\n)/), after.split(/(?<=\n)/)];
  const common = (one: readonly string[], other: readonly string[]) => {
    const first = one.findIndex((line, at) => line !== other[at]);
    return first < 0 ? one.length : first;
  };
  const head = common(old, now);
  const tail = common(old.slice(head).reverse(), now.slice(head).reverse());
  const offset = (line: number) => old.slice(0, line).join('').length;
  return {
    at: { block: { path, text, start: 0 }, from: offset(head), to: offset(old.length - tail) },
    newText: now.slice(head, now.length - tail).join(''),
  };
}
