/** Runs inside the report's page. The server fills a costly fold, which has a `data-fold` element, only while it is open. */

import { swapEvent } from '../../../server/src/protocol/page-events';

/** Returns the open costly folds of a form, or without one those outside all forms. */
export function openFolds(form: Element | null): {
  readonly folds: string[];
  readonly lacksContent: boolean;
} {
  const contents = [
    ...document.querySelectorAll<HTMLElement>('[data-fold]:not(details:not([open]) *)'),
  ].filter((content) => content.closest('[data-inputs]') === form);
  return {
    folds: contents.map(({ dataset }) => dataset.fold ?? ''),
    lacksContent: contents.some((content) => !content.hasChildNodes()),
  };
}

/** Calls `listener` when a costly fold or a fold around it opens or closes, with the form around it. */
export function onFoldToggle(listener: (form: Element | null) => void): void {
  // The event `toggle` does not bubble.
  document.addEventListener(
    'toggle',
    ({ target }) => {
      if (target instanceof Element && target.querySelector('[data-fold]'))
        listener(target.closest('[data-inputs]'));
    },
    { capture: true },
  );
}

/** Tells the extension which folds the next report must fill. */
export function connectFolds(send: (open: ReturnType<typeof openFolds>) => void): void {
  onFoldToggle((form) => {
    if (form === null) send(openFolds(null));
  });
  // An answer may have been on its way when the fold was opened, or the fold may have become costly.
  document.addEventListener(swapEvent, () => {
    const open = openFolds(null);
    if (open.lacksContent) send(open);
  });
}
