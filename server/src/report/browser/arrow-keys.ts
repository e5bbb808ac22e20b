import { on } from '../../protocol/page-events';

/**
 * Makes the arrow keys, Home and End move the focus among the `part` elements of each `group`. Calls `onMove` after a
 * move.
 */
export function connectArrowKeys(group: string, part: string, onMove?: (part: HTMLElement) => void): void {
  const partsBeside = (one: Element) => [...(one.closest(group)?.querySelectorAll<HTMLElement>(part) ?? [])];
  on('keydown', `${group} ${part}`, (current, event) => {
    const parts = partsBeside(current);
    const at = parts.indexOf(current);
    const [before, after] = [parts.at(at - 1), parts[(at + 1) % parts.length]];
    const next = {
      ArrowLeft: before,
      ArrowUp: before,
      ArrowRight: after,
      ArrowDown: after,
      Home: parts[0],
      End: parts.at(-1),
    }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    next.focus();
    onMove?.(next);
  });
  // Keep only the focused element in the tab order, so that the group is a single tab stop.
  on('focusin', `${group} ${part}`, (current) => {
    for (const other of partsBeside(current)) if (other.tabIndex === 0) other.tabIndex = -1;
    current.tabIndex = 0;
  });
}
