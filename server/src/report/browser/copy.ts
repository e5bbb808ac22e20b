import { on } from '../../protocol/page-events';
import { fieldLacking } from './names';

const confirmMs = 1500;

/** Makes a button copy its `data-text`, or else the command before it. If copying is refused, the command stays selected. */
export function connectCopy(): void {
  on('click', '[data-copied]', (button) => {
    const { textContent: label } = button;
    const { copied = '', text } = button.dataset;
    const source = text === undefined ? button.previousElementSibling : button;
    if (source === null) return;
    // Do not copy a command with an unfilled name, because it would fail or act on another cluster.
    const field = fieldLacking(source);
    field?.setAttribute('aria-invalid', 'true');
    if (field !== undefined) return field.focus();
    getSelection()?.selectAllChildren(source);
    const putText = (event: ClipboardEvent) => {
      if (text === undefined) return;
      event.clipboardData?.setData('text/plain', text);
      event.preventDefault();
    };
    document.addEventListener('copy', putText);
    // `navigator.clipboard` is refused in a sandboxed frame, such as the playground's.
    const isCopied = document.execCommand('copy');
    document.removeEventListener('copy', putText);
    if (!isCopied) return;
    getSelection()?.removeAllRanges();
    if (label === copied) return;
    button.textContent = copied;
    setTimeout(() => button.textContent === copied && button.replaceChildren(label ?? ''), confirmMs);
  });
}
