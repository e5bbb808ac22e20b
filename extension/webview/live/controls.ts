/**
 * Runs inside the report's page, and handles the controls of *What if*: sliders, − and + buttons, remedies, *Reset* and *Apply*.
 * Each cluster has one form of controls, and each control moves along a list of steps. The tab *Design* adds its
 * edits to the same proposal.
 */
import { on } from '../../../server/src/protocol/page-events';
import { type Control, proposalActionKinds, type WhatIfAction } from '../../../server/src/protocol/what-if';
import { withEdit } from '../design/edit-list';
import { connectGestures } from '../design/gestures';
import { morphChildren } from '../swap/morph';
import { type ChosenSteps, choose, controlPosition, isValueInFiles, moved } from './steps';

/** What the user points at. Its element is replaced with each answer, so it is known by its name. */
export interface Target {
  readonly control: string | undefined;
  /** The direction of a − or + button: −1 or 1. */
  readonly direction: number | undefined;
  readonly remedy: string | undefined;
}

export function targetOf(element: HTMLElement): Target {
  const { remedy, step } = element.dataset;
  const control = element.closest('[data-control]') === null ? undefined : controlOf(element).name;
  return { control, direction: step === undefined ? undefined : Number(step), remedy };
}

/** Stores the values that the user has chosen. They outlive the controls, which are redrawn from the files after an edit. */
export class Controls {
  /** The chosen values, by the id of the cluster. */
  private readonly choicesByCluster = new Map<string, ChosenSteps>();
  /** The kind of the chosen remedy, by the id of the cluster. A remedy and single values exclude one another. */
  private readonly remedyByCluster = new Map<string, string | undefined>();

  /** The edits of the tab *Design*, by the id of the cluster. */
  private readonly editsByCluster = new Map<string, readonly string[]>();

  constructor(onChange: (form: HTMLElement) => void) {
    const update = (element: HTMLElement, change: (cluster: string) => void) => {
      const form = element.closest<HTMLElement>('[data-inputs]');
      if (form === null || element.ariaDisabled === 'true') return;
      change(clusterOf(form));
      onChange(form);
      this.show(form);
    };
    const updateChoices = (element: HTMLElement, change: (chosen: ChosenSteps) => ChosenSteps) =>
      update(element, (cluster) => {
        this.choicesByCluster.set(cluster, change(this.choicesByCluster.get(cluster) ?? {}));
        this.remedyByCluster.set(
          cluster,
          element.ariaPressed === 'true' ? undefined : element.dataset.remedy,
        );
      });
    on('input', '[data-control] input', (slider) => {
      const control = controlOf(slider);
      const stepIndex = Number((slider as HTMLInputElement).value);
      updateChoices(slider, (chosen) => choose(control, chosen, stepIndex));
    });
    on('click', '[data-control] [data-step]', (button) => {
      const control = controlOf(button);
      updateChoices(button, (chosen) => moved(control, chosen, Number(button.dataset.step)));
    });
    on('click', '[data-remedy]', (button) => updateChoices(button, () => ({})));
    // A saving was tried on the files alone, so it replaces the whole proposal. A second click takes it back.
    on('click', '[data-saving]', (card) =>
      update(card, (cluster) => {
        this.forget(cluster);
        if (card.ariaPressed !== 'true')
          this.editsByCluster.set(cluster, card.dataset.saving?.split(';') ?? []);
      }),
    );
    on('click', '[data-reset]', (button) => update(button, (cluster) => this.forget(cluster)));
    on('click', '[data-drop]', (chip) => {
      // Until the next answer, the other chips have the indexes of the old list.
      if (chip.closest('[data-inputs]')?.querySelector('[data-part=status][aria-busy=true]')) return;
      update(chip, (cluster) => this.drop(cluster, chip.dataset.drop ?? ''));
    });
    connectGestures((element, edit, undoes) =>
      update(element, (cluster) =>
        this.editsByCluster.set(cluster, withEdit(this.editsByCluster.get(cluster) ?? [], edit, undoes)),
      ),
    );
  }

  /** Discards the whole proposal for a cluster. */
  forget(cluster: string): void {
    for (const byCluster of [this.choicesByCluster, this.remedyByCluster, this.editsByCluster])
      byCluster.delete(cluster);
  }

  /** Takes back one part of a proposal: `remedy`, the control with that name, or the edit with that index. */
  private drop(cluster: string, key: string): void {
    const { [key]: _, ...others } = this.choicesByCluster.get(cluster) ?? {};
    this.choicesByCluster.set(cluster, others);
    if (key === 'remedy') this.remedyByCluster.delete(cluster);
    this.editsByCluster.set(
      cluster,
      this.editsByCluster.get(cluster)?.filter((_, index) => String(index) !== key) ?? [],
    );
  }

  /** Returns the chosen values of a form, in the format of `regionwise/whatIf`. */
  valuesOf(form: HTMLElement): Record<string, string> {
    return this.valuesWith(form, this.choicesOf(form), this.remedyByCluster.get(clusterOf(form)));
  }

  /**
   * Returns the values that the next gestures would give, the most likely first. `target` is the control or the remedy that
   * has the pointer or the focus. The neighbours of a control come before the previews of the remedies.
   */
  nextValues(form: HTMLElement, target: Target): Record<string, string>[] {
    const control = [...form.querySelectorAll<HTMLElement>('[data-control]')]
      .map(controlOf)
      .find(({ name }) => name === target.control);
    const direction = target.direction ?? 1;
    const neighbours =
      control === undefined
        ? []
        : [direction, -direction, 2 * direction].map((steps) =>
            this.valuesWith(form, moved(control, this.choicesOf(form), steps)),
          );
    const remedies = [...form.querySelectorAll<HTMLElement>('[data-remedy]')].map(
      ({ dataset }) => dataset.remedy,
    );
    const previews = [...new Set([target.remedy, ...remedies])].flatMap((remedy) =>
      remedy === undefined ? [] : [this.valuesWith(form, {}, remedy)],
    );
    return [...neighbours, ...previews];
  }

  private valuesWith(form: HTMLElement, chosen: ChosenSteps, remedy?: string): Record<string, string> {
    const edits = this.editsByCluster.get(clusterOf(form))?.join('\n');
    const values = Object.entries(chosen).map(([name, { value }]) => [name, String(value)]);
    return { ...(remedy === undefined ? Object.fromEntries(values) : { remedy }), ...(edits && { edits }) };
  }

  /** Shows the proposal in a form's controls, and gives its buttons their actions. */
  show(form: HTMLElement): void {
    this.showChoices(form);
    const wanted = this.valuesOf(form);
    for (const card of form.querySelectorAll<HTMLElement>('[data-saving]'))
      card.ariaPressed = String(card.dataset.saving === this.editsByCluster.get(clusterOf(form))?.join(';'));
    const isChanged = Object.keys(wanted).length > 0;
    // The page marks an outdated result with the attribute `inert`. Such a result cannot be applied.
    const isCurrent = form.querySelector('[data-part][inert]') === null;
    form.querySelector('[data-reset]')?.setAttribute('aria-disabled', String(!isChanged));
    for (const button of form.querySelectorAll<HTMLElement>('[data-apply]')) {
      const kind = proposalActionKinds.find((one) => one === button.dataset.apply) ?? 'what-if';
      // A page can also show today's cluster alone, or with its alternatives.
      const isUsable = isCurrent && (isChanged || kind === 'page');
      const action: WhatIfAction = { kind, wanted };
      button.ariaDisabled = String(!isUsable);
      if (isUsable) button.dataset.act = JSON.stringify(action);
      else delete button.dataset.act;
    }
  }

  /** Shows the chosen values in the controls. Drops a choice that equals the value in the files, as after *Apply*. */
  private showChoices(form: HTMLElement): void {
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
  if (valueLabel !== null)
    showReading(valueLabel, chosenText ?? control.shown, chosenText === undefined ? undefined : oldValueText);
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

/**
 * Shows the value of a control, as “old → new” if it was moved. Only what differs is written: a screen reader announces
 * each change of an `output` element, and a new element takes the browser several milliseconds to lay out.
 */
function showReading(label: Element, text: string, oldText: string | undefined): void {
  const fresh = document.createElement('output');
  if (oldText !== undefined)
    fresh.append(Object.assign(document.createElement('s'), { textContent: `${oldText} → ` }));
  fresh.append(text);
  if (fresh.textContent !== label.textContent) morphChildren(label, fresh);
}

function controlOf(element: HTMLElement): Control {
  return JSON.parse(element.closest<HTMLElement>('[data-control]')?.dataset.control ?? '');
}

function clusterOf(form: HTMLElement): string {
  return form.dataset.cluster ?? '';
}
