/**
 * This module runs inside a live page, which is a page with a form: a `data-inputs` element with controls and
 * `data-part` elements. It requests a new page for the controls' values and copies the parts from the answer, without
 * losing typed text.
 *
 * A slow form has a status text in `data-inputs`, and its result is inert from the first keystroke until the latest
 * request is answered. A quick form shows every answer as it arrives, and each part is marked busy until it has the
 * latest answer.
 */
import { on } from '../../../server/src/protocol/page-events';
import type { InputsMessage, PageUpdate, ReportUpdate } from '../messages';
import { Controls } from './controls';
import { keepControlsInPlace, markBusy, replacePart, showStatus } from './parts';

/** The debounce delay of a text field in a slow form. */
const settleMs = 500;

type Field = HTMLInputElement | HTMLSelectElement;

/** Sends a request when a form becomes visible, after each change or Enter, and when the files have changed. */
export class LiveInputs {
  private readonly controls = new Controls((form) => this.ask(form, 0));
  /** The values of the fields that the user has changed, by name. */
  private readonly typed: Record<string, string> = {};
  /** The form of the last request. Only one form is visible at a time. */
  private form: HTMLElement | undefined;
  private serial = 0;
  /** The lowest serial number whose answer is still accepted. Earlier requests were for other texts or another form. */
  private oldest = 0;
  private timer: number | undefined;

  constructor(private readonly send: (message: InputsMessage) => void) {
    on('input', '[data-inputs]', (form, { target }) => {
      if (!isField(target)) return;
      const isOff = target instanceof HTMLInputElement && target.type === 'checkbox' && !target.checked;
      this.typed[target.name] = isOff ? '' : target.value;
      this.ask(form, target.type === 'text' && form.dataset.inputs !== '' ? settleMs : 0);
    });
    on('keydown', '[data-inputs]', (form, { key, isComposing, target }) => {
      if (key === 'Enter' && !isComposing && isField(target)) this.ask(form, 0);
    });
    window.addEventListener(
      'message',
      ({ data }: MessageEvent<PageUpdate | ReportUpdate | 'refresh' | null>) => {
        if (data === null) return;
        if (data === 'refresh') this.renew(settleMs);
        else if ('type' in data) this.follow(data);
        else if (data.serial >= this.oldest) this.take(data);
      },
    );
    document.addEventListener('tabchange', () => {
      if (formInSight() !== this.form) this.renew(0);
    });
    this.renew(0);
  }

  /**
   * Handles an update of the report. A swap skips a form that has had an answer, so that form is outdated until its
   * next one.
   */
  private follow({ stale }: ReportUpdate): void {
    if (stale === undefined) this.renew(0);
    if (stale !== 'files') return;
    this.oldest = this.serial + 1;
    for (const form of document.querySelectorAll('[data-kept]')) {
      form.setAttribute('data-kept', 'outdated');
      markBusy(form, false);
    }
  }

  private renew(afterMs: number): void {
    this.form = formInSight();
    this.oldest = this.serial + 1;
    if (this.form !== undefined) this.ask(this.form, afterMs);
  }

  private ask(form: HTMLElement, afterMs: number): void {
    const { inputs: status = '', cluster } = form.dataset;
    const serial = ++this.serial;
    if (status === '') markBusy(form, true);
    else {
      this.oldest = serial;
      showStatus(form, status);
    }
    const inputs = { ...this.typed, ...this.controls.valuesOf(form) };
    const send = () => this.send({ type: 'inputs', serial, inputs, form: form.id, cluster });
    clearTimeout(this.timer);
    if (afterMs === 0) send();
    else this.timer = window.setTimeout(send, afterMs);
  }

  private take(update: PageUpdate): void {
    const { form } = this;
    if (form === undefined) return;
    const count = () => Object.keys(this.controls.valuesOf(form)).length;
    const asked = count();
    form.dataset.kept = '';
    const isLast = update.serial === this.serial;
    if ('problem' in update) markBusy(form, !isLast);
    keepControlsInPlace(form, () => {
      if ('problem' in update) showStatus(form, update.problem);
      else this.show(update.html, isLast);
      this.controls.show(form);
    });
    // Ask again if the answer was for a value that the controls have since dropped.
    if (count() < asked) this.ask(form, 0);
  }

  private show(html: string, isLast: boolean): void {
    // Parse only `main`, because the page's style and script would be reported as violations of the security policy.
    const template = document.createElement('template');
    template.innerHTML = /<main.*<\/main>/s.exec(html)?.[0] ?? html;
    for (const part of template.content.querySelectorAll('[data-part]')) replacePart(part, isLast);
    for (const field of template.content.querySelectorAll('[name]'))
      if (isField(field)) updateField(field, field.name in this.typed);
  }
}

function formInSight(): HTMLElement | undefined {
  const forms = [...document.querySelectorAll<HTMLElement>('[data-inputs]')];
  return forms.find((form) => form.closest('.panel:not(.open), .cluster:not(.open)') === null);
}

/** Updates a field from the new page, unless the user has changed its value. */
function updateField(fresh: Field, isChanged: boolean): void {
  const field = document.getElementById(fresh.id);
  if (!isField(field)) return;
  field.ariaInvalid = fresh.ariaInvalid;
  if (isChanged || field.outerHTML === fresh.outerHTML) return;
  const hasFocus = document.activeElement === field;
  field.replaceWith(fresh);
  if (hasFocus) fresh.focus();
}

function isField(target: unknown): target is Field {
  return (target instanceof HTMLInputElement || target instanceof HTMLSelectElement) && target.name !== '';
}
