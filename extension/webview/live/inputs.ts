/**
 * Runs inside a live page: one with named controls in a `data-inputs` element. The page asks to be drawn for their values,
 * and takes the `data-part` elements of the answer by their ids. The controls stay, so nothing typed is lost. A part with
 * `data-part="result"` is stale and inert from the first keystroke until an answer to the last request has it, not inert.
 */
import type { InputsMessage, PageUpdate } from '../messages';

/** A text is sent when the typing pauses for so long. */
const settleMs = 500;

type Control = HTMLInputElement | HTMLSelectElement;

/** Asks for the first time at once, and again after each change, Enter, and the message `refresh` of the host. */
export function connectInputs(form: HTMLElement, send: (message: InputsMessage) => void): void {
  const inputs: Record<string, string> = {};
  let serial = 0;
  let timer: number | undefined;
  const ask = (afterMs: number) => {
    serial += 1;
    for (const part of document.querySelectorAll<HTMLElement>('[data-part=result]')) part.inert = true;
    showStatus(form.dataset.inputs ?? '');
    clearTimeout(timer);
    timer = window.setTimeout(() => send({ type: 'inputs', serial, inputs }), afterMs);
  };
  form.addEventListener('input', ({ target }) => {
    if (!isControl(target)) return;
    const isOff = target instanceof HTMLInputElement && target.type === 'checkbox' && !target.checked;
    inputs[target.name] = isOff ? '' : target.value;
    ask(target.type === 'text' ? settleMs : 0);
  });
  form.addEventListener('keydown', ({ key, isComposing }) => {
    if (key === 'Enter' && !isComposing) ask(0);
  });
  window.addEventListener('message', ({ data }: MessageEvent<PageUpdate | 'refresh' | null>) => {
    if (data === 'refresh') return ask(settleMs);
    if (data?.serial !== serial) return;
    if ('problem' in data) return showStatus(data.problem);
    // Only `main` is parsed: the security policy would report the style and the script around it.
    const template = document.createElement('template');
    template.innerHTML = data.html.slice(data.html.indexOf('<main'), data.html.lastIndexOf('</main>'));
    for (const part of template.content.querySelectorAll('[data-part]')) replacePart(part);
    for (const control of template.content.querySelectorAll('[data-inputs] [name]'))
      if (isControl(control)) updateControl(control, control.name in inputs);
  });
  ask(0);
}

/** The element itself stays, so that a screen reader announces a status. Open folds and the focus stay too. */
function replacePart(fresh: Element): void {
  const part = document.getElementById(fresh.id);
  if (part === null || fresh.hasAttribute('inert')) return;
  const open = [...part.querySelectorAll('details[open]')].map(({ id }) => id);
  const focused = part.contains(document.activeElement)
    ? document.activeElement?.closest('[id]')?.id
    : undefined;
  part.replaceChildren(...fresh.childNodes);
  part.inert = false;
  for (const id of open) document.getElementById(id)?.setAttribute('open', '');
  const again = focused === undefined ? null : document.getElementById(focused);
  (again?.querySelector('summary') ?? again)?.focus({ preventScroll: true });
}

/** A control that the reader has not changed follows the files. */
function updateControl(fresh: Control, isChanged: boolean): void {
  const control = document.getElementById(fresh.id);
  if (!isControl(control)) return;
  control.ariaInvalid = fresh.ariaInvalid;
  if (isChanged || control.outerHTML === fresh.outerHTML) return;
  const hasFocus = document.activeElement === control;
  control.replaceWith(fresh);
  if (hasFocus) fresh.focus();
}

function showStatus(text: string): void {
  const line = Object.assign(document.createElement('span'), { textContent: text });
  document.querySelector('[data-part=status]')?.replaceChildren(line);
}

function isControl(target: unknown): target is Control {
  return target instanceof HTMLInputElement || target instanceof HTMLSelectElement;
}
