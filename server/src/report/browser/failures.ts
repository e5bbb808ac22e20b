import { on, prepare } from '../../protocol/page-events';
import { connectArrowKeys } from './arrow-keys';

const gapPx = 6;

const chosenPart = '[data-fail][aria-expanded]';

/** Makes a click on a part of the drawing open a popup with the effect of its failure. An editor handles `live` drawings. */
export function connectFailures(): void {
  document.addEventListener('click', ({ target }) => {
    if (!(target instanceof Element) || target.closest('.popup')) return;
    const before = document.querySelector<HTMLElement>(chosenPart);
    const part = target.closest<HTMLElement>('.topology:not(.live) [data-fail]');
    if (before !== null) choose(before, false);
    if (part !== null && part !== before) choose(part, true);
  });
  on('keydown', '.topology', (drawing, { key }) => {
    const chosen = drawing.querySelector<HTMLElement>(chosenPart);
    if (key !== 'Escape' || chosen === null) return;
    chosen.focus();
    choose(chosen, false);
  });
  connectArrowKeys('.topology', '[data-fail]');
  prepare('.topology', (drawing) => {
    const parts = [...drawing.querySelectorAll('[data-fail]')];
    (parts.find((part) => part === document.activeElement) ?? parts[0])?.setAttribute('tabindex', '0');
  });
}

function choose(part: HTMLElement, isChosen: boolean): void {
  const drawing = part.closest<HTMLElement>('.topology');
  const popup = drawing?.querySelector<HTMLElement>('.popup');
  const title = popup?.querySelector('b');
  if (!drawing || !popup || !title) return;
  const { nodes, answer, fail = '' } = part.dataset;
  const falling = new Set(isChosen ? nodes?.split(' ') : []);
  for (const node of drawing.querySelectorAll<HTMLElement>('[data-node]'))
    node.classList.toggle('falls', falling.has(node.dataset.node ?? ''));
  drawing.classList.toggle('choosing', isChosen);
  popup.hidden = !isChosen;
  part.ariaExpanded = isChosen ? 'true' : null;
  if (!isChosen) return;
  title.textContent = (title.dataset.title ?? '').replace('{domain}', () => part.title);
  for (const [at, one] of popup.querySelectorAll('dl').entries()) one.hidden = at !== Number(answer);
  popup.querySelector('[data-simulate]')?.setAttribute('data-simulate', fail);
  place(popup, part, drawing);
}

/** Positions the popup above the part, so that the failed nodes stay visible, or below the part if there is no room. */
function place(popup: HTMLElement, part: HTMLElement, drawing: HTMLElement): void {
  const [at, frame] = [part.getBoundingClientRect(), drawing.getBoundingClientRect()];
  const above = at.top - popup.offsetHeight - gapPx;
  popup.style.top = `${(above < 0 ? at.bottom + gapPx : above) - frame.top}px`;
  popup.style.left = `${Math.max(0, Math.min(at.left - frame.left - 2 * gapPx, frame.width - popup.offsetWidth))}px`;
}
