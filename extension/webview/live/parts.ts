/** This module runs inside a live page. It updates the page's `data-part` elements from an answer, matching them by id. */
import { morphChildren } from '../swap/morph';

/** The HTML last given to each part. Applying the same HTML again would undo what a script has drawn in the part. */
const given = new WeakMap<Element, string>();

/**
 * Updates one part. If `fresh` is `inert`, the old content stays and is marked stale. `isLast` is true for the final
 * answer.
 */
export function replacePart(fresh: Element, isLast: boolean): void {
  const part = document.getElementById(fresh.id);
  if (part === null) return;
  if (isLast) part.ariaBusy = null;
  // Each answer restarts the delay before the part fades, so the bars do not flicker during a drag.
  else for (const animation of part.getAnimations()) animation.currentTime = 0;
  part.inert = fresh.hasAttribute('inert');
  const { innerHTML } = fresh;
  if (part.inert || given.get(part) === innerHTML) return;
  given.set(part, innerHTML);
  const focused = part.contains(document.activeElement)
    ? document.activeElement?.closest('[id]')?.id
    : undefined;
  // Keep the element itself, so that a screen reader announces a changed status.
  morphChildren(part, fresh);
  if (focused !== undefined && !part.contains(document.activeElement))
    document.getElementById(focused)?.focus({ preventScroll: true });
}

/** Marks the parts whose figures are still pending. A busy part fades after a short delay. */
export function markBusy(form: Element, isBusy: boolean): void {
  for (const part of form.querySelectorAll('[data-part=result], [data-part=status]'))
    part.ariaBusy = isBusy ? 'true' : null;
}

/** Shows a sentence instead of an answer, and marks the displayed results as stale. */
export function showStatus(form: Element, text: string): void {
  for (const part of form.querySelectorAll<HTMLElement>('[data-part=result]')) part.inert = true;
  const status = form.querySelector('[data-part=status]');
  if (status === null) return;
  given.delete(status);
  status.replaceChildren(Object.assign(document.createElement('span'), { textContent: text }));
}

/** Runs `change` and keeps the controls at their position on the screen, because the pointer may be on one of them. */
export function keepControlsInPlace(form: Element, change: () => void): void {
  const controls = form.querySelector('[data-part=controls]');
  const above = controls?.previousElementSibling;
  const before = controls?.matches(':hover, :focus-within') ? controls.getBoundingClientRect() : undefined;
  // Keep the height of the part above, because scrolling cannot compensate for shrinking at the top of the page.
  if (above instanceof HTMLElement)
    above.style.minHeight = before ? `${above.getBoundingClientRect().height}px` : '';
  change();
  if (controls && before)
    scrollBy({ top: controls.getBoundingClientRect().top - before.top, behavior: 'instant' });
}
