import type { InputsMessage, PageUpdate } from '../messages';

type Page = { readonly html: string };
type PageProblem = { readonly problem: string };

/** Requests a page from the language server. `onPartial` receives the incomplete pages that precede the final one. */
export type DrawPage<Answer> = (
  message: InputsMessage,
  onPartial: (answer: Answer | PageProblem) => void,
  signal: AbortSignal,
) => Promise<Answer | PageProblem>;

/** Answers the requests of a live page, in VS Code and in the playground. */
export class PageRequests<Answer extends Page> {
  /** The final answer to the last request, or undefined until it arrives. */
  current: Answer | undefined;
  private running = new AbortController();

  constructor(
    private readonly draw: DrawPage<Answer>,
    private readonly post: (update: PageUpdate) => void,
  ) {}

  /** Cancels the previous request, and posts the answers to this request to the page. */
  async answer(message: InputsMessage): Promise<void> {
    const { serial } = message;
    this.cancel();
    const { signal } = this.running;
    const show = (answer: Page | PageProblem) => {
      if (!signal.aborted)
        this.post('html' in answer ? { serial, html: answer.html } : { serial, problem: answer.problem });
    };
    const answer = await this.draw(message, show, signal).catch(
      (error: { readonly message?: string }): PageProblem => ({ problem: error.message ?? String(error) }),
    );
    if (!signal.aborted && 'html' in answer) this.current = answer;
    show(answer);
  }

  /** Cancels the running request, and discards the last answer. */
  cancel(): void {
    this.running.abort();
    this.running = new AbortController();
    this.current = undefined;
  }
}
