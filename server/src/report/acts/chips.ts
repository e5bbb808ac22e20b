/** The assumptions of an answer as buttons that ask for them. A page that stands by itself has their sentences only. */

import { tr, translate } from '#core/base';
import type { RankedChips } from '#core/generate';
import type { Chip } from '#core/model';
import { actButton, type View } from '../links';
import { html, type Markup } from '../markup';

const messages = {
  needed: tr('For a firm answer:'),
  assumed: tr('Assumed:'),
  answer: tr('Add to the plan…'),
};

/** Chips that move only figures stay in view up to this many in all. */
const shownMost = 6;

/** The chips of an answer by where they stand: below its headline, below its notes, and in the fold of its assumptions. */
export function chipRows(view: View): Record<'first' | 'later' | 'folded', Markup | undefined> {
  const { needed = [], turning = [], others = [] }: Partial<RankedChips> = view.chips ?? {};
  const room = Math.max(0, shownMost - needed.length - turning.length);
  return {
    first: chipRow(needed, 'needed', view),
    later: chipRow([...turning, ...others.slice(0, room)], 'assumed', view),
    folded: chipRow(others.slice(room), 'assumed', view),
  };
}

function chipRow(chips: readonly Chip[], kind: 'needed' | 'assumed', view: View): Markup | undefined {
  const buttons = chips.flatMap(
    ({ key, label, question }) =>
      actButton(
        { kind: 'ask', keys: [key] },
        html`<span title="${question}">${label} <span aria-hidden="true">✎</span></span>`,
        view,
        'assumed',
      ) ?? [],
  );
  const title = translate(messages[kind], view.language);
  return buttons.length === 0
    ? undefined
    : html`<p class="acts assumptions ${kind}-chips" role="group" aria-label="${title}"><small>${title}</small>${buttons}</p>`;
}

/** The button of a next step that asks for `keys` of the plan. Undefined if no chip asks for any of them. */
export function askStepButton(keys: readonly string[], view: View): Markup | undefined {
  const chips = Object.values<readonly Chip[]>({ ...view.chips }).flat();
  const open = chips.filter(({ settles }) => settles.some((key) => keys.includes(key))).map(({ key }) => key);
  return open.length === 0
    ? undefined
    : actButton({ kind: 'ask', keys: open }, translate(messages.answer, view.language), view);
}
