/**
 * This script lets the user click a part of a cluster's drawing, such as a zone or a store, to see what its failure
 * does. A clickable part has `data-fail` (its failure domain), `data-nodes` (the nodes that fail with it) and
 * `data-answer` (the index of its text in the popup).
 */

import { connectArrowKeys } from '../../protocol/arrow-keys';
import { markFallingNodes } from '../../protocol/page/falling-nodes';
import { on, prepare } from '../../protocol/page-events';

/** The distance between a part and its popup. */
const gapPx = 6;

const chosenPartSelector = '[data-fail][aria-expanded]';

/**
 * Makes a click on a part open the popup. Drawings with the class `live` are skipped, because an editor handles their
 * clicks.
 */
export function connectFailures(): void {
  document.addEventListener('click', ({ target }) => {
    if (!(target instanceof Element) || target.closest('.popup')) return;
    const previousPart = document.querySelector<HTMLElement>(chosenPartSelector);
    const part = target.closest<HTMLElement>('.topology:not(.live) [data-fail]');
    if (previousPart !== null) setChosen(previousPart, false);
    if (part !== null && part !== previousPart) setChosen(part, true);
  });
  on('keydown', '.topology', (drawing, { key }) => {
    const chosen = drawing.querySelector<HTMLElement>(chosenPartSelector);
    if (key !== 'Escape' || chosen === null) return;
    chosen.focus();
    setChosen(chosen, false);
  });
  connectArrowKeys('.topology', ':is([data-fail], summary)');
  // Make one part of each drawing reachable with the Tab key.
  prepare('.topology', (drawing) => {
    const parts = [...drawing.querySelectorAll('[data-fail]')];
    (parts.find((part) => part === document.activeElement) ?? parts[0])?.setAttribute('tabindex', '0');
  });
}

/** Highlights the nodes that fail with a part and opens its popup, or undoes both if `isChosen` is false. */
function setChosen(part: HTMLElement, isChosen: boolean): void {
  const drawing = part.closest<HTMLElement>('.topology');
  const popup = drawing?.querySelector<HTMLElement>('.popup');
  const title = popup?.querySelector('b');
  if (!drawing || !popup || !title) return;
  const { nodes, answer: answerIndex, fail: domain = '' } = part.dataset;
  markFallingNodes(drawing, isChosen ? new Set(nodes?.split(' ')) : undefined);
  popup.hidden = !isChosen;
  part.ariaExpanded = isChosen ? 'true' : null;
  if (!isChosen) return;
  title.textContent = (title.dataset.title ?? '').replace('{domain}', () => part.title.split('\n', 1).join());
  for (const [index, answerElement] of popup.querySelectorAll('dl').entries())
    answerElement.hidden = index !== Number(answerIndex);
  popup.querySelector('[data-simulate]')?.setAttribute('data-simulate', domain);
  positionPopup(popup, part, drawing);
}

/** Positions the popup above the part, so that the failed nodes stay visible, or below the part if there is no room. */
function positionPopup(popup: HTMLElement, part: HTMLElement, drawing: HTMLElement): void {
  const [partBox, drawingBox] = [part.getBoundingClientRect(), drawing.getBoundingClientRect()];
  const topIfAbove = partBox.top - popup.offsetHeight - gapPx;
  popup.style.top = `${(topIfAbove < 0 ? partBox.bottom + gapPx : topIfAbove) - drawingBox.top}px`;
  popup.style.left = `${Math.max(0, Math.min(partBox.left - drawingBox.left - 2 * gapPx, drawingBox.width - popup.offsetWidth))}px`;
}
