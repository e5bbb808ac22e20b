/** Writes what is typed into the form for sizing into the plan's document, for VS Code and the playground alike. */

import type { PlanForm, PlanFormAnswer, PlanFormParams } from '../../../server/src/protocol/plan-form';
import { changesOf, type FileChange } from '../acts/actions';
import type { PageMessage, PageUpdate } from '../messages';

export type Inputs = Readonly<Record<string, string>>;

/** What differs between the hosts. */
export interface FormEditor {
  /** Sends `regionwise/planForm` for the cluster of the form. A failure is answered with a message. */
  request(params: Omit<PlanFormParams, 'uri' | 'cluster'>): Promise<PlanFormAnswer>;
  /** Edits the plan without saving it. */
  apply(changes: readonly FileChange[]): Promise<'done' | 'outdated' | 'refused'>;
  /** Puts a whole page in the place of the one on show. */
  load(form: PlanForm): void;
  post(update: PageUpdate): void;
  /** Remembers the inputs that are not in the plan, for the next time that the form opens. */
  keep(inputs: Inputs): void;
  /** Saves the plan if it exists, and returns whether that worked. */
  save(planUri: string): Promise<boolean>;
  close(): void;
}

/** The plan is edited when the typing pauses for so long. */
const settleMs = 250;

/** An edit that another one has outdated is worked out again, at most so often. */
const attemptsMost = 4;

export class FormHost {
  /** The text that the inputs are written into, and the text that the form left the plan with. */
  private since: { readonly base: string; readonly left: string } | undefined;
  /** The inputs that are in the plan. */
  private written: Inputs = {};
  /** The last request of the page. */
  private serial = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** The rounds of `write` follow one another. */
  private queue: Promise<unknown> = Promise.resolve();

  /** `inputs` are those that `keep` was last given. */
  constructor(
    private readonly editor: FormEditor,
    private inputs: Inputs,
  ) {}

  /** Loads the page with the fields of `keys` in focus. Returns why there is none. */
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

  /** An input or one of the cluster's files has changed. */
  refreshSoon(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => void this.refresh(), settleMs);
  }

  /** Writes what has been typed, without waiting for a pause. With `keys`, the page is loaded anew. */
  flush(keys?: readonly string[]): Promise<PlanFormAnswer> {
    clearTimeout(this.timer);
    const answer = this.queue.then(() => this.write(keys));
    this.queue = answer.catch(() => undefined);
    return answer;
  }

  /** Shows the fields at once, and then the verdict. */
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
    // The form stays open to show what is not in the plan.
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
        // Somebody else has edited the plan. Their text counts, and the page starts again from it.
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

/** An editor gives all lines the same ending. */
function isSameText(a: string, b: string): boolean {
  return a.replace(/\r\n?/g, '\n') === b.replace(/\r\n?/g, '\n');
}
