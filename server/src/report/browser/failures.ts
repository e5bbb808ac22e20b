import { connectArrowKeys } from './arrow-keys';

const gapPx = 6;

/** Opens the answer for the failure of one part alone next to the click. An editor makes a drawing `live`, and answers itself. */
export function connectFailures(drawing: HTMLElement): void {
  const popup = drawing.querySelector<HTMLElement>('.popup');
  const title = popup?.querySelector('b');
  if (!popup || !title) return;
  const parts = [...drawing.querySelectorAll<HTMLElement>('[data-fail]')];
  let chosen: HTMLElement | undefined;

  const choose = (part?: HTMLElement) => {
    chosen?.removeAttribute('aria-expanded');
    chosen = part === chosen ? undefined : part;
    const { nodes, answer, fail = '' } = chosen?.dataset ?? {};
    const falling = new Set(nodes?.split(' '));
    for (const node of drawing.querySelectorAll<HTMLElement>('[data-node]'))
      node.classList.toggle('falls', falling.has(node.dataset.node ?? ''));
    drawing.classList.toggle('choosing', chosen !== undefined);
    popup.hidden = chosen === undefined;
    if (chosen === undefined) return;
    chosen.ariaExpanded = 'true';
    const name = chosen.title;
    title.textContent = (title.dataset.title ?? '').replace('{domain}', () => name);
    for (const [at, one] of popup.querySelectorAll('dl').entries()) one.hidden = at !== Number(answer);
    popup.querySelector('[data-simulate]')?.setAttribute('data-simulate', fail);
    place(popup, chosen, drawing);
  };

  document.addEventListener('click', ({ target }) => {
    if (drawing.matches('.live') || (target instanceof Node && popup.contains(target))) return;
    const part = parts.find((one) => one === target);
    if (part !== undefined || chosen !== undefined) choose(part);
  });
  drawing.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape' || chosen === undefined) return;
    chosen.focus();
    choose();
  });
  connectArrowKeys(parts);
  parts[0]?.setAttribute('tabindex', '0');
}

/** Above the part, so that what fails stays in view; below it where the window ends. */
function place(popup: HTMLElement, part: HTMLElement, drawing: HTMLElement): void {
  const [at, frame] = [part.getBoundingClientRect(), drawing.getBoundingClientRect()];
  const above = at.top - popup.offsetHeight - gapPx;
  popup.style.top = `${(above < 0 ? at.bottom + gapPx : above) - frame.top}px`;
  popup.style.left = `${Math.max(0, Math.min(at.left - frame.left - 2 * gapPx, frame.width - popup.offsetWidth))}px`;
}
