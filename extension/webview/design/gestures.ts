/** Runs inside the report's page, and turns the gestures of the tab *Design* into edits: buttons, menus and drags. */

import { connectArrowKeys } from '../../../server/src/protocol/arrow-keys';
import { on } from '../../../server/src/protocol/page-events';

/** The distance in pixels from which a pressed pointer drags a machine, instead of selecting it. */
const dragThresholdPx = 6;

type OnEdit = (element: HTMLElement, edit: string, undoes: boolean) => void;

/** `onForm` opens the form that a button names. Its `opener` is that button, or the one that opened its menu. */
export function connectGestures(
  onEdit: OnEdit,
  onForm: (button: HTMLElement, opener: HTMLElement) => void,
): void {
  /** The button that opened the menu. */
  let opener: HTMLElement | undefined;
  connectArrowKeys('.shape', 'button');
  connectArrowKeys('.menu', 'button');
  on('click', '[data-menu]', (button) => {
    opener = button;
    openMenu(button);
  });
  on('click', '[data-edit], [data-form]', (button, { detail }) => {
    const menu = button.closest<HTMLElement>('.menu');
    menu?.hidePopover();
    if (menu) opener?.focus({ preventScroll: true });
    const edit = button.dataset.edit?.replace('{}', () => opener?.dataset.subject ?? '').trim();
    if (edit !== undefined) onEdit(button, edit, 'undoes' in button.dataset);
    // A double click on *Apply* must not apply twice.
    else if (detail <= 1) onForm(button, (menu && opener) ?? button);
  });
  on('keydown', '.menu', (menu, event) => {
    if (event.key !== 'Escape' && event.key !== 'Tab') return;
    event.preventDefault();
    menu.hidePopover();
    opener?.focus();
  });
  on('keydown', '[data-movable]', (part, { key, target, repeat }) => {
    // The delete key of a Mac sends Backspace. A held key must not remove one machine after another.
    if ((key === 'Delete' || key === 'Backspace') && target === part && !repeat)
      onEdit(part, `remove ${part.dataset.subject}`, false);
  });
  on('pointerdown', '[data-movable]', (part, event) => {
    // A finger scrolls the page, and moves a machine through its form.
    if (event.button === 0 && event.pointerType !== 'touch') drag(part, event, onEdit);
  });
}

/** Shows a button's menu below it, or above it if there is no room. */
function openMenu(button: HTMLElement): void {
  const menu = document.getElementById(button.dataset.menu ?? '');
  if (menu === null) return;
  menu.showPopover();
  const [{ left, top, bottom }, { width, height }] = [
    button.getBoundingClientRect(),
    menu.getBoundingClientRect(),
  ];
  menu.style.left = `${Math.max(4, Math.min(left, innerWidth - width - 20))}px`;
  menu.style.top = `${bottom + height + 8 < innerHeight ? bottom + 4 : Math.max(4, top - height - 4)}px`;
  menu.querySelector<HTMLElement>('button')?.focus({ preventScroll: true });
}

function zoneOf(element: Element | null): HTMLElement | undefined {
  return element?.closest<HTMLElement>('[data-place]') ?? undefined;
}

/** Lets a part follow the pointer until it is released. Over another zone, that makes the edit in `data-movable`. Escape cancels. */
function drag(part: HTMLElement, start: PointerEvent, onEdit: OnEdit): void {
  const listening = new AbortController();
  const { signal } = listening;
  let [isDragging, target] = [false, zoneOf(null)];
  const picture = part.closest('.shape');
  const end = () => {
    listening.abort();
    part.classList.remove('dragged');
    picture?.classList.remove('dragging');
    part.style.translate = '';
    target?.classList.remove('target');
  };
  const follow = ({ clientX, clientY, pageX, pageY }: PointerEvent) => {
    const [x, y] = [pageX - start.pageX, pageY - start.pageY];
    isDragging ||= Math.hypot(x, y) > dragThresholdPx;
    if (!isDragging) return;
    part.classList.add('dragged');
    picture?.classList.add('dragging');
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
