/**
 * Runs inside the report's page. A click on a part of the drawing, such as a zone or a machine, replaces the report.
 * This module keeps the scroll position and the focus across that replacement.
 */

/**
 * Records the screen position of a clicked part. Call the returned function after the report is replaced. It scrolls
 * the same part back under the pointer, and focuses it. The click that starts a simulation leads to the top of the page instead.
 */
export function holdScrollPosition(clicked: HTMLElement): () => void {
  // Each drawn part has its name in the attribute `data-fail`. Without it, the click was on a button that restores a
  // failed part. That button disappears, so the first remaining one gets the focus.
  const { fail } = clicked.dataset;
  const { top } = clicked.getBoundingClientRect();
  const drawing = clicked.closest('.topology');
  const occurrencesIn = (scope: Element | null | undefined) =>
    [...(scope?.querySelectorAll<HTMLElement>('[data-fail]') ?? [])].filter(
      ({ dataset }) => fail === undefined || dataset.fail === fail,
    );
  // A machine whose stores have different labels is drawn several times, so record which occurrence was clicked.
  const index = Math.max(0, occurrencesIn(drawing).indexOf(clicked));
  const wasSimulated = clicked.closest('.cluster:has(.simulation)') !== null;
  const sameKind = clicked.closest('.regions') ? '.regions' : '.topology:not(.regions)';
  return () => {
    const panel = document.querySelector('.cluster.open .panel.open');
    const isStart = !wasSimulated && Boolean(panel?.querySelector('.simulation'));
    if (isStart) scrollTo({ top: 0, behavior: 'instant' });
    const samePart = fail === undefined ? undefined : occurrencesIn(panel?.querySelector(sameKind))[index];
    const part = samePart ?? panel?.querySelector<HTMLElement>('[data-part-down]') ?? occurrencesIn(panel)[0];
    if (part === undefined) return;
    // A link that was mended goes back into its fold.
    if (samePart) part.closest('details.links')?.setAttribute('open', '');
    // Never take the focus away from the text editor.
    if (document.hasFocus()) part.focus({ preventScroll: true });
    if (samePart && !isStart)
      scrollBy({ top: samePart.getBoundingClientRect().top - top, behavior: 'instant' });
  };
}
