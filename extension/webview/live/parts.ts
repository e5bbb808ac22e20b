/** Runs inside a live page: puts the `data-part` elements of an answer in the place of those with the same ids. */
import { morphChildren } from '../swap/morph';

/** What each part was last given. The same again would undo what a script has drawn into it. */
const given = new WeakMap<Element, string>();

/** A fresh part that is `inert` has no content: the one on show stays, marked as stale. `isLast`: no newer answer is to come. */
export function replacePart(fresh: Element, isLast: boolean): void {
  const part = document.getElementById(fresh.id);
  if (part === null) return;
  if (isLast) part.ariaBusy = null;
  // Each picture starts the wait before the fading anew, so the bars do not flicker during a drag.
  else for (const animation of part.getAnimations()) animation.currentTime = 0;
  part.inert = fresh.hasAttribute('inert');
  const { innerHTML } = fresh;
  if (part.inert || given.get(part) === innerHTML) return;
  given.set(part, innerHTML);
  const focused = part.contains(document.activeElement)
    ? document.activeElement?.closest('[id]')?.id
    : undefined;
  // The element itself stays, so that a screen reader announces a status.
  morphChildren(part, fresh);
  if (focused !== undefined && !part.contains(document.activeElement))
    document.getElementById(focused)?.focus({ preventScroll: true });
}

/** Marks the figures that are still to come. A busy part fades after a moment. */
export function markBusy(form: Element, isBusy: boolean): void {
  for (const part of form.querySelectorAll('[data-part=result], [data-part=status]'))
    part.ariaBusy = isBusy ? 'true' : null;
}

/** Shows a sentence in the place of an answer. The results on show are stale. */
export function showStatus(form: Element, text: string): void {
  for (const part of form.querySelectorAll<HTMLElement>('[data-part=result]')) part.inert = true;
  const status = form.querySelector('[data-part=status]');
  if (status === null) return;
  given.delete(status);
  status.replaceChildren(Object.assign(document.createElement('span'), { textContent: text }));
}

/** Makes a change and keeps the controls where they are on the screen, because the pointer may be on one. */
export function holdingStill(form: Element, change: () => void): void {
  const controls = form.querySelector('[data-part=controls]');
  const above = controls?.previousElementSibling;
  const before = controls?.matches(':hover, :focus-within') ? controls.getBoundingClientRect() : undefined;
  // At the top of the page, scrolling cannot make up for a part that shrinks.
  if (above instanceof HTMLElement)
    above.style.minHeight = before ? `${above.getBoundingClientRect().height}px` : '';
  change();
  if (controls && before)
    scrollBy({ top: controls.getBoundingClientRect().top - before.top, behavior: 'instant' });
}
