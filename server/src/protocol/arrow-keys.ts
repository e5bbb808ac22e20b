import { on } from './page-events';

/** Makes the arrow keys, Home and End move the focus among the items of each group. Calls `onMove` after a move. */
export function connectArrowKeys(
  groupSelector: string,
  itemSelector: string,
  onMove?: (item: HTMLElement) => void,
): void {
  const itemsInGroupOf = (one: Element) => [
    ...(one.closest(groupSelector)?.querySelectorAll<HTMLElement>(itemSelector) ?? []),
  ];
  on('keydown', `${groupSelector} ${itemSelector}`, (current, event) => {
    const items = itemsInGroupOf(current).filter((item) => item.getClientRects().length > 0);
    const index = items.indexOf(current);
    const [before, after] = [items.at(index - 1), items[(index + 1) % items.length]];
    const next = {
      ArrowLeft: before,
      ArrowUp: before,
      ArrowRight: after,
      ArrowDown: after,
      Home: items[0],
      End: items.at(-1),
    }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    next.focus();
    onMove?.(next);
  });
  // Keep only the focused element in the tab order, so that the group is a single tab stop.
  on('focusin', `${groupSelector} ${itemSelector}`, (current) => {
    for (const other of itemsInGroupOf(current)) if (other.tabIndex === 0) other.tabIndex = -1;
    current.tabIndex = 0;
  });
}
