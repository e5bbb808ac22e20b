/** This module runs inside the report's page. It keeps the scroll position and the focus from a click until its answer. */

/**
 * Records the position of a clicked part. The returned function scrolls the same part in the next answer to that
 * position, so that it stays under the pointer, and focuses it. After a click on a chip, the next chip is focused.
 */
export function holdPlace(clicked: HTMLElement): () => void {
  const { fail } = clicked.dataset;
  const { top } = clicked.getBoundingClientRect();
  const drawing = clicked.closest('.topology');
  const alike = (scope: Element | null | undefined) =>
    [...(scope?.querySelectorAll<HTMLElement>('[data-fail]') ?? [])].filter(
      ({ dataset }) => fail === undefined || dataset.fail === fail,
    );
  // A machine whose stores have different labels is drawn in several places.
  const index = Math.max(0, alike(drawing).indexOf(clicked));
  return () => {
    const panel = document.querySelector('.cluster.open .panel.open');
    const chip = fail === undefined ? panel?.querySelector<HTMLElement>('[data-part-down]') : undefined;
    const part = chip ?? alike(panel)[index];
    if (part === undefined) return;
    // Never take the focus away from the text editor.
    if (document.hasFocus()) part.focus({ preventScroll: true });
    if (fail !== undefined) bringTo(part, top);
  };
}

/** Scrolls until a part is `topPx` below the top of the window, and adds padding if the page is too short for that. */
function bringTo(part: HTMLElement, topPx: number): void {
  const [title, main] = [part.closest('.topology')?.previousElementSibling, part.closest('main')];
  if (!(title instanceof HTMLElement) || main === null) return;
  const top = scrollY + part.getBoundingClientRect().top - topPx;
  if (top < 0) title.style.paddingTop = `${(Number.parseFloat(title.style.paddingTop) || 0) - top}px`;
  else main.style.minHeight = `${top + innerHeight}px`;
  scrollTo({ top, behavior: 'instant' });
}
