import { askEach, goBack, type NextStep } from '../../../extension/webview/acts/questions';
import type { TopologyQuestion } from '../../../server/src/protocol/requests';
import { byId } from './document';

type Reply = string | typeof goBack | undefined;

/** The dialog that shows the questions for a new cluster. */
export class QuestionDialog {
  private readonly dialog = byId<HTMLDialogElement>('new-cluster');
  private readonly choices = byId('choices');
  private readonly own = byId<HTMLInputElement>('own-answer');
  private readonly back = byId<HTMLButtonElement>('back');
  private reply: (answer: Reply) => void = () => undefined;
  /** The reader has closed the dialog while the next question was on its way. */
  private isGivenUp = false;

  constructor() {
    this.own.addEventListener('keydown', (event) => {
      if (event.key !== 'Enter' || event.isComposing || this.own.value.trim() === '') return;
      event.preventDefault();
      this.reply(this.own.value.trim());
    });
    this.back.addEventListener('click', () => this.reply(goBack));
    byId('cancel').addEventListener('click', () => this.giveUp());
    this.dialog.addEventListener('cancel', () => this.giveUp());
  }

  /** Asks until `next` has no more questions, and returns what it has then. Undefined if the reader gives up. */
  async askAll<Last extends object>(next: NextStep<Last>): Promise<Last | undefined> {
    this.isGivenUp = false;
    try {
      const last = await askEach<Last>(next, (question) => this.ask(question));
      return this.isGivenUp ? undefined : last;
    } finally {
      this.dialog.close();
    }
  }

  private giveUp(): void {
    this.isGivenUp = true;
    this.dialog.close();
    this.reply(undefined);
  }

  private async ask(question: TopologyQuestion): Promise<Reply> {
    if (this.isGivenUp) return undefined;
    const { title, choices, suggested, hint, problem = '', step, steps } = question;
    byId('question').textContent = title;
    byId('step').textContent = steps === 1 ? '' : `${step} / ${steps}`;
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
        button.addEventListener('click', () => this.reply(value));
        return button;
      }),
    );
    // A refused text stays, to be corrected.
    if (problem === '') this.own.value = '';
    byId('own').hidden = hint === undefined;
    byId('hint').textContent = hint ?? '';
    this.back.disabled = step === 1;
    if (!this.dialog.open) this.dialog.showModal();
    (this.own.value === '' ? this.choices.querySelector<HTMLElement>('[autofocus]') : this.own)?.focus();
    return new Promise((resolve) => {
      this.reply = resolve;
    });
  }
}
