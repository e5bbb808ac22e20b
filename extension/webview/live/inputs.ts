/**
 * Keeps the results of a page's form up to date. A form is an element with the attribute `data-inputs`, and its results
 * are in `data-part` elements. After each change, this module requests a new page from the extension. It copies only
 * the results and untouched fields from that page, so typed text is not lost. There are two kinds of form:
 * - A slow form has a status text as the value of `data-inputs`. From the first keystroke until the latest request is
 *   answered, it shows that text and disables its result.
 * - A quick form has an empty `data-inputs`. It shows every answer as it arrives, and each part is flagged as busy
 *   until it has the latest answer.
 */
import { on } from '../../../server/src/protocol/page-events';
import { isSameProposal, type PlanView } from '../../../server/src/protocol/what-if';
import type { PageMessage, PageUpdate, ProposalUpdate, ReportUpdate } from '../messages';
import { onFoldToggle, openFolds } from '../swap/folds';
import { topicEvent } from '../swap/open-tab';
import { Controls, type PointerTarget, targetOf } from './controls';
import { keepControlsInPlace, markBusy, replacePart, showStatus } from './parts';

/** The debounce delay of a text field in a slow form. */
const debounceMs = 500;

type Field = HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement;

/** The fields that a pasted status of MySQL answers. */
const measuredFields = ['workload.qps', 'workload.costPerQuery'];

/** Sends a request when a form becomes visible, after each change or Enter, and when the files have changed. */
export class LiveInputs {
  private readonly controls = new Controls(
    (form) => this.request(form, 0),
    (histories) => this.send({ type: 'proposals', histories }),
    (message) => this.send(message),
  );
  /** The values of the fields that the user has changed, by name. */
  private readonly typed: Record<string, string> = {};
  /** The switches of the purchase plan and of *Follow one write*, by the id of the cluster. */
  private readonly planViews = new Map<string | undefined, PlanView>();
  /** The form of the last request. Only one form is visible at a time. */
  private form: HTMLElement | undefined;
  /** The serial number of the last request. */
  private serial = 0;
  /** Answers to requests with a lower serial number are outdated, and are ignored. */
  private minAcceptedSerial = 0;
  /** True once the plan has come for the present values. It is the last stage of an answer. */
  private isSettled = false;
  private timer: number | undefined;
  /** The control or remedy that had the pointer, the focus or a key last. An edit clears it, because typing goes first. */
  private target: PointerTarget | undefined;
  /** The answers for the values that the user may choose next, by the JSON of those values. */
  private readonly foreseenHtml = new Map<string, string>();

  constructor(private readonly send: (message: PageMessage) => void) {
    // A key takes the turn back, because scrolling can bring another control under a resting pointer.
    for (const type of ['pointerover', 'focusin', 'keydown'] as const)
      on(type, '[data-control] [data-step], [data-control], [data-remedy], [data-inputs]', (element) => {
        // Elsewhere in a form, only the remedies are foreseen, and the last control keeps its turn.
        if (element.matches('[data-inputs]') && this.target !== undefined) return;
        const [before, target] = [this.target, targetOf(element)];
        this.target = target;
        if (JSON.stringify(target) !== JSON.stringify(before)) this.foresee();
      });
    on('input', '[data-inputs]', (form, { target }) => {
      if (!isField(target)) return;
      const isUnchecked = target instanceof HTMLInputElement && target.type === 'checkbox' && !target.checked;
      this.typed[target.name] = isUnchecked ? '' : target.value;
      // An amount without its measure would count as one before compression, so the preselected measure is sent too.
      const measure = form.querySelector<HTMLSelectElement>('select[name=dataKind]');
      if (measure && target.name === 'workload.data') this.typed.dataKind = measure.value;
      // A paste replaces what was typed before it.
      if (target.type === 'textarea') for (const name of measuredFields) delete this.typed[name];
      this.request(form, target.type === 'text' && form.dataset.inputs !== '' ? debounceMs : 0);
    });
    const choose = (
      control: HTMLElement,
      value: string | undefined,
      choice = control.dataset.choice ?? '',
    ) => {
      const form = control.closest<HTMLElement>('[data-inputs]');
      if (form === null) return;
      const { cluster } = form.dataset;
      this.planViews.set(cluster, { ...this.planViews.get(cluster), [choice]: value });
      this.request(form, 0, this.isSettled);
    };
    on('click', '[data-inputs] [data-choice]:not(select)', (button) => choose(button, button.dataset.value));
    on('change', '[data-inputs] select[data-choice]', (list) =>
      choose(list, (list as HTMLSelectElement).value),
    );
    document.addEventListener(topicEvent, (event) => {
      if (!(event instanceof CustomEvent && event.target instanceof HTMLElement)) return;
      const { cluster } = event.target.dataset;
      this.planViews.set(cluster, { ...this.planViews.get(cluster), request: '' });
      choose(event.target, event.detail, 'chart');
    });
    onFoldToggle((form) => {
      if (form === this.form && openFolds(form).lacksContent) this.request(this.form, 0, this.isSettled);
    });
    on('keydown', '[data-inputs]', (form, { key, isComposing, target }) => {
      if (key === 'Enter' && !isComposing && isField(target)) this.request(form, 0);
    });
    window.addEventListener(
      'message',
      ({ data }: MessageEvent<PageUpdate | ReportUpdate | ProposalUpdate | 'refresh' | null>) => {
        if (data === null) return;
        // A message with a `type` updates the whole report. One without it answers a request of this form.
        if (data === 'refresh') this.requestAnew(debounceMs);
        else if (!('type' in data)) {
          if (data.serial < this.minAcceptedSerial) return;
          if ('html' in data && data.foreseen)
            this.foreseenHtml.set(JSON.stringify(data.foreseen), data.html);
          else this.showAnswer(data);
        } else if (data.type === 'done') this.controls.finish(data.cluster, data.wanted);
        // An update of the report follows, which requests the form anew.
        else if (data.type === 'proposals') this.controls.restore(data.histories);
        else if (data.type === 'edit-form') this.controls.editForms.showAnswer(data);
        else this.onReportUpdate(data);
      },
    );
    document.addEventListener('tabchange', () => {
      if (visibleForm() !== this.form) this.requestAnew(0);
    });
    this.requestAnew(0);
  }

  /**
   * Handles an update of the whole report. The update skips forms that already show an answer (marked `data-kept`), so
   * they are refreshed here:
   * - When the files change (`stale` is `files`), the forms are flagged as outdated.
   * - When the report is current again (`stale` is undefined), a new answer is requested.
   */
  private onReportUpdate({ stale }: ReportUpdate): void {
    if (stale === undefined) this.requestAnew(0);
    if (stale !== 'files') return;
    [this.target, this.isSettled] = [undefined, false];
    this.discardAnswers();
    for (const form of document.querySelectorAll('[data-kept]')) {
      form.setAttribute('data-kept', 'outdated');
      markBusy(form, false);
    }
  }

  /** Requests the visible form anew, and ignores the answers to all earlier requests. */
  private requestAnew(delayMs: number): void {
    this.form = visibleForm();
    this.discardAnswers();
    if (this.form !== undefined) this.request(this.form, delayMs);
  }

  /** Drops the foreseen answers, and ignores all answers that are still on their way. */
  private discardAnswers(): void {
    this.minAcceptedSerial = this.serial + 1;
    this.foreseenHtml.clear();
  }

  private request(form: HTMLElement, delayMs: number, isPlanOnly = false): void {
    const { inputs: status = '', cluster, tab } = form.dataset;
    const serial = ++this.serial;
    this.isSettled = isPlanOnly;
    if (status === '') markBusy(form, true, isPlanOnly);
    else {
      this.minAcceptedSerial = serial;
      showStatus(form, status);
    }
    const inputs = { ...this.typed, ...this.controls.valuesOf(form) };
    const html = isPlanOnly ? undefined : this.foreseenHtml.get(JSON.stringify(inputs));
    const [fold] = openFolds(form).folds;
    const shown = fold ? { ...this.planViews.get(cluster), fold } : this.planViews.get(cluster);
    const send = () =>
      this.send({
        type: 'inputs',
        serial,
        inputs,
        form: form.id,
        cluster,
        ...(tab === 'design' && { isDesign: true }),
        ...(shown && { shown }),
        ...(isPlanOnly && { isPlanOnly }),
        ...(html !== undefined && { isAnswered: true }),
      });
    clearTimeout(this.timer);
    if (delayMs === 0) send();
    else this.timer = window.setTimeout(send, delayMs);
    if (html === undefined) return;
    // No answer follows for these values, so a late answer for earlier values must not replace this one.
    this.minAcceptedSerial = serial;
    this.showAnswer({ serial, html });
  }

  private showAnswer(update: PageUpdate): void {
    const { form } = this;
    if (form === undefined) return;
    const valuesBefore = this.controls.valuesOf(form);
    form.dataset.kept = '';
    const isLatest = update.serial === this.serial;
    if ('problem' in update) markBusy(form, !isLatest);
    keepControlsInPlace(form, () => {
      if ('problem' in update) showStatus(form, update.problem);
      else this.copyFromPage(update.html, isLatest);
      this.controls.dropCancelled(form);
      this.controls.show(form);
    });
    this.isSettled ||= isLatest && 'html' in update && form.querySelector('[aria-busy=true]') === null;
    // Showing the answer may drop a value that the user chose with a control, for example because the files now have
    // that value. The answer was computed with the dropped value, so request a new answer.
    if (!isSameProposal(this.controls.valuesOf(form), valuesBefore)) this.request(form, 0);
    else if ('html' in update) this.foresee();
  }

  /** Names the values that the user may choose next, once the present ones have their answer. */
  private foresee(): void {
    const { form, target } = this;
    if (form === undefined || target === undefined || form.querySelector('[aria-busy=true]') !== null) return;
    const next = new Map(this.controls.nextValues(form, target).map((one) => [JSON.stringify(one), one]));
    for (const key of this.foreseenHtml.keys()) if (!next.delete(key)) this.foreseenHtml.delete(key);
    const [{ serial }, choices] = [this, [...next.values()]];
    if (choices.length > 0)
      this.send({ type: 'foreseen', serial, choices, form: form.id, cluster: form.dataset.cluster ?? '' });
  }

  private copyFromPage(html: string, isLatest: boolean): void {
    // Parse only `main`, because the page's style and script would be reported as violations of the security policy.
    const template = document.createElement('template');
    template.innerHTML = /<main.*<\/main>/s.exec(html)?.[0] ?? html;
    for (const part of template.content.querySelectorAll('[data-part]')) replacePart(part, isLatest);
    for (const field of template.content.querySelectorAll('[name]'))
      if (isField(field)) updateField(field, field.name in this.typed);
  }
}

function visibleForm(): HTMLElement | undefined {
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
  return (
    (target instanceof HTMLInputElement ||
      target instanceof HTMLSelectElement ||
      target instanceof HTMLTextAreaElement) &&
    target.name !== '' &&
    target.closest('.edit-form') === null
  );
}
