const confirmMs = 1500;

/** Lets a button copy the command before it. Where copying is refused, the command stays selected. */
export function connectCopy(button: HTMLElement): void {
  const code = button.previousElementSibling;
  const label = button.textContent;
  if (code === null) return;
  button.addEventListener('click', () => {
    getSelection()?.selectAllChildren(code);
    // `navigator.clipboard` is refused in a sandboxed frame, such as the playground's.
    if (!document.execCommand('copy')) return;
    getSelection()?.removeAllRanges();
    button.textContent = button.dataset.copied ?? '';
    setTimeout(() => button.replaceChildren(label ?? ''), confirmMs);
  });
}
