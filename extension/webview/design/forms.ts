/**
 * Runs inside the report's page, and shows one form of the tab *Design* at a time. The server tries the values first, so
 * a refused value never reaches the proposal.
 */

import { on } from '../../../server/src/protocol/page-events';
import type { WantedValues, WhatIfAction } from '../../../server/src/protocol/what-if';
import type { ActMessage } from '../acts/message';
import {
  changedValues,
  clearProblem,
  fillFields,
  focusFirstField,
  pastedList,
  showDoubts,
  showProblem,
} from './form-fields';
import type { EditFormMessage, EditFormUpdate } from './form-messages';

interface ProposalAccess {
  valuesOf(tab: HTMLElement): WantedValues;
  setEdits(tab: HTMLElement, edits: readonly string[]): void;
}

interface OpenForm {
  readonly tab: HTMLElement;
  /** The button that gets the focus back. */
  readonly opener: HTMLElement;
  readonly kind: string;
  readonly subject: string;
  /** Set if *Apply* has opened the form to ask for addresses. */
  readonly action: WhatIfAction | undefined;
}

export class EditForms {
  private readonly element = Object.assign(document.createElement('div'), {
    className: 'edit-form',
    role: 'group',
  });
  private current: OpenForm | undefined;
  private serial = 0;
  /** The values that the last answer has doubted. */
  private doubted: Record<string, string> = {};

  constructor(
    private readonly send: (message: EditFormMessage | ActMessage) => void,
    private readonly proposal: ProposalAccess,
  ) {
    this.element.setAttribute('aria-labelledby', 'edit-form-title');
    on('click', '.edit-form [data-submit]', ({ dataset }) => this.submit(dataset.submit));
    on('click', '.edit-form [data-close]', () => this.close());
    on('click', '.edit-form [data-confirm]', () => this.submit(this.firstSubmit(), this.doubted));
    on('paste', '.edit-form .rows', (_, event) => {
      const pasted = pastedList(event);
      if (pasted === undefined) return;
      event.preventDefault();
      this.request({ pasted });
    });
    on('keydown', '.reshape', (_, { key, isComposing }) => key === 'Escape' && !isComposing && this.close());
    on('keydown', '.edit-form :is(input, select)', (_, event) => {
      if (event.key !== 'Enter' || event.isComposing || event.repeat) return;
      event.preventDefault();
      // Two buttons give the same values two meanings, and only the user can choose between them.
      const [first, second] = this.element.querySelectorAll<HTMLElement>('[data-submit]');
      if (second === undefined) first?.click();
      else first?.focus();
    });
  }

  /** Requests the form that `button` names. `opener` is that button, or the one that opened its menu. */
  open(button: HTMLElement, opener: HTMLElement): void {
    const tab = button.closest<HTMLElement>('.reshape');
    if (tab === null || button.ariaDisabled === 'true') return;
    const { form: kind = '', subject = '', act } = button.dataset;
    if (act && opener === this.current?.opener && !this.element.inert) {
      // A second click on *Apply* means the same as the form's own button, and must not discard the addresses.
      this.submit(this.firstSubmit());
      return;
    }
    this.current?.opener.removeAttribute('aria-expanded');
    this.current = { tab, opener, kind, subject, action: act && JSON.parse(act) };
    opener.ariaExpanded = 'true';
    // The last form keeps its room until this one arrives.
    this.element.inert = true;
    this.request({});
  }

  /** Closes the form. It is called whenever the proposal changes, because a stand-in may then name another machine. */
  close(): void {
    const { current, element } = this;
    this.current = undefined;
    current?.opener.removeAttribute('aria-expanded');
    if (element.contains(document.activeElement))
      (current?.opener.isConnected ? current.opener : current?.tab.querySelector('button'))?.focus();
    element.remove();
  }

  showAnswer({ serial, answer }: EditFormUpdate): void {
    const { current, element } = this;
    if (current === undefined || serial !== this.serial) return;
    element.ariaBusy = null;
    if ('edits' in answer) {
      clearProblem(element);
      this.accept(current, answer.edits);
      return;
    }
    if (element.inert || 'html' in answer) {
      element.inert = false;
      element.innerHTML = 'html' in answer ? answer.html : '';
      const part = current.opener.closest('[data-part]');
      if (part !== null) part.after(element);
      else current.tab.querySelector('.main-acts')?.before(element);
      focusFirstField(element);
    }
    clearProblem(element);
    if ('filled' in answer) fillFields(element, answer.filled, answer.note);
    if ('problem' in answer) {
      showProblem(element, answer.problem, answer.field);
      this.doubted = showDoubts(element, answer.doubts ?? []);
    }
    element.scrollIntoView({ block: 'nearest' });
  }

  private firstSubmit(): string | undefined {
    return this.element.querySelector<HTMLElement>('[data-submit]')?.dataset.submit;
  }

  private submit(submit: string | undefined, confirmed?: Record<string, string>): void {
    if (this.element.ariaBusy !== 'true')
      this.request({ submit, values: changedValues(this.element), confirmed });
  }

  private request(
    answers: Pick<EditFormMessage['params'], 'submit' | 'values' | 'confirmed' | 'pasted'>,
  ): void {
    if (this.current === undefined) return;
    const { tab, kind, subject, action } = this.current;
    const wanted = action?.wanted ?? this.proposal.valuesOf(tab);
    this.element.ariaBusy = 'true';
    const params = { cluster: tab.dataset.cluster, wanted, kind, subject, ...answers };
    this.send({ type: 'edit-form', serial: ++this.serial, params });
  }

  private accept({ tab, action }: OpenForm, edits: readonly string[]): void {
    // Typed addresses stay until the files have them.
    if (action === undefined || this.element.inert) this.close();
    if (action === undefined) this.proposal.setEdits(tab, edits);
    else this.send({ type: 'act', action: { ...action, edits }, cluster: tab.dataset.cluster ?? '' });
  }
}
