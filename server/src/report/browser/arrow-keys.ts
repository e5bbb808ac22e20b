/** Makes the whole drawing one stop for Tab. */
export function setTabStop(parts: readonly SVGElement[], stop: SVGElement | undefined): void {
  for (const part of parts) part.setAttribute('tabindex', part === stop ? '0' : '-1');
}

/** Moves the focus from the part at `index` to the part that the key points to. */
export function moveInDrawing(event: KeyboardEvent, parts: readonly SVGElement[], index: number): void {
  const next = {
    ArrowLeft: parts[index - 1],
    ArrowUp: parts[index - 1],
    ArrowRight: parts[index + 1],
    ArrowDown: parts[index + 1],
    Home: parts[0],
    End: parts.at(-1),
  }[event.key];
  if (next === undefined) return;
  event.preventDefault();
  setTabStop(parts, next);
  next.focus();
}

/** Moves the focus to the next cell of the matrix. Tab still reaches every cell. */
export function moveInMatrix(event: KeyboardEvent): void {
  const cell =
    event.target instanceof Element ? event.target.closest<HTMLTableCellElement>('.matrix td') : null;
  if (cell === null) return;
  const next = {
    ArrowLeft: cell.previousElementSibling,
    ArrowRight: cell.nextElementSibling,
    ArrowUp: cell.parentElement?.previousElementSibling?.children[cell.cellIndex],
    ArrowDown: cell.parentElement?.nextElementSibling?.children[cell.cellIndex],
  }[event.key]?.querySelector('button');
  if (!next) return;
  event.preventDefault();
  next.focus();
}
