/** Runs inside the page: a button with `data-act` posts its action. */
import { swapEvent } from '../../../server/src/protocol/page-events';
import { type ActMessage, readAct } from './message';

const chips = '.assumed';

export function connectActs(post: (message: ActMessage) => void): void {
  let chip: HTMLElement | undefined;
  document.addEventListener('click', (event) => {
    const button = buttonOf(event);
    chip = button?.matches(chips) ? button : undefined;
    // By the second click of a double click, another button may have moved under the pointer.
    if (button === null || event.detail > 1) return;
    const { act = 'null', cluster } = button.dataset;
    const message = readAct({ action: JSON.parse(act), cluster });
    if (message !== undefined) post(message);
  });
  // While its question is open, the page forgets which button had the focus.
  window.addEventListener('focus', () => {
    if (document.activeElement === document.body) chip?.focus({ preventScroll: true });
  });
  // An answered chip is gone, and the next one takes the focus. A fix never does: a second Enter would apply it.
  document.addEventListener(swapEvent, () => {
    if (chip?.isConnected !== false) return;
    chip = undefined;
    if (document.hasFocus() && document.activeElement === document.body)
      document
        .querySelector<HTMLElement>(`.cluster.open .panel.open ${chips}`)
        ?.focus({ preventScroll: true });
  });
  document.addEventListener('keydown', (event) => {
    if (event.repeat && event.key === 'Enter' && buttonOf(event) !== null) event.preventDefault();
  });
}

function buttonOf({ target }: Event): HTMLElement | null {
  return target instanceof Element ? target.closest<HTMLElement>('[data-act]') : null;
}
