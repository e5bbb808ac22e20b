/** Runs inside the report's page, and turns the gestures of the tab *Design* into edits: buttons, menus and drags. */

import { connectArrowKeys } from '../../../server/src/protocol/arrow-keys';
import { on } from '../../../server/src/protocol/page-events';

/** The distance in pixels from which a pressed pointer drags a machine, instead of selecting it. */
const dragThresholdPx = 6;

type OnEdit = (element: HTMLElement, edit: string, undoes: boolean) => void;

export function connectGestures(onEdit: OnEdit): void {
  /** The button that opened the menu. */
  let opener: HTMLElement | undefined;
  connectArrowKeys('.shape', 'button');
  connectArrowKeys('.menu', 'button:not([hidden])');
  on('click', '[data-menu]', (button) => {
    opener = button;
    openMenu(button);
  });
  on('click', '[data-edit]', (button) => {
    const menu = button.closest<HTMLElement>('.menu');
    const edit = (button.dataset.edit ?? '').replace('{}', () => opener?.dataset.subject ?? '').trim();
    menu?.hidePopover();
    if (menu) opener?.focus({ preventScroll: true });
    onEdit(button, edit, 'undoes' in button.dataset);
  });
  on('keydown', '.menu', (menu, event) => {
    if (event.key !== 'Escape' && event.key !== 'Tab') return;
    event.preventDefault();
    menu.hidePopover();
    opener?.focus();
  });
  on('keydown', '[data-movable]', (part, { key }) => {
    if (key === 'Delete') onEdit(part, `remove ${part.dataset.subject}`, false);
  });
  on('pointerdown', '[data-movable]', (part, event) => {
    // A finger scrolls the page, and moves a machine through its menu.
    if (event.button === 0 && event.pointerType !== 'touch') drag(part, event, onEdit);
  });
}

/** Shows a button's menu below it, or above it if there is no room. A machine is not offered its own zone. */
function openMenu(button: HTMLElement): void {
  const menu = document.getElementById(button.dataset.menu ?? '');
  if (menu === null) return;
  for (const item of menu.querySelectorAll<HTMLElement>('[data-to]'))
    item.hidden = item.dataset.to === zoneOf(button)?.dataset.place;
  menu.showPopover();
  const [{ left, top, bottom }, { width, height }] = [
    button.getBoundingClientRect(),
    menu.getBoundingClientRect(),
  ];
  menu.style.left = `${Math.max(4, Math.min(left, innerWidth - width - 20))}px`;
  menu.style.top = `${bottom + height + 8 < innerHeight ? bottom + 4 : Math.max(4, top - height - 4)}px`;
  menu.querySelector<HTMLElement>('button:not([hidden])')?.focus({ preventScroll: true });
}

function zoneOf(element: Element | null): HTMLElement | undefined {
  return element?.closest<HTMLElement>('[data-place]') ?? undefined;
}

/** Lets a part follow the pointer until it is released. Over another zone, that makes the edit in `data-movable`. Escape cancels. */
function drag(part: HTMLElement, start: PointerEvent, onEdit: OnEdit): void {
  const listening = new AbortController();
  const { signal } = listening;
  let [isDragging, target] = [false, zoneOf(null)];
  const end = () => {
    listening.abort();
    part.classList.remove('dragged');
    part.style.translate = '';
    target?.classList.remove('target');
  };
  const follow = ({ clientX, clientY, pageX, pageY }: PointerEvent) => {
    const [x, y] = [pageX - start.pageX, pageY - start.pageY];
    isDragging ||= Math.hypot(x, y) > dragThresholdPx;
    if (!isDragging) return;
    part.classList.add('dragged');
    part.style.translate = `${x}px ${y}px`;
    target?.classList.remove('target');
    const zone = zoneOf(document.elementFromPoint(clientX, clientY));
    target = zone === zoneOf(part) ? undefined : zone;
    target?.classList.add('target');
  };
  const release = () => {
    end();
    if (target !== undefined)
      onEdit(part, `${part.dataset.movable} ${part.dataset.subject} ${target.dataset.place}`, false);
  };
  addEventListener('pointermove', follow, { signal });
  addEventListener('pointerup', release, { signal });
  addEventListener('pointercancel', end, { signal });
  addEventListener('keydown', ({ key }) => key === 'Escape' && end(), { signal });
}
