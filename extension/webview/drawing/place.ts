/** Runs inside the page of the report: keeps the reader's place in the drawing from a click to its answer. */

/**
 * Notes where a clicked part is now. The function that it returns brings the same part of the next answer to that height,
 * so that it stays under the pointer, and gives it the focus. After a click on a chip, the next chip gets the focus.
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
    // No page takes the focus from the text.
    if (document.hasFocus()) part.focus({ preventScroll: true });
    if (fail !== undefined) bringTo(part, top);
  };
}

/** Scrolls until a part is so far from the top of the window, and adds room where the page ends too early. */
function bringTo(part: HTMLElement, topPx: number): void {
  const [title, main] = [part.closest('.topology')?.previousElementSibling, part.closest('main')];
  if (!(title instanceof HTMLElement) || main === null) return;
  const top = scrollY + part.getBoundingClientRect().top - topPx;
  if (top < 0) title.style.paddingTop = `${(Number.parseFloat(title.style.paddingTop) || 0) - top}px`;
  else main.style.minHeight = `${top + innerHeight}px`;
  scrollTo({ top, behavior: 'instant' });
}
