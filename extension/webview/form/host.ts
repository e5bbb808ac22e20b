/** This module writes the inputs of the sizing form into the plan's document, for both VS Code and the playground. */

import type { PlanForm, PlanFormAnswer, PlanFormParams } from '../../../server/src/protocol/plan-form';
import { changesOf, type FileChange } from '../acts/actions';
import type { PageMessage, PageUpdate } from '../messages';

export type Inputs = Readonly<Record<string, string>>;

/** The operations that VS Code and the playground each implement in their own way. */
export interface FormEditor {
  /** Sends `regionwise/planForm` for the form's cluster. If the request fails, the answer is a message. */
  request(params: Omit<PlanFormParams, 'uri' | 'cluster'>): Promise<PlanFormAnswer>;
  /** Edits the plan without saving it. */
  apply(changes: readonly FileChange[]): Promise<'done' | 'outdated' | 'refused'>;
  /** Replaces the displayed page with a new one. */
  load(form: PlanForm): void;
  post(update: PageUpdate): void;
  /** Stores the inputs that are not in the plan, for the next time that the form opens. */
  keep(inputs: Inputs): void;
  /** Saves the plan if it exists, and returns whether that worked. */
  save(planUri: string): Promise<boolean>;
  close(): void;
}

/** The debounce delay between typing and editing the plan. */
const settleMs = 250;

/** The maximum number of attempts to apply an edit that other edits keep outdating. */
const attemptsMost = 4;

export class FormHost {
  /** `base` is the text that the inputs are written into, and `left` is the plan's text after the form's last edit. */
  private since: { readonly base: string; readonly left: string } | undefined;
  /** The inputs that have been written to the plan. */
  private written: Inputs = {};
  /** The serial number of the page's last request. */
  private serial = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** The queue that makes the calls of `write` run one after another. */
  private queue: Promise<unknown> = Promise.resolve();

  /** `inputs` are the unwritten inputs that were last passed to `keep`. */
  constructor(
    private readonly editor: FormEditor,
    private inputs: Inputs,
  ) {}

  /** Loads the page with the focus on the fields of `keys`. Returns an error message if there is no form. */
  async show(keys?: readonly string[]): Promise<string | undefined> {
    const answer = await this.flush(keys ?? []);
    return 'message' in answer ? answer.message : undefined;
  }

  hear(message: PageMessage): void {
    if (message.type === 'save') void this.save();
    if (message.type !== 'inputs') return;
    this.serial = message.serial;
    this.inputs = { ...this.inputs, ...message.inputs };
    this.editor.keep(this.unwritten());
    this.refreshSoon();
  }

  /** Schedules a refresh, after an input or one of the cluster's files has changed. */
  refreshSoon(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => void this.refresh(), settleMs);
  }

  /** Writes the typed inputs immediately. With `keys`, also reloads the page. */
  flush(keys?: readonly string[]): Promise<PlanFormAnswer> {
    clearTimeout(this.timer);
    const answer = this.queue.then(() => this.write(keys));
    this.queue = answer.catch(() => undefined);
    return answer;
  }

  /** Updates the fields first, and the slower verdict afterwards. */
  private async refresh(): Promise<void> {
    const { serial, inputs } = this;
    const form = await this.flush();
    if (serial !== this.serial) return;
    this.post(serial, form);
    if ('message' in form || form.refused.length > 0) return;
    const judged = await this.editor.request({ inputs, base: this.since?.base });
    if (serial === this.serial && inputs === this.inputs) this.post(serial, judged);
  }

  private async save(): Promise<void> {
    const form = await this.flush();
    if ('message' in form) return this.post(this.serial, form);
    const isSaved = form.written === '' || (await this.editor.save(form.plan.uri));
    // If an input is invalid, keep the form open to show which one is not in the plan.
    if (form.refused.length > 0) this.post(this.serial, form);
    else if (isSaved) this.editor.close();
  }

  private async write(wanted: readonly string[] | undefined): Promise<PlanFormAnswer> {
    let keys = wanted;
    for (let attempt = 1; ; attempt++) {
      const { inputs, since } = this;
      const form = await this.editor.request({ inputs, base: since?.base, keys, onlyForm: true });
      if ('message' in form) return form;
      if (since !== undefined && !isSameText(form.plan.text, since.left)) {
        // The plan was edited outside the form. That text takes precedence, so reload the page from it.
        [this.inputs, this.written, this.since] = [this.unwritten(), {}, undefined];
        keys ??= [];
        continue;
      }
      const outcome = form.edit ? await this.editor.apply(changesOf(form.edit)) : 'done';
      if (outcome === 'outdated' && attempt < attemptsMost) continue;
      if (outcome !== 'done') return { message: form.edit?.words.refused ?? '' };
      this.since = { base: form.base, left: form.written };
      this.written = Object.fromEntries(Object.entries(inputs).filter(([id]) => !form.refused.includes(id)));
      this.editor.keep(this.unwritten());
      if (keys !== undefined) this.editor.load(form);
      return form;
    }
  }

  private unwritten(): Inputs {
    return Object.fromEntries(Object.entries(this.inputs).filter(([id, text]) => this.written[id] !== text));
  }

  private post(serial: number, answer: PlanFormAnswer): void {
    this.editor.post('html' in answer ? { serial, html: answer.html } : { serial, problem: answer.message });
  }
}

/** Returns true if two texts differ at most in their line endings, which editors normalise. */
function isSameText(a: string, b: string): boolean {
  return a.replace(/\r\n?/g, '\n') === b.replace(/\r\n?/g, '\n');
}
