/** Runs in a page, and previews a failure in a picture of the cluster. */

/** Marks the nodes with these numbers, and each zone that has no others. */
export function markFallingNodes(drawing: Element, numbers: ReadonlySet<string>): void {
  for (const node of drawing.querySelectorAll<HTMLElement>('[data-node]'))
    node.classList.toggle('falls', numbers.has(node.dataset.node ?? ''));
  for (const card of drawing.querySelectorAll('.card'))
    card.classList.toggle('falls', card.querySelector('[data-node]:not(.falls)') === null);
}
