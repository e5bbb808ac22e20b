import { connectArrowKeys } from '../../protocol/arrow-keys';
import { on } from '../../protocol/page-events';

/** Lets the arrow keys move among the points of the plan's chart, and shows a point's label below the chart. */
export function connectChart(): void {
  connectArrowKeys('.use', '.point');
  const show = (point: HTMLElement, text: string | null) =>
    point
      .closest('.use')
      ?.querySelector('.pointed')
      ?.replaceChildren(...(text ? [text] : []));
  for (const type of ['focusin', 'pointerover'] as const)
    on(type, '.use .point', (point) => show(point, point.ariaLabel));
  for (const type of ['focusout', 'pointerout'] as const)
    on(type, '.use .point', (point) => show(point, null));
}
