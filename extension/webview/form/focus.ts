/** Runs inside the page of a form: gives the focus to the field that the form was opened for. */

export function connectFocus(): void {
  const id = document.querySelector<HTMLElement>('[data-focus]')?.dataset.focus;
  const field = id === undefined ? null : document.getElementById(id);
  // A group of buttons passes the focus on to one of them.
  const target = field?.querySelector<HTMLElement>(':checked') ?? field?.querySelector('input') ?? field;
  if (target === null) return;
  const focus = () => {
    target.focus({ preventScroll: true });
    target.scrollIntoView({ block: 'center' });
  };
  focus();
  // VS Code loads a page out of sight, where it cannot take the focus yet.
  if (!document.hasFocus()) window.addEventListener('focus', focus, { once: true });
}
