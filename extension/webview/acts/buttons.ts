/** Runs inside the page: a button with `data-act` posts its action. */
import { type ActMessage, readAct } from './message';

export function connectActs(post: (message: ActMessage) => void): void {
  document.addEventListener('click', (event) => {
    const button = buttonOf(event);
    // By the second click of a double click, another button may have moved under the pointer.
    if (button === null || event.detail > 1) return;
    const { act = 'null', cluster } = button.dataset;
    const message = readAct({ action: JSON.parse(act), cluster });
    if (message !== undefined) post(message);
  });
  document.addEventListener('keydown', (event) => {
    if (event.repeat && event.key === 'Enter' && buttonOf(event) !== null) event.preventDefault();
  });
}

function buttonOf({ target }: Event): HTMLElement | null {
  return target instanceof Element ? target.closest<HTMLElement>('[data-act]') : null;
}
