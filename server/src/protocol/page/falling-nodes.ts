/** Runs in a page, and previews a failure in a picture of the cluster. */

/**
 * Gives the class `falls` to the nodes with these numbers, and to each zone that has no others. Those that only a
 * simulation has failed get `rises`. Without numbers, the preview ends.
 */
export function markFallingNodes(drawing: Element, numbers: ReadonlySet<string> | undefined): void {
  const hidesFailures = numbers !== undefined && !drawing.hasAttribute('data-present');
  const mark = (part: Element, falls: boolean, isFailed: boolean) => {
    part.classList.toggle('falls', falls);
    part.classList.toggle('rises', hidesFailures && isFailed && !falls);
  };
  drawing.classList.toggle('choosing', numbers !== undefined);
  for (const node of drawing.querySelectorAll<HTMLElement>('[data-node]'))
    mark(node, numbers?.has(node.dataset.node ?? '') ?? false, node.dataset.state === 'failed');
  for (const card of drawing.querySelectorAll('.card'))
    mark(card, card.querySelector('[data-node]:not(.falls)') === null, card.matches('.lost'));
}
