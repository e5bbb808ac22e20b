/**
 * Runs inside the report's page, and handles the controls of *What if*: sliders, − and + buttons, remedies, *Reset* and *Apply*.
 * Each cluster has one form of controls, and each control moves along a list of steps.
 */
import { on } from '../../../server/src/protocol/page-events';
import type { Control, WhatIfAction } from '../../../server/src/protocol/what-if';
import { type ChosenSteps, choose, controlPosition, isValueInFiles } from './steps';

/** Stores the values that the user has chosen. They outlive the controls, which are redrawn from the files after an edit. */
export class Controls {
  /** The chosen values, by the id of the cluster. */
  private readonly choicesByCluster = new Map<string, ChosenSteps>();
  /** The kind of the chosen remedy, by the id of the cluster. A remedy and single values exclude one another. */
  private readonly remedyByCluster = new Map<string, string | undefined>();

  constructor(onChange: (form: HTMLElement) => void) {
    const updateChoices = (element: HTMLElement, change: (chosen: ChosenSteps) => ChosenSteps) => {
      const form = element.closest<HTMLElement>('[data-inputs]');
      if (form === null || element.ariaDisabled === 'true') return;
      this.choicesByCluster.set(clusterOf(form), change(this.choicesOf(form)));
      this.remedyByCluster.set(
        clusterOf(form),
        element.ariaPressed === 'true' ? undefined : element.dataset.remedy,
      );
      onChange(form);
      this.show(form);
    };
    on('input', '[data-control] input', (slider) => {
      const control = controlOf(slider);
      const stepIndex = Number((slider as HTMLInputElement).value);
      updateChoices(slider, (chosen) => choose(control, chosen, stepIndex));
    });
    on('click', '[data-control] [data-step]', (button) => {
      const control = controlOf(button);
      updateChoices(button, (chosen) => {
        const { currentIndex, isSet } = controlPosition(control, chosen);
        // `currentIndex` is the index of the current step. If the control has no value yet, the first click chooses that step
        // without moving.
        return choose(control, chosen, isSet ? currentIndex + Number(button.dataset.step) : currentIndex);
      });
    });
    on('click', '[data-reset], [data-remedy]', (button) => updateChoices(button, () => ({})));
  }

  /** Returns the chosen values of a form, in the format of `regionwise/whatIf`. */
  valuesOf(form: HTMLElement): Record<string, string> {
    const remedy = this.remedyByCluster.get(clusterOf(form));
    if (remedy !== undefined) return { remedy };
    return Object.fromEntries(
      Object.entries(this.choicesOf(form)).map(([name, { value }]) => [name, String(value)]),
    );
  }

  /** Shows the chosen values in the controls. Drops a choice that equals the value in the files, as after *Apply*. */
  show(form: HTMLElement): void {
    const elements = [...form.querySelectorAll<HTMLElement>('[data-control]')];
    if (elements.length === 0) return;
    const controls = elements.map(controlOf);
    const pendingChoices = Object.entries(this.choicesOf(form)).filter(([name, step]) =>
      controls.some((control) => control.name === name && !isValueInFiles(control, step)),
    );
    const chosen = Object.fromEntries(pendingChoices);
    this.choicesByCluster.set(clusterOf(form), chosen);
    for (const element of elements) showControl(element, chosen);
    const cards = [...form.querySelectorAll<HTMLElement>('[data-remedy]')];
    const chosenCard = cards.find(
      ({ dataset }) => dataset.remedy === this.remedyByCluster.get(clusterOf(form)),
    );
    for (const card of cards) card.ariaPressed = String(card === chosenCard);
    // A remedy that has been applied is no longer on the page.
    this.remedyByCluster.set(clusterOf(form), chosenCard?.dataset.remedy);
    const isChanged = pendingChoices.length > 0 || chosenCard !== undefined;
    // The page marks an outdated result with the attribute `inert`. Such a result cannot be applied.
    const canApply = isChanged && form.querySelector('[data-part][inert]') === null;
    const action: WhatIfAction = { kind: 'what-if', wanted: this.valuesOf(form) };
    form.querySelector('[data-reset]')?.setAttribute('aria-disabled', String(!isChanged));
    const apply = form.querySelector('[data-apply]');
    apply?.setAttribute('aria-disabled', String(!canApply));
    if (canApply) apply?.setAttribute('data-act', JSON.stringify(action));
    else apply?.removeAttribute('data-act');
  }

  private choicesOf(form: HTMLElement): ChosenSteps {
    return this.choicesByCluster.get(clusterOf(form)) ?? {};
  }
}

function showControl(element: HTMLElement, chosen: ChosenSteps): void {
  const control = controlOf(element);
  const { steps, currentIndex, isSet, oldValueText } = controlPosition(control, chosen);
  const chosenText = chosen[control.name]?.text;
  element.classList.toggle('moved', chosenText !== undefined);
  // `present` is the value in the files. It is null if they give no value, or several.
  element.classList.toggle('unset', control.present === null);
  const valueLabel = element.querySelector('.reading');
  // A moved control reads “old → new”. Write only if the text differs, because a screen reader announces each change
  // of an `output` element.
  if (
    valueLabel !== null &&
    valueLabel.textContent !== (chosenText === undefined ? control.shown : `${oldValueText} → ${chosenText}`)
  ) {
    const struckOldValue = Object.assign(document.createElement('s'), { textContent: `${oldValueText} → ` });
    valueLabel.replaceChildren(
      ...(chosenText === undefined ? [control.shown] : [struckOldValue, chosenText]),
    );
  }
  // Disable a − or + button that would move beyond the first or last step.
  for (const button of element.querySelectorAll<HTMLElement>('[data-step]'))
    button.ariaDisabled = String(
      steps[isSet ? currentIndex + Number(button.dataset.step) : currentIndex] === undefined,
    );
  const slider = element.querySelector('input');
  if (slider === null) return;
  const lastIndex = Math.max(1, steps.length - 1);
  // The translated template with which a screen reader announces a moved slider.
  const announcement = element.closest<HTMLElement>('[data-was]')?.dataset.was ?? '';
  Object.assign(slider, { max: String(lastIndex), value: String(currentIndex) });
  slider.ariaValueText =
    chosenText === undefined
      ? control.presentText
      : announcement.replace('{text}', chosenText).replace('{present}', control.presentText);
  // `--from` and `--to` give the style sheet the positions of the old and the new value, as fractions of the slider.
  slider.style.setProperty(
    '--from',
    String(steps.findIndex(({ value }) => value === control.present) / lastIndex),
  );
  slider.style.setProperty('--to', String(currentIndex / lastIndex));
}

function controlOf(element: HTMLElement): Control {
  return JSON.parse(element.closest<HTMLElement>('[data-control]')?.dataset.control ?? '');
}

function clusterOf(form: HTMLElement): string {
  return form.dataset.cluster ?? '';
}
