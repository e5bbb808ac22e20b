/**
 * Event helpers for all scripts that run in a report page, including the scripts that an editor adds. An editor can
 * replace ("swap") parts of an open page, so scripts listen on the document and keep no references to elements.
 */

/** The event that the document receives after parts of the page have been replaced. */
export const swapEvent = 'swap';

/** Listens for an event on all elements that match the selector, including elements that are added later. */
export function on<Type extends keyof DocumentEventMap>(
  type: Type,
  selector: string,
  listener: (element: HTMLElement, event: DocumentEventMap[Type]) => void,
): void {
  document.addEventListener(type, (event) => {
    const element = event.target instanceof Element ? event.target.closest<HTMLElement>(selector) : null;
    if (element !== null) listener(element, event);
  });
}

/** Calls `setUp` for all matching elements, now and after every swap, because a swap discards a script's changes. */
export function prepare(selector: string, setUp: (element: HTMLElement) => void): void {
  const setUpAll = () => {
    for (const element of document.querySelectorAll<HTMLElement>(selector)) setUp(element);
  };
  setUpAll();
  document.addEventListener(swapEvent, setUpAll);
}
