/** Turns a text that the user typed in a flag, a form or a question into the value of a plan's key. */

import { parseAs } from '../schema/amount';
import { quantityText } from './edit';
import type { PlanEntry } from './entries';
import { planKeyAt } from './key-paths';

/**
 * Returns the entry that writes `typed` at `path`. A figure gets its standard spelling, such as `3 TB` for `3T`. One
 * that is invalid or ambiguous stays as typed, so that the plan's reader reports it. `impliedUnit` is the unit that a
 * form names beside its field. It completes a figure that is invalid without it.
 */
export function typedEntry(path: PlanEntry['path'], typed: string, impliedUnit = ''): PlanEntry {
  const type = planKeyAt(path)?.spec?.type;
  for (const text of [typed.trim(), typed.trim() + impliedUnit]) {
    const figure = type?.kind === 'quantity' ? parseAs(text, type) : undefined;
    // Beside an implied period, an amount is a one-time price only if it says so.
    if (type?.kind === 'quantity' && figure?.ok && figure.value.dimension === 'oneTimePrice')
      if (impliedUnit !== '' && parseAs(text + impliedUnit, type).ok) continue;
    if (figure?.ok) return { path, yaml: quantityText(figure.readings ? text : figure.spelling) };
  }
  return { path, yaml: quantityText(typed.trim()) };
}
