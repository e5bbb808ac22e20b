/** Runs inside the page of the report: carries the focus in the drawing from one page to the next. */

/** Stands for the list of the parts that are down. No path is spelled so. */
const inList = ',';

/** The path of the part that has the focus. Nothing while the reader works elsewhere, so that no page takes the focus from the text. */
export function focusedPart(): string | undefined {
  const active = document.activeElement;
  if (!document.hasFocus() || !(active instanceof HTMLElement)) return undefined;
  return active.dataset.partDown === undefined ? active.dataset.fail : inList;
}

/** Focuses that part in the open tab. For a list that is gone, it focuses the first part of the drawing. */
export function focusPart(path: string): void {
  const panel = document.querySelector('.cluster.open .panel.open');
  const parts = [...(panel?.querySelectorAll<HTMLElement>('[data-fail]') ?? [])];
  const chip = path === inList ? panel?.querySelector<HTMLElement>('[data-part-down]') : undefined;
  const target = chip ?? parts.find(({ dataset }) => dataset.fail === path) ?? parts[0];
  if (!chip) for (const part of parts) part.tabIndex = part === target ? 0 : -1;
  target?.focus({ preventScroll: true });
  target?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
}
