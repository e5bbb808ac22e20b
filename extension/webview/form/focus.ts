/** Runs inside the page of a form. It focuses the field that the form was opened for, whose id is in `data-focus`. */

export function connectFocus(): void {
  const id = document.querySelector<HTMLElement>('[data-focus]')?.dataset.focus;
  const field = id === undefined ? null : document.getElementById(id);
  // For a group of radio buttons, focus one of its buttons.
  const target = field?.querySelector<HTMLElement>(':checked') ?? field?.querySelector('input') ?? field;
  if (target === null) return;
  const focus = () => {
    target.focus({ preventScroll: true });
    target.scrollIntoView({ block: 'center' });
  };
  focus();
  // VS Code loads a page while it is hidden, so the page may not be able to take the focus yet.
  if (!document.hasFocus()) window.addEventListener('focus', focus, { once: true });
}
