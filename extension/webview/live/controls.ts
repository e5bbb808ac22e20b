/** This module runs inside the page. It handles the controls of *What if*: sliders, − and + buttons, *Reset* and *Apply*. */
import { on } from '../../../server/src/protocol/page-events';
import type { Control, WhatIfAction } from '../../../server/src/protocol/what-if';
import { type Chosen, choose, controlPosition, isPresent } from './steps';

/** Stores the values that the user has chosen. They outlive the controls, which are redrawn from the files after an edit. */
export class Controls {
  /** The chosen values, by the id of the cluster. */
  private readonly chosen = new Map<string, Chosen>();

  constructor(onChange: (form: HTMLElement) => void) {
    const set = (element: HTMLElement, change: (chosen: Chosen) => Chosen) => {
      const form = element.closest<HTMLElement>('[data-inputs]');
      if (form === null || element.ariaDisabled === 'true') return;
      this.chosen.set(clusterOf(form), change(this.of(form)));
      onChange(form);
      this.show(form);
    };
    on('input', '[data-control] input', (slider) => {
      const control = controlOf(slider);
      const at = Number((slider as HTMLInputElement).value);
      set(slider, (chosen) => choose(control, chosen, at));
    });
    on('click', '[data-control] [data-step]', (button) => {
      const control = controlOf(button);
      set(button, (chosen) => {
        const { at, isSet } = controlPosition(control, chosen);
        return choose(control, chosen, isSet ? at + Number(button.dataset.step) : at);
      });
    });
    on('click', '[data-reset]', (button) => set(button, () => ({})));
  }

  /** Returns the chosen values of a form, in the format of `regionwise/whatIf`. */
  valuesOf(form: HTMLElement): Record<string, string> {
    return Object.fromEntries(
      Object.entries(this.of(form)).map(([name, { value }]) => [name, String(value)]),
    );
  }

  /** Shows the chosen values in the controls. A value that the files now have, as after *Apply*, is no longer a choice. */
  show(form: HTMLElement): void {
    const elements = [...form.querySelectorAll<HTMLElement>('[data-control]')];
    if (elements.length === 0) return;
    const controls = elements.map(controlOf);
    const open = Object.entries(this.of(form)).filter(([name, step]) =>
      controls.some((control) => control.name === name && !isPresent(control, step)),
    );
    const chosen = Object.fromEntries(open);
    this.chosen.set(clusterOf(form), chosen);
    for (const element of elements) showControl(element, chosen);
    const canApply = open.length > 0 && form.querySelector('[data-part][inert]') === null;
    const action: WhatIfAction = { kind: 'what-if', wanted: this.valuesOf(form) };
    form.querySelector('[data-reset]')?.setAttribute('aria-disabled', String(open.length === 0));
    const apply = form.querySelector('[data-apply]');
    apply?.setAttribute('aria-disabled', String(!canApply));
    if (canApply) apply?.setAttribute('data-act', JSON.stringify(action));
    else apply?.removeAttribute('data-act');
  }

  private of(form: HTMLElement): Chosen {
    return this.chosen.get(clusterOf(form)) ?? {};
  }
}

function showControl(element: HTMLElement, chosen: Chosen): void {
  const control = controlOf(element);
  const { steps, at, isSet, before } = controlPosition(control, chosen);
  const text = chosen[control.name]?.text;
  element.classList.toggle('moved', text !== undefined);
  element.classList.toggle('unset', control.present === null);
  const reading = element.querySelector('.reading');
  // Write only if the text differs, because a screen reader announces each change of an `output`.
  if (
    reading !== null &&
    reading.textContent !== (text === undefined ? control.shown : `${before} → ${text}`)
  ) {
    const old = Object.assign(document.createElement('s'), { textContent: `${before} → ` });
    reading.replaceChildren(...(text === undefined ? [control.shown] : [old, text]));
  }
  for (const button of element.querySelectorAll<HTMLElement>('[data-step]'))
    button.ariaDisabled = String(steps[isSet ? at + Number(button.dataset.step) : at] === undefined);
  const slider = element.querySelector('input');
  if (slider === null) return;
  const last = Math.max(1, steps.length - 1);
  const was = element.closest<HTMLElement>('[data-was]')?.dataset.was ?? '';
  Object.assign(slider, { max: String(last), value: String(at) });
  slider.ariaValueText =
    text === undefined
      ? control.presentText
      : was.replace('{text}', text).replace('{present}', control.presentText);
  slider.style.setProperty(
    '--from',
    String(steps.findIndex(({ value }) => value === control.present) / last),
  );
  slider.style.setProperty('--to', String(at / last));
}

function controlOf(element: HTMLElement): Control {
  return JSON.parse(element.closest<HTMLElement>('[data-control]')?.dataset.control ?? '');
}

function clusterOf(form: HTMLElement): string {
  return form.dataset.cluster ?? '';
}
