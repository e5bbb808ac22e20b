import { on } from '../../protocol/page-events';

const confirmMs = 1500;

/** Lets a button copy the command before it. Where copying is refused, the command stays selected. */
export function connectCopy(): void {
  on('click', '[data-copied]', (button) => {
    const { previousElementSibling: code, textContent: label } = button;
    const { copied = '' } = button.dataset;
    if (code === null) return;
    getSelection()?.selectAllChildren(code);
    // `navigator.clipboard` is refused in a sandboxed frame, such as the playground's.
    if (!document.execCommand('copy')) return;
    getSelection()?.removeAllRanges();
    if (label === copied) return;
    button.textContent = copied;
    setTimeout(() => button.textContent === copied && button.replaceChildren(label ?? ''), confirmMs);
  });
}
