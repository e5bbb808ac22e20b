/** Makes `parts` one stop for Tab, in which the arrow keys, Home and End move the focus. `onMove` hears of each move. */
export function connectArrowKeys(parts: readonly HTMLElement[], onMove?: (part: HTMLElement) => void): void {
  for (const [at, part] of parts.entries()) {
    part.addEventListener('keydown', (event) => {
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
      for (const other of parts) other.tabIndex = other === next ? 0 : -1;
      next.focus();
      onMove?.(next);
    });
  }
}
