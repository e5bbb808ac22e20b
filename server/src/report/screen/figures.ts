/** Draws the large figures of a first screen. */

import { statusMarks } from '#core/model';
import type { KeyFigure } from '#core/present';
import { actionButton, type View } from '../links';
import { html, type Markup, prose } from '../markup';

/** A longer value is set in smaller type, so that it stays within its box. */
const maxLargeLength = 11;
/** A value with a longer word gets that type too, so that the word does not break. */
const maxLargeWordLength = 9;

/** Returns the figures as a row of boxes, or undefined if there are none. A click on an assumption asks for the value. */
export function figureRow(figures: readonly KeyFigure<string>[], view: View): Markup | undefined {
  const box = ({ id, label, value, suffix, note, status, assumedKeys: keys }: KeyFigure<string>) => {
    // Colour is never the only sign of trouble.
    const mark =
      status === 'warning' || status === 'failed' ? html` <b>${statusMarks[status]}</b>` : undefined;
    const question =
      note && keys?.length
        ? actionButton(
            { kind: 'ask', keys },
            html`${prose(note)} <span aria-hidden="true">✎</span>`,
            view,
            'ask',
          )
        : undefined;
    const isLong =
      value.length + (suffix?.length ?? 0) / 2 > maxLargeLength ||
      value.split(/\s/).some((word) => word.length > maxLargeWordLength);
    return html`<div class="${status}" data-figure="${id}"><dt>${label}${mark}</dt><dd class="value${isLong ? ' long' : ''}">${prose(value)}${suffix && html` <small>${suffix}</small>`}</dd>${note && html`<dd>${question ?? prose(note)}</dd>`}</div>`;
  };
  return figures.length === 0 ? undefined : html`<dl class="tiles">${figures.map(box)}</dl>`;
}
