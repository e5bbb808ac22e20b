/** This module runs inside the page. It posts the action of a button with `data-act` to the host. */
import { swapEvent } from '../../../server/src/protocol/page-events';
import { type ActMessage, readAct } from './message';

const chips = '.assumed';

export function connectActs(post: (message: ActMessage) => void): void {
  let chip: HTMLElement | undefined;
  document.addEventListener('click', (event) => {
    const button = buttonOf(event);
    chip = button?.matches(chips) ? button : undefined;
    // Ignore the second click of a double click, because another button may have moved under the pointer.
    if (button === null || event.detail > 1) return;
    const { act = 'null', cluster } = button.dataset;
    const message = readAct({ action: JSON.parse(act), cluster });
    if (message !== undefined) post(message);
  });
  // Restore the chip's focus, which the page loses while the chip's question is open.
  window.addEventListener('focus', () => {
    if (document.activeElement === document.body) chip?.focus({ preventScroll: true });
  });
  // When an answered chip disappears, focus the next chip. Never focus the next fix, because a second Enter would
  // apply it.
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
