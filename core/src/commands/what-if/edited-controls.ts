/** The edits of a proposal are made after the values of its controls. This module shows their effect in those controls. */

import { type Language, render, tr, translate } from '../../base/messages/message';
import { parseEdit } from '../../generate/reshape/cluster-edit';
import { nodeKeys, type Wanted, workloadKeys } from '../../generate/what-if/control-definition';
import { controlFor } from '../../generate/what-if/control-for';
import type { WhatIfControl } from '../../generate/what-if/controls';
import type { Proposal } from '../../workspace/proposal/proposal';

const overridden = tr('An edit of the proposal sets this value. Take that edit back to try another.');

/** Returns the controls with the proposal's values. A control is disabled if an edit would override each of its steps. */
export function editedControls(
  controls: readonly WhatIfControl[],
  wanted: Wanted,
  proposal: Proposal,
  language: Language,
): readonly WhatIfControl[] {
  if (!wanted.edits?.length) return controls;
  const counted = wanted.edits
    .map((text) => parseEdit(text))
    .flatMap((edit) =>
      edit.ok && edit.result.kind === 'replace' && edit.result.count ? edit.result.machines : [],
    );
  return controls.map((control) => {
    const { key } = control;
    if (workloadKeys.some((one) => one === key)) return control;
    const isCount = nodeKeys.some((one) => one === key);
    const after = controlFor(proposal, key);
    const value = after === undefined && isCount ? 0 : after?.present;
    const chosen = wanted[key];
    // The texts are compared, because the files store a rounded value.
    const print = (amount: number) => (after ? render(after.print(amount), language) : String(amount));
    const editedText =
      value === undefined ? after?.presentText && render(after.presentText, language) : print(value);
    if (!editedText || editedText === (chosen === undefined ? control.presentText : print(chosen)))
      return control;
    const isOverridden =
      wanted.remedy === undefined && (isCount ? counted.includes(key) : value !== undefined);
    return {
      ...control,
      editedText,
      ...(isOverridden && { steps: [], refusal: translate(overridden, language) }),
    };
  });
}
