/** Opens a form of the tab *Design*, and tries its answers before they join the proposal. */

import { type Message, message, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { editFormOf } from '../../generate/edit-forms/all';
import type { EditField, EditForm, Filled, LikelySlip, Typed } from '../../generate/edit-forms/edit-form';
import type { Wanted } from '../../generate/what-if/control-definition';
import { standInsOf } from '../../input/cluster/stand-ins';
import type { WhatIf } from './what-if';

const messages = {
  gone: tr('The cluster no longer has this part. Select another one.'),
  empty: tr('This needs a value.'),
  choose: tr('Choose one of these.'),
  doubted: tr('Nothing was written yet. Correct the marked addresses, or confirm them.'),
};

export interface FormRequest {
  readonly kind: string;
  readonly subject: string;
  /** The id of the clicked button. Without it, the form is only opened. */
  readonly submit?: string | undefined;
  /** The texts of the changed fields. */
  readonly values?: Readonly<Record<string, string>> | undefined;
  /** The values that the user has confirmed after a doubt, by their fields. */
  readonly confirmed?: Readonly<Record<string, string>> | undefined;
  /** A list that the user has pasted into a field. */
  readonly pasted?: { readonly field: string; readonly text: string } | undefined;
}

export type FormAnswer =
  | { readonly form: EditForm }
  | Filled
  /** The whole list of the proposal's edits, with the new ones at its end. */
  | { readonly edits: readonly string[] }
  | {
      readonly problem: Message;
      readonly field?: string | undefined;
      readonly doubts?: readonly LikelySlip[];
    };

/** Returns the form, or the result of its answers. A form without fields is answered at once. */
export function* answeringForm(trial: WhatIf, wanted: Wanted, request: FormRequest): Steps<FormAnswer> {
  const { kind, subject, submit, values = {}, confirmed, pasted } = request;
  const edits = [...(wanted.edits ?? [])];
  // Another layout takes the place of the last one, which may have removed machines that this one keeps.
  if (kind === 'layout' && edits.at(-1)?.startsWith('layout ')) {
    edits.pop();
    // The form of two cities has added this objective, which another layout may not need.
    if (edits.at(-1)?.startsWith('set objectives.survive=')) edits.pop();
  }
  const start = yield* trial.listing({ ...wanted, edits });
  if (!start.ok) return { problem: start.problem };
  const form = editFormOf(start.result.proposal, kind, subject);
  if (form === undefined) return { problem: message(messages.gone) };
  if (pasted && form.spread) {
    const spread = form.spread(pasted.field, String(pasted.text));
    return spread.ok ? spread.result : { problem: spread.problem, field: pasted.field };
  }
  const button = form.submits.find(({ id }) => id === submit || form.fields.length === 0);
  if (button === undefined) return { form };

  const typed: Typed = Object.fromEntries(
    form.fields.flatMap(({ id, value }) => {
      const text = Object.hasOwn(values, id) ? String(values[id]).replace(/\s+/g, ' ').trim() : value;
      return text === value ? [] : [[id, text]];
    }),
  );
  for (const field of form.fields) {
    const problem = problemOf(field, typed[field.id]);
    if (problem !== undefined) return { problem, field: field.id };
  }
  let { proposal } = start.result;
  let newMachine: string | undefined;
  for (const { edit, field } of button.stepsOf(typed)) {
    edits.push(typeof edit === 'string' ? edit : edit(newMachine));
    const tried = yield* trial.listing({ ...wanted, edits });
    if (!tried.ok) return { problem: tried.problem };
    const problem = tried.result.parts.at(-1)?.problem;
    if (problem !== undefined) return { problem, field };
    const before = standInsOf(proposal.cluster);
    proposal = tried.result.proposal;
    newMachine = standInsOf(proposal.cluster).find((one) => !before.includes(one));
  }
  const doubts = form.doubtsOf?.(typed, proposal) ?? [];
  return doubts.every(({ field }) => confirmed?.[field] === values[field])
    ? { edits }
    : { problem: message(messages.doubted), doubts };
}

function problemOf(field: EditField, text: string | undefined): Message | undefined {
  const { value, options, isRequired, takesNewName } = field;
  if (text === undefined && (value !== '' || !isRequired)) return undefined;
  if (options && !takesNewName && options.every((option) => option.value !== text))
    return message(messages.choose);
  if (text === '' && options?.some((option) => option.value === '')) return undefined;
  return text ? field.problemOf?.(text) : message(messages.empty);
}
