/**
 * Updates a live page, in which a form requests new results as the user types. A part is a `data-part` element: the
 * result, the status line or the controls. Each answer brings new versions of the parts, which are matched by id.
 */
import { morphChildren } from '../swap/morph';

/** The HTML last given to each part. Applying the same HTML again would undo what a script has drawn in the part. */
const appliedHtml = new WeakMap<Element, string>();

/**
 * Updates a part from its new version `fresh`. If `fresh` is `inert`, the old content stays and becomes inert too.
 * `isLatest` is true for the answer to the latest request.
 */
export function replacePart(fresh: Element, isLatest: boolean): void {
  const part = document.getElementById(fresh.id);
  if (part === null) return;
  if (isLatest) part.ariaBusy = null;
  // A busy part fades after a delay. An answer to an older request leaves the part busy but restarts that delay, so
  // that the part does not flicker while a slider is dragged.
  else for (const animation of part.getAnimations()) animation.currentTime = 0;
  part.inert = fresh.hasAttribute('inert');
  // The plan brings the whole answer for the files, and a shorter one would only flicker before it.
  if (fresh.querySelector('[data-origin=interim]') && part.querySelector('[data-origin=files]')) return;
  const { innerHTML } = fresh;
  if (part.inert || appliedHtml.get(part) === innerHTML) return;
  appliedHtml.set(part, innerHTML);
  const focusedId = part.contains(document.activeElement)
    ? document.activeElement?.closest('[id]')?.id
    : undefined;
  const focusedIndex = buttonsIn(part).findIndex((button) => button.matches(':focus'));
  // Update the children and keep the element itself, so that a screen reader announces a changed status.
  morphChildren(part, fresh);
  if (focusedId !== undefined && !part.contains(document.activeElement))
    document.getElementById(focusedId)?.focus({ preventScroll: true });
  // A button may have removed itself. The focus then goes to its neighbour, or else to the first button of the form.
  if (focusedIndex >= 0 && !part.contains(document.activeElement)) {
    const buttons = buttonsIn(part);
    const next = buttons[focusedIndex] ?? buttons.at(-1) ?? buttonsIn(part.parentElement ?? part)[0];
    next?.focus({ preventScroll: true });
  }
}

const buttonsIn = (element: Element) => [...element.querySelectorAll('button')];

/** Marks the parts whose figures are still pending. A busy part fades after a short delay. */
export function markBusy(form: Element, isBusy: boolean, isPlanOnly = false): void {
  const others = isPlanOnly ? '' : ', [data-part=result], [data-part=status]';
  for (const part of form.querySelectorAll(`[data-part=plan]${others}`))
    part.ariaBusy = isBusy ? 'true' : null;
}

/** Shows a sentence instead of an answer, and marks the displayed results as stale. */
export function showStatus(form: Element, text: string): void {
  for (const part of form.querySelectorAll<HTMLElement>('[data-part=result], [data-part=plan]'))
    part.inert = true;
  const status = form.querySelector('[data-part=status]');
  if (status === null) return;
  appliedHtml.delete(status);
  status.replaceChildren(Object.assign(document.createElement('span'), { textContent: text }));
}

/** Runs `change` and keeps the controls at their position on the screen, because the pointer may be on one of them. */
export function keepControlsInPlace(form: Element, change: () => void): void {
  const controls = form.querySelector('[data-part=controls]');
  const elementAbove = controls && form.querySelector('header');
  const rectBefore = controls?.matches(':hover, :focus-within')
    ? controls.getBoundingClientRect()
    : undefined;
  // Keep the height of the element above the controls. If it shrank while the page is scrolled to its top, scrolling
  // could not compensate.
  if (elementAbove instanceof HTMLElement)
    elementAbove.style.minHeight = rectBefore ? `${elementAbove.getBoundingClientRect().height}px` : '';
  change();
  if (controls && rectBefore)
    scrollBy({ top: controls.getBoundingClientRect().top - rectBefore.top, behavior: 'instant' });
}
