import type { LSPClient } from '@codemirror/lsp-client';
import type { WizardAnswer } from '../../../server/src/protocol/design';
import {
  type NewTopologyParams,
  newTopologyRequest,
  type TopologyQuestion,
} from '../../../server/src/protocol/requests';
import { byId } from './document';

/** The dialog that asks what a new cluster is to be like. The server has the questions. */
export class NewCluster {
  private readonly dialog = byId<HTMLDialogElement>('new-cluster');
  private readonly choices = byId('choices');
  private readonly own = byId<HTMLInputElement>('own-answer');
  private readonly back = byId<HTMLButtonElement>('back');
  /** In the order of the questions. */
  private given: (readonly [id: string, value: string])[] = [];
  private asked = '';
  /** The URI of the plan that has the workload. */
  private plan: string | undefined;

  constructor(
    private readonly client: LSPClient,
    private readonly onAnswered: (last: Exclude<WizardAnswer, { question: unknown }>) => void,
  ) {
    this.own.addEventListener('keydown', ({ key }) => {
      if (key === 'Enter' && this.own.value.trim() !== '') this.answer(this.own.value.trim());
    });
    this.back.addEventListener('click', () => {
      this.given.pop();
      void this.ask();
    });
    byId('cancel').addEventListener('click', () => this.dialog.close());
  }

  async begin(plan?: string): Promise<void> {
    this.plan = plan;
    this.given = [];
    await this.ask();
    this.dialog.showModal();
  }

  private answer(value: string): void {
    this.given.push([this.asked, value]);
    void this.ask();
  }

  private async ask(): Promise<void> {
    const next = await this.client.request<NewTopologyParams, WizardAnswer>(newTopologyRequest, {
      answers: Object.fromEntries(this.given),
      design: true,
      ...(this.plan === undefined ? {} : { plan: this.plan }),
    });
    if ('question' in next) return this.show(next.question);
    this.dialog.close();
    this.onAnswered(next);
  }

  private show(question: TopologyQuestion): void {
    const { id, title, choices, suggested, hint, problem = '', step, steps } = question;
    this.asked = id;
    // An answer that cannot be taken is asked for again.
    const at = this.given.findIndex(([known]) => known === id);
    if (at >= 0) this.given.splice(at);
    byId('question').textContent = title;
    byId('step').textContent = `${step} / ${steps}`;
    byId('problem').textContent = problem;
    this.choices.replaceChildren(
      ...choices.map(({ value, label, detail }) => {
        const button = document.createElement('button');
        button.type = 'button';
        button.autofocus = value === suggested;
        button.append(
          label,
          Object.assign(document.createElement('small'), { textContent: detail.replaceAll('`', '') }),
        );
        button.addEventListener('click', () => this.answer(value));
        return button;
      }),
    );
    this.own.value = '';
    byId('own').hidden = hint === undefined;
    byId('hint').textContent = hint ?? '';
    this.back.disabled = step === 1;
    this.choices.querySelector<HTMLElement>('[autofocus]')?.focus();
  }
}
