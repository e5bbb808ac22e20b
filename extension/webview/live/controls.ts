/**
 * Runs inside the report's page, and handles the controls of *What if*: sliders, − and + buttons, remedies, *Reset* and *Apply*.
 * Each cluster has one form of controls, and each control moves along a list of steps. The tab *Design* adds its
 * edits to the same proposal.
 */

import { emptyDraft, isEmpty, type ProposalDraft, valuesOf } from '../../../server/src/protocol/draft';
import { on, swapEvent } from '../../../server/src/protocol/page-events';
import {
  type Control,
  proposalActionKinds,
  type WantedValues,
  type WhatIfAction,
} from '../../../server/src/protocol/what-if';
import { withEdit } from '../design/edit-list';
import { EditForms } from '../design/forms';
import { connectGestures } from '../design/gestures';
import { morphChildren } from '../swap/morph';
import {
  amended,
  emptyHistory,
  finished,
  type Histories,
  type History,
  presentOf,
  pushed,
  stepped,
} from './history';
import { type ChosenSteps, choose, controlPosition, isValueInFiles, moved } from './steps';

/** What the user points at. Its element is replaced with each answer, so it is known by its name. */
export interface PointerTarget {
  readonly control: string | undefined;
  /** The direction of a − or + button: −1 or 1. */
  readonly direction: number | undefined;
  readonly remedy: string | undefined;
}

export function targetOf(element: HTMLElement): PointerTarget {
  const { remedy, step } = element.dataset;
  const control = element.closest('[data-control]') === null ? undefined : controlOf(element).name;
  return { control, direction: step === undefined ? undefined : Number(step), remedy };
}

/** Stores the values that the user has chosen. They outlive the controls, which are redrawn from the files after an edit. */
export class Controls {
  /** The proposal with its earlier drafts, by the id of the cluster. */
  private histories = new Map<string, History>();
  /** The slider that is being dragged. A whole drag is one step of the history. */
  private draggedSlider: HTMLElement | undefined;
  /** The forms that have shown remedies. A new page gets them after its proposal. */
  private readonly formsWithRemedies = new Set<string>();
  readonly editForms: EditForms;

  constructor(
    onChange: (form: HTMLElement) => void,
    private readonly save: (histories: Histories) => void,
    send: ConstructorParameters<typeof EditForms>[0],
  ) {
    const updateHistory = (element: HTMLElement, change: (history: History) => History) => {
      const form = element.closest<HTMLElement>('[data-inputs]');
      if (form === null || element.ariaDisabled === 'true') return;
      this.change(clusterOf(form), change);
      this.draggedSlider = element.matches('[type=range]') ? element : undefined;
      onChange(form);
      this.show(form);
    };
    const update = (element: HTMLElement, change: (draft: ProposalDraft) => ProposalDraft) =>
      updateHistory(element, (history) =>
        (element === this.draggedSlider ? amended : pushed)(history, change(presentOf(history))),
      );
    const updateChoices = (element: HTMLElement, change: (chosen: ChosenSteps) => ChosenSteps) =>
      update(element, ({ chosen, edits }) => ({
        chosen: change(chosen),
        remedy: element.ariaPressed === 'true' ? undefined : element.dataset.remedy,
        edits,
      }));
    on('change', '[data-control] input', () => {
      this.draggedSlider = undefined;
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
      update(card, () => ({
        chosen: {},
        edits: (card.ariaPressed !== 'true' && card.dataset.saving?.split(';')) || [],
      })),
    );
    on('click', '[data-replacement]', (button) => {
      // Until the next answer, the button has the edits for the earlier values.
      if (button.closest('[aria-busy=true]')) return;
      update(button, ({ chosen: { disk: _disk, memory: _memory, ...chosen } }) => ({
        chosen,
        edits: JSON.parse(button.dataset.replacement ?? ''),
      }));
    });
    on('click', '[data-reset]', (button) => update(button, () => emptyDraft));
    on('click', '[data-reopen]', (button) => update(button, () => JSON.parse(button.dataset.reopen ?? '')));
    on('click', '[data-history]', (button) =>
      updateHistory(button, (history) => stepped(history, Number(button.dataset.history))),
    );
    on('click', '[data-drop]', (chip) => {
      // Until the next answer, the other chips have the indexes of the old list.
      if (chip.closest('[data-inputs]')?.querySelector('[data-part=status][aria-busy=true]')) return;
      update(chip, (draft) => withoutPart(draft, chip.dataset.drop ?? ''));
    });
    this.editForms = new EditForms(send, {
      valuesOf: (tab) => this.valuesOf(tab),
      setEdits: (tab, edits) => update(tab, (draft) => ({ ...draft, edits })),
    });
    connectGestures(
      (element, edit, undoes) =>
        update(element, (draft) => ({ ...draft, edits: withEdit(draft.edits, edit, undoes) })),
      (button, opener) => this.editForms.open(button, opener),
    );
    document.addEventListener(swapEvent, () => this.markClusters());
  }

  /** Takes over the proposals of an earlier page of the same document. */
  restore(histories: Histories): void {
    this.histories = new Map(histories);
    this.markClusters();
  }

  /** Ends the proposal for a cluster, if it is what was applied or kept. */
  finish(cluster: string, wanted: WantedValues): void {
    this.editForms.close();
    this.change(cluster, (history) => finished(history, wanted));
  }

  private change(cluster: string, change: (history: History) => History): void {
    const before = this.histories.get(cluster) ?? emptyHistory;
    const after = change(before);
    if (after === before) return;
    this.editForms.close();
    this.save([...this.histories.set(cluster, after)]);
    this.markClusters();
  }

  private amend(form: HTMLElement, fields: Partial<ProposalDraft>): void {
    this.change(clusterOf(form), (history) => amended(history, { ...presentOf(history), ...fields }));
  }

  /** Marks the clusters that have a proposal, so that their tab bars offer both versions. */
  private markClusters(): void {
    for (const form of document.querySelectorAll<HTMLElement>('.reshape'))
      form.closest('.cluster')?.toggleAttribute('data-proposes', !isEmpty(this.draftOf(form)));
  }

  /** Returns the chosen values of a form, in the format of `regionwise/whatIf`. */
  valuesOf(form: HTMLElement): Record<string, string> {
    return valuesOf(this.draftOf(form));
  }

  /**
   * Returns the values that the next gestures would give, the most likely first. `target` is the control or the remedy that
   * has the pointer or the focus. The neighbours of a control come before the previews of the remedies.
   */
  nextValues(form: HTMLElement, target: PointerTarget): Record<string, string>[] {
    const control = [...form.querySelectorAll<HTMLElement>('[data-control]')]
      .map(controlOf)
      .find(({ name }) => name === target.control);
    const direction = target.direction ?? 1;
    const neighbours =
      control === undefined
        ? []
        : [direction, -direction, 2 * direction].map((steps) =>
            this.valuesWith(form, moved(control, this.draftOf(form).chosen, steps)),
          );
    const remedies = [...form.querySelectorAll<HTMLElement>('details[open] [data-remedy]')].map(
      ({ dataset }) => dataset.remedy,
    );
    const previews = [...new Set([target.remedy, ...remedies])].flatMap((remedy) =>
      remedy === undefined ? [] : [this.valuesWith(form, {}, remedy)],
    );
    return [...neighbours, ...previews];
  }

  private valuesWith(form: HTMLElement, chosen: ChosenSteps, remedy?: string): Record<string, string> {
    return valuesOf({ ...this.draftOf(form), chosen, remedy });
  }

  /** Takes the shorter list of edits that an answer offers, unless the user has changed the list since. */
  dropCancelled(form: HTMLElement): void {
    const { from, to } = JSON.parse(
      form.querySelector<HTMLElement>('[data-shortened]')?.dataset.shortened ?? '{}',
    );
    if (JSON.stringify(from) === JSON.stringify(this.draftOf(form).edits)) this.amend(form, { edits: to });
  }

  /** Shows the proposal in a form's controls, and gives its buttons their actions. */
  show(form: HTMLElement): void {
    this.showChoices(form);
    const history = this.historyOf(form);
    for (const button of form.querySelectorAll<HTMLElement>('[data-history]'))
      button.ariaDisabled = String(stepped(history, Number(button.dataset.history)) === history);
    const wanted = this.valuesOf(form);
    for (const card of form.querySelectorAll<HTMLElement>('[data-saving]'))
      card.ariaPressed = String(card.dataset.saving === this.draftOf(form).edits.join(';'));
    const isChanged = Object.keys(wanted).length > 0;
    // The page marks an outdated result with the attribute `inert`. Such a result cannot be applied.
    const isCurrent = form.querySelector('[data-part][inert]') === null;
    for (const button of form.querySelectorAll('[data-reset], [data-version]'))
      button.ariaDisabled = String(!isChanged);
    for (const button of form.querySelectorAll<HTMLElement>('[data-apply]')) {
      const kind = proposalActionKinds.find((one) => one === button.dataset.apply) ?? 'what-if';
      // A page can also show today's cluster alone, or with its alternatives.
      const isUsable = isCurrent && (isChanged || kind === 'page');
      const action: WhatIfAction = { kind, wanted, replaces: button.dataset.replaces };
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
    const pendingChoices = Object.entries(this.draftOf(form).chosen).filter(([name, step]) =>
      controls.some((control) => control.name === name && !isValueInFiles(control, step)),
    );
    const chosen = Object.fromEntries(pendingChoices);
    this.amend(form, { chosen });
    for (const element of elements) showControl(element, chosen);
    const cards = [...form.querySelectorAll<HTMLElement>('[data-remedy]')];
    const chosenCard = cards.find(({ dataset }) => dataset.remedy === this.draftOf(form).remedy);
    for (const card of cards) card.ariaPressed = String(card === chosenCard);
    if (cards.length > 0) this.formsWithRemedies.add(form.id);
    // A remedy that has been applied is no longer on the page.
    if (this.formsWithRemedies.has(form.id)) this.amend(form, { remedy: chosenCard?.dataset.remedy });
  }

  private historyOf(form: HTMLElement): History {
    return this.histories.get(clusterOf(form)) ?? emptyHistory;
  }

  private draftOf(form: HTMLElement): ProposalDraft {
    return presentOf(this.historyOf(form));
  }
}

/** Takes back one part of a proposal: `remedy`, the control with that name, or the edits with those indexes. */
function withoutPart({ chosen, remedy, edits }: ProposalDraft, key: string): ProposalDraft {
  const { [key]: _, ...others } = chosen;
  return {
    chosen: others,
    remedy: key === 'remedy' ? undefined : remedy,
    edits: edits.filter((_, index) => !key.split(',').includes(String(index))),
  };
}

function showControl(element: HTMLElement, chosen: ChosenSteps): void {
  const control = controlOf(element);
  const { steps, currentIndex, isSet, oldValueText } = controlPosition(control, chosen);
  const chosenText = control.editedText ?? chosen[control.name]?.text;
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
