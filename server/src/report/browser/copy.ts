import { on } from '../../protocol/page-events';
import { unfilledFieldOf } from './names';

const confirmationMs = 1500;

/**
 * Connects the copy buttons. A click copies the button's `data-text` attribute, or else the command before the button.
 * The button then briefly shows the label in `data-copied`. If the browser refuses to copy, the command stays selected.
 */
export function connectCopy(): void {
  on('click', '[data-copied]', (button) => {
    const { textContent: label } = button;
    const { copied: copiedLabel = '', text } = button.dataset;
    const source = text === undefined ? button.previousElementSibling : button;
    if (source === null) return;
    // A command may contain a variable such as the cluster's name, which the user types into a field. Do not copy it
    // while that field is empty or invalid, because it would fail or act on another cluster.
    const unfilledField = unfilledFieldOf(source);
    unfilledField?.setAttribute('aria-invalid', 'true');
    if (unfilledField !== undefined) return unfilledField.focus();
    getSelection()?.selectAllChildren(source);
    const overrideClipboardText = (event: ClipboardEvent) => {
      if (text === undefined) return;
      event.clipboardData?.setData('text/plain', text);
      event.preventDefault();
    };
    document.addEventListener('copy', overrideClipboardText);
    // Use `execCommand`, because `navigator.clipboard` is refused in a sandboxed frame, such as the playground's.
    const isCopied = document.execCommand('copy');
    document.removeEventListener('copy', overrideClipboardText);
    if (!isCopied) return;
    getSelection()?.removeAllRanges();
    if (label === copiedLabel) return;
    button.textContent = copiedLabel;
    setTimeout(
      () => button.textContent === copiedLabel && button.replaceChildren(label ?? ''),
      confirmationMs,
    );
  });
}
