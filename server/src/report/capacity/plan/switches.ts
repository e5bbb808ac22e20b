/** Draws the buttons that choose what the purchase plan shows. They change no file. */

import type { PlanView } from '../../../protocol/what-if';
import type { View } from '../../links';
import { html, type Markup } from '../../markup';

/** Returns a button that sets one field of the `PlanView`. */
export function choiceButton(
  id: string,
  field: keyof PlanView,
  value: string,
  label: string | Markup,
  attributes: Markup,
): Markup {
  return html`<button type="button" id="${id}" data-choice="${field}" data-value="${value}" ${attributes}>${label}</button>`;
}

/** Returns a row of buttons of which one is pressed, or undefined if there is no choice. */
export function switchOf(
  { id }: View,
  field: keyof PlanView,
  title: string,
  choices: readonly (readonly [value: string, label: string])[],
  chosen: string | undefined,
): Markup | undefined {
  const buttons = choices.map(([value, label]) =>
    choiceButton(
      `${id}-${field}-${value}`,
      field,
      value,
      label,
      html`aria-pressed="${String(value === chosen)}"`,
    ),
  );
  return choices.length < 2
    ? undefined
    : html`<div class="switch" role="group" aria-label="${title}">${buttons}</div>`;
}
