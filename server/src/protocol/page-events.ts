/**
 * For the scripts in a page: the report's own, and those that an editor adds. An editor swaps parts of a page while it is
 * open, so they listen on the document and keep no element.
 */

/** Sent to the document once a newer answer stands in the page. */
export const swapEvent = 'swap';

/** Hears the events of all elements that match, also of those that come later. */
export function on<Type extends keyof DocumentEventMap>(
  type: Type,
  selector: string,
  hear: (element: HTMLElement, event: DocumentEventMap[Type]) => void,
): void {
  document.addEventListener(type, (event) => {
    const element = event.target instanceof Element ? event.target.closest<HTMLElement>(selector) : null;
    if (element !== null) hear(element, event);
  });
}

/** Prepares all elements that match, now and after each swap. A swap undoes what a script has changed. */
export function prepare(selector: string, each: (element: HTMLElement) => void): void {
  const all = () => {
    for (const element of document.querySelectorAll<HTMLElement>(selector)) each(element);
  };
  all();
  document.addEventListener(swapEvent, all);
}
