/**
 * This module draws the assumptions of an answer as chips: buttons that ask for the real value. A saved page has no
 * chips.
 */

import { tr, translate } from '#core/base';
import type { RankedChips } from '#core/generate';
import type { Chip } from '#core/model';
import { actButton, type View } from '../links';
import { html, type Markup } from '../markup';

const messages = {
  assumed: tr('Assumed:'),
  confirm: tr('Confirm the zones by subnet'),
  answer: tr('Add to the plan…'),
};

/** The number of chips that fit in one row. */
const shownMost = 3;

/** Returns the row of an answer's most important chips, and the row of the rest for the collapsed assumptions section. */
export function chipRows(view: View): Record<'shown' | 'folded', Markup | undefined> {
  const { needed = [], turning = [], others = [] }: Partial<RankedChips> = view.chips ?? {};
  const all = [...needed, ...turning, ...others];
  return { shown: chipRow(all.slice(0, shownMost), view), folded: chipRow(all.slice(shownMost), view) };
}

function chipRow(chips: readonly Chip[], view: View): Markup | undefined {
  const buttons = chips.flatMap(
    ({ key, label, question, isGuess }) =>
      actButton(
        isGuess ? { kind: 'zones' } : { kind: 'ask', keys: [key] },
        html`<span title="${question}">${label} <span aria-hidden="true">✎</span></span>`,
        view,
        'assumed',
      ) ?? [],
  );
  const title = translate(messages.assumed, view.language);
  return buttons.length === 0
    ? undefined
    : html`<p class="acts assumptions" role="group" aria-label="${title}"><small>${title}</small>${buttons}</p>`;
}

/** Returns the button of a next step that asks for `keys` of the plan, or undefined if no chip covers any of them. */
export function askStepButton(keys: readonly string[], view: View): Markup | undefined {
  const chips = Object.values<readonly Chip[]>({ ...view.chips }).flat();
  const open = chips.filter(({ settles }) => settles.some((key) => keys.includes(key)));
  if (open.some(({ isGuess }) => isGuess))
    return actButton({ kind: 'zones' }, translate(messages.confirm, view.language), view);
  return open.length === 0
    ? undefined
    : actButton(
        { kind: 'ask', keys: open.map(({ key }) => key) },
        translate(messages.answer, view.language),
        view,
      );
}
