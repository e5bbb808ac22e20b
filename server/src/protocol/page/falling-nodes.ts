/** Runs in a page, and previews a failure in a picture of the cluster. */

/**
 * Gives the class `falls` to the nodes with these numbers, and to each zone that has no others. Those that only a
 * simulation has failed get `rises`. Without numbers, the preview ends.
 */
export function markFallingNodes(drawing: Element, numbers: ReadonlySet<string> | undefined): void {
  const hidesFailures = numbers !== undefined && !drawing.hasAttribute('data-present');
  const mark = (part: Element, falls: boolean, isFailed: boolean) => {
    // A part that looks right already gets no class, which spares the browser from restyling it.
    part.classList.toggle('falls', falls && !(hidesFailures && isFailed));
    part.classList.toggle('rises', hidesFailures && isFailed && !falls);
  };
  drawing.classList.toggle('choosing', numbers !== undefined);
  const nodesIn = (scope: Element) => [...scope.querySelectorAll<HTMLElement>('[data-node]')];
  const isChosen = ({ dataset }: HTMLElement) => numbers?.has(dataset.node ?? '') ?? false;
  for (const node of nodesIn(drawing)) mark(node, isChosen(node), node.dataset.state === 'failed');
  for (const card of drawing.querySelectorAll('.card'))
    mark(card, nodesIn(card).every(isChosen), card.matches('.lost'));
}
