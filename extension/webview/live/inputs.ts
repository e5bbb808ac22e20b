/**
 * Runs inside a live page: one with a form, which is a `data-inputs` element with controls and `data-part` elements. The page
 * asks to be drawn for the values of the controls, and takes the parts of the answer. Nothing typed is lost.
 *
 * A slow form has its status in `data-inputs`. Its result is inert from the first keystroke until the answer to the last request.
 * A quick form shows each answer as it comes, and each part is busy until it has the answer to the last request.
 */
import { on } from '../../../server/src/protocol/page-events';
import type { InputsMessage, PageUpdate, ReportUpdate } from '../messages';
import { Controls } from './controls';
import { holdingStill, markBusy, replacePart, showStatus } from './parts';

/** A slow form sends a text when the typing pauses for so long. */
const settleMs = 500;

type Field = HTMLInputElement | HTMLSelectElement;

/** Asks when a form comes into sight, after each change and Enter, and when the files have changed. */
export class LiveInputs {
  private readonly controls = new Controls((form) => this.ask(form, 0));
  /** The fields that the reader has changed. */
  private readonly typed: Record<string, string> = {};
  /** The form that was asked about last. Only one is in sight at a time. */
  private form: HTMLElement | undefined;
  private serial = 0;
  /** The answers to earlier requests are of other files, or of another form. */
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

  /** A swap of the report leaves a form alone that has had an answer. It is outdated until it gets the next. */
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
    holdingStill(form, () => {
      if ('problem' in update) showStatus(form, update.problem);
      else this.show(update.html, isLast);
      this.controls.show(form);
    });
    // The answer was to a value that the controls have dropped by now.
    if (count() < asked) this.ask(form, 0);
  }

  private show(html: string, isLast: boolean): void {
    // Of a whole page only `main` is parsed: the security policy would report the style and the script around it.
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

/** A field that the reader has not changed follows the files. */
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
